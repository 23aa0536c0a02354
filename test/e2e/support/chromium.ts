import { existsSync } from 'node:fs';
import { delimiter, resolve } from 'node:path';
import { chromium, type Browser, type LaunchOptions } from '@playwright/test';

/**
 * Returns the path of the browser that CHROMIUM names, or else of the first Chromium or Chrome on the PATH.
 *
 * @throws Error if there is none
 */
export function findChromium(): string {
  const configured = process.env['CHROMIUM'];
  const names = configured ? [configured] : ['chromium', 'chromium-browser', 'google-chrome'];
  const folders = (process.env['PATH'] ?? '').split(delimiter);
  const path = names.flatMap((name) => folders.map((folder) => resolve(folder, name))).find(existsSync);
  if (path) return path;
  throw new Error(
    configured
      ? `CHROMIUM is set to ${configured}, which doesn’t exist. Set it to the absolute path of Chromium or Chrome.`
      : 'Chromium isn’t on the PATH. Install it (on Debian: apt-get install chromium), or set CHROMIUM to its path.',
  );
}

/** Debian's `chromium-headless-shell`, if it's installed next to Chromium. It has no window, so it opens pages faster. */
export const findHeadlessShell = (): string | undefined =>
  [`${findChromium()}-headless-shell`].find(existsSync);

/**
 * Chromium uses only the last `--disable-features`, so this list repeats Playwright's. The first three are ours: pages
 * that Chromium loads for the address bar of every window, which takes most of a second.
 */
const disabledFeatures = [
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

export const launchOptions = (executablePath = findChromium()): LaunchOptions => ({
  executablePath,
  args: [
    '--disable-gpu',
    `--disable-features=${disabledFeatures.join()}`,
    // On a slow connection, Docusaurus doesn't prefetch the pages behind visible links: dozens of scripts per visit.
    '--force-effective-connection-type=2G',
  ],
});

/** Starts Chromium for a script or a benchmark. Tests get theirs from Playwright's fixtures. */
export const launchChromium = (): Promise<Browser> => chromium.launch(launchOptions());
