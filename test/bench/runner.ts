/**
 * `npm run maintain -- bench runner`: compares running and grading in the page with Sandpack's official bundler on its own host.
 * Same program, same machine, same run, headless Chromium, medians. The results are ratios: our time divided by the
 * reference's.
 */
import type { Browser, Page } from '@playwright/test';
import { launchChromium } from '../e2e/support/chromium.ts';
import { codeEditor } from '../e2e/support/locators.ts';
import { openAnchor } from './anchor.ts';
import { compare, typeUntil } from './measure.ts';
import { openOurs } from './ours.ts';
import { checkRatio } from './targets.ts';

const RUNS = Number(process.argv[2] ?? 7);
const EDITS = 9;
type Side = Awaited<ReturnType<typeof openAnchor>>;
const sides = { ours: await openOurs(), baseline: await openAnchor() };

/** Resolves with the milliseconds since navigation, measured in the page when the text appears. */
const appears = (page: Page, pattern: string, count = 1): Promise<number> =>
  page
    .waitForFunction(
      ([pattern, count]) => {
        const text = document.body.innerText;
        return (text.match(new RegExp(pattern as string, 'g')) ?? []).length >= (count as number)
          ? performance.now()
          : 0;
      },
      [pattern, count],
      { polling: 'raf', timeout: 300_000 },
    )
    .then((handle) => handle.jsonValue() as Promise<number>);

const output = 'first output"?\\s*"?END';
const passed = '20 passed|all 20 tests pass';

async function fresh<Result>(use: (page: Page, browser: Browser) => Promise<Result>): Promise<Result> {
  const browser = await launchChromium();
  try {
    return await use(await browser.newPage({ viewport: { width: 1280, height: 6_000 } }), browser);
  } finally {
    await browser.close();
  }
}

const measures: Record<string, { atMost: number; measure: (side: Side) => Promise<number> }> = {
  'cold page to first output': {
    atMost: 0.5,
    measure: (side) =>
      fresh(async (page) => {
        await page.goto(side.url(''), { waitUntil: 'commit' });
        return appears(page, output);
      }),
  },
  'warm page to first output': {
    atMost: 0.35,
    measure: (side) =>
      fresh(async (page) => {
        await page.goto(side.url(''));
        await appears(page, output);
        await page.waitForTimeout(1_500);
        await page.reload({ waitUntil: 'commit' });
        return appears(page, output);
      }),
  },
  'cold page to a verdict on 20 tests': {
    atMost: 0.4,
    measure: (side) =>
      fresh(async (page) => {
        await page.goto(side.url('tests'), { waitUntil: 'commit' });
        return appears(page, passed);
      }),
  },
  'six editors, all outputs': {
    atMost: 0.25,
    measure: (side) =>
      fresh(async (page) => {
        await page.goto(side.url('n=6'), { waitUntil: 'commit' });
        // In every other run, one of Sandpack's six consoles stays empty for good, so it's timed only until its fourth.
        return appears(page, output, side === sides.ours ? 6 : 4);
      }),
  },
};

for (const [name, { atMost, measure }] of Object.entries(measures))
  checkRatio(name, await compare(RUNS, (side) => measure(sides[side])), { atMost });

/** Opens both sides, waits for the text `ready`, and edits the end of their code in turns. */
const compareEdits = (query: string, ready: string, edit: (page: Page, round: number) => Promise<number>) =>
  fresh(async (ours, browser) => {
    const pages = { ours, baseline: await browser.newPage() };
    for (const side of ['ours', 'baseline'] as const) {
      await pages[side].setViewportSize({ width: 1440, height: 900 });
      await pages[side].goto(sides[side].url(query));
      await appears(pages[side], ready);
      const editor = codeEditor(pages[side]).first();
      // Our editor is hidden while it's measured, and `press` neither waits for that nor notices the missing focus.
      await editor.waitFor({ state: 'visible' });
      await editor.press('ControlOrMeta+End');
    }
    // The type checker loads.
    await ours.waitForTimeout(4_000);
    return compare(EDITS, (side, round) => edit(pages[side], round));
  });

const outputs = await compareEdits('', output, (page, round) =>
  typeUntil(page, `console.log('edit ' + ${round});`, 'body > div', new RegExp(`edit ${round}`)),
);
checkRatio('keystroke to output', outputs, { atMost: 1.5 });

const verdicts = await compareEdits('tests', passed, (page, round) =>
  round % 2 === 0
    ? typeUntil(page, "table.START = 'START';", 'body > div', /19 failed/)
    : typeUntil(page, "table.START = 'STATE1';", 'body > div', new RegExp(passed)),
);
checkRatio('keystroke to verdict', verdicts, { atMost: 1 });

for (const [name, query, done, parts] of [
  ['bytes to run, gzip', '', output, ['compiler', 'core']],
  ['bytes to grade, gzip', 'tests', passed, ['compiler', 'full']],
] as const) {
  /** @param kinds of files, each of which the page must ask for */
  const bytes = async (side: Side, kinds: readonly ((path: string, server: number) => boolean)[]) => {
    side.servers.forEach((server) => server.takeRequests());
    await fresh(async (page) => {
      await page.goto(side.url(query));
      await appears(page, done);
      await page.waitForTimeout(1_500);
    });
    const requests = side.servers.map((server) => server.takeRequests());
    const counted = kinds.map((isKind) =>
      requests.flatMap((some, server) => some.filter(({ path }) => isKind(path, server))),
    );
    if (counted.some((some) => some.length === 0))
      throw new Error(`“${name}” has counted nothing: the files that it looks for have other names now.`);
    return counted.flat().reduce((sum, { gzip }) => sum + gzip, 0);
  };
  const ours = await bytes(
    sides.ours,
    parts.map((part) => (path) => path.startsWith(`/app/${part}.lazy-`)),
  );
  const baseline = await bytes(sides.baseline, [
    (path, server) => server === 1 || path.startsWith('/registry'),
  ]);
  checkRatio(name, { ours, baseline }, { atMost: 0.15 }, 'B');
}
process.exit();
