import { existsSync } from 'node:fs';
import {
  chromium,
  type Browser,
  type BrowserContext,
  type BrowserContextOptions,
  type LaunchOptions,
  type Page,
} from 'playwright-core';
import { afterAll, afterEach, beforeEach, inject } from 'vitest';

/** A test that runs on every commit. The others run only with `npm run maintain -- e2e`. */
export const often = { tags: ['every-commit'] };

const executablePath =
  process.env['CHROMIUM'] ?? ['/usr/bin/chromium', '/usr/bin/google-chrome'].find(existsSync);

/**
 * Starts a browser with no connection to other programs. @throws Error if there is none: a missing browser must not
 * pass
 */
export const launch = async (): Promise<Browser> => chromium.launch(launchOptions());

/**
 * The browser for one file of tests. Everything that a test opens in it is closed at its end, even if the test fails,
 * so that the next test has the whole machine.
 */
export async function ownBrowser(): Promise<Browser> {
  const browser = await launch();
  afterEach(({ task }) => (task.result?.state === 'fail' ? closeAll(browser) : leave(browser)));
  afterAll(() => browser.close());
  return browser;
}

/**
 * One page for all tests of a `describe`, in a browser of its own, because opening it takes longer than most of them.
 * Each test must leave it working for the next. Only a failure gets a new page.
 */
export function onePage(open: (browser: Browser) => Promise<Page>): () => Page {
  let browser: Browser | undefined;
  let page: Page | undefined;
  beforeEach(async () => {
    browser ??= await launch();
    page ??= await open(browser);
  });
  afterEach(async ({ task }) => {
    if (task.result?.state !== 'fail') return;
    await closeAll(browser!);
    page = undefined;
  });
  afterAll(() => browser?.close());
  return () => page!;
}

interface Reader {
  readonly kind: string;
  readonly context: BrowserContext;
  isHere: boolean;
  /** An empty page, from which the data of the site is deleted. It stays open. */
  cleaner?: Page;
}

const readers = new Set<Reader>();

/**
 * A reader whose browser has no stored data from the site. It may have cached scripts and fonts from an earlier test:
 * then a page takes half as long as on a first visit.
 *
 * @param waits whether it leaves a new page alone at first. Otherwise it presses a key there, because a lesson loads
 * nothing before its reader does something.
 */
export async function newReader(
  browser: Browser,
  options: BrowserContextOptions,
  waits = false,
): Promise<BrowserContext> {
  const kind = JSON.stringify({ ...options, waits });
  const free = [...readers].find(
    (reader) => reader.kind === kind && !reader.isHere && reader.context.browser() === browser,
  );
  if (free) {
    free.isHere = true;
    return free.context;
  }
  const context = await browser.newContext(options);
  if (!waits) await touchEachPage(context);
  const reader: Reader = { kind, context, isHere: true };
  readers.add(reader);
  context.once('close', () => readers.delete(reader));
  return context;
}

/** Presses a key in every page that opens from now on. */
export const touchEachPage = (context: BrowserContext): Promise<unknown> =>
  context.addInitScript(() => addEventListener('load', () => dispatchEvent(new KeyboardEvent('keydown'))));

/** Prevents other tests from getting a browser that this test has changed permanently. */
export function keepFromOthers(context: BrowserContext): void {
  for (const reader of readers) if (reader.context === context) readers.delete(reader);
}

/** Closes what is open. Only the browser's cache remains. */
async function leave(browser: Browser): Promise<void> {
  for (const context of browser.contexts()) {
    const reader = [...readers].find((each) => each.context === context);
    if (!reader) {
      await context.close();
      continue;
    }
    if (!reader.cleaner) {
      reader.cleaner = await context.newPage();
      // Some tests kill every page.
      reader.cleaner.once('crash', () => delete reader.cleaner);
    }
    await Promise.all(context.pages().map((page) => page !== reader.cleaner && page.close()));
    await context.setOffline(false);
    const session = await context.newCDPSession(reader.cleaner);
    for (const site of [inject('site'), inject('typedSite')])
      await session.send('Storage.clearDataForOrigin', {
        origin: new URL(site).origin,
        storageTypes: 'cookies,indexeddb,local_storage,service_workers,cache_storage',
      });
    await session.detach();
    reader.isHere = false;
  }
}

/** Closes every open page. */
export async function closeAll(browser: Browser): Promise<void> {
  await Promise.all(browser.contexts().map((context) => context.close()));
}

/**
 * The last such list counts, so it repeats what Playwright switches off. The first three are pages that Chromium loads
 * for the address bar of every window, which took most of a second each time.
 */
const unwantedFeatures = [
  'WebUIOmniboxPopup',
  'WebUIOmniboxAimPopup',
  'PreloadTopChromeWebUI',
  'AvoidUnnecessaryBeforeUnloadCheckSync',
  'DestroyProfileOnBrowserClose',
  'HttpsUpgrades',
  'HttpsFirstBalancedModeAutoEnable',
  'LensOverlay',
  'MediaRouter',
  'PaintHolding',
  'ThirdPartyStoragePartitioning',
  'AvoidCorsURLLoaderRestartOnRedirect',
  'OptimizationHints',
  'NetworkTimeServiceQuerying',
  'AimEnabled',
  'PreconnectToSearch',
];

/** @throws Error if there is no browser */
export function launchOptions(): LaunchOptions {
  if (executablePath === undefined)
    throw new Error('No Chromium found. Install it, or set CHROMIUM to its path.');
  return {
    executablePath,
    args: [
      '--headless',
      '--no-sandbox',
      '--disable-gpu',
      `--disable-features=${unwantedFeatures.join()}`,
      // On a slow connection, the site does not prefetch the pages behind visible links, which would be dozens of
      // scripts on each visit.
      '--force-effective-connection-type=2G',
      '--disable-quic',
      '--no-first-run',
      '--disable-background-networking',
      '--disable-component-update',
      '--disable-sync',
    ],
  };
}
