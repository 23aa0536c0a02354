/**
 * `npm run maintain -- bench runner`: compares running and grading in the page with Sandpack's official bundler on its own host.
 * Same program, same machine, same run, headless Chromium, medians. The results are ratios: our time divided by the
 * reference's.
 */
import type { Browser, Page } from '@playwright/test';
import { launchChromium } from '../e2e/support/chromium.ts';
import { codeEditor } from '../e2e/support/locators.ts';
import { openAnchor } from './anchor.ts';
import { checkTarget } from './exit-code.ts';
import { median } from './frames.ts';
import { buildSites, lessonScripts } from './lesson-scripts.ts';
import { openOurs } from './ours.ts';
import { program } from './program.ts';

const RUNS = Number(process.argv[2] ?? 7);
type Side = Awaited<ReturnType<typeof openAnchor>>;
const sides: Record<'ours' | 'anchor', Side> = { ours: await openOurs(), anchor: await openAnchor() };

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

const measures: Record<string, { bound: number; measure: (side: Side) => Promise<number> }> = {
  'cold page to first output': {
    bound: 0.4,
    measure: (side) =>
      fresh(async (page) => {
        await page.goto(side.url(''), { waitUntil: 'commit' });
        return appears(page, output);
      }),
  },
  'warm page to first output': {
    bound: 0.25,
    measure: (side) =>
      fresh(async (page) => {
        await page.goto(side.url(''));
        await appears(page, output);
        await page.waitForTimeout(1_500);
        await page.reload({ waitUntil: 'commit' });
        return appears(page, output);
      }),
  },
  // As a reader has it: with the pause in typing before a run.
  'keystroke to output': {
    bound: 2.5,
    measure: (side) =>
      fresh(async (page) => {
        await page.goto(side.url(''));
        await appears(page, output);
        const editor = codeEditor(page).first();
        await editor.waitFor();
        await editor.click();
        // The type checker loads.
        await page.waitForTimeout(4_000);
        await page.keyboard.press('ControlOrMeta+Home');
        await page.evaluate(() => {
          document.addEventListener(
            'beforeinput',
            () => ((window as unknown as { typed: number }).typed = performance.now()),
            true,
          );
        });
        await page.keyboard.insertText("console.log('edited ' + (40 + 2));\n");
        const seen = await appears(page, 'edited 42');
        return seen - (await page.evaluate(() => (window as unknown as { typed: number }).typed));
      }),
  },
  'cold page to a verdict on 20 tests': {
    bound: 0.3,
    measure: (side) =>
      fresh(async (page) => {
        await page.goto(side.url('tests'), { waitUntil: 'commit' });
        return appears(page, passed);
      }),
  },
  'six editors, all outputs': {
    bound: 0.2,
    measure: (side) =>
      fresh(async (page) => {
        await page.goto(side.url('n=6'), { waitUntil: 'commit' });
        return appears(page, output, 6);
      }),
  },
};

const show = (name: string, ours: number, anchor: number, bound: number, unit: string) =>
  console.log(
    `${name.padEnd(38)} ours ${ours.toFixed(0).padStart(6)} ${unit}  reference ${anchor.toFixed(0).padStart(6)} ${unit}  ratio ${(ours / anchor).toFixed(3)}  bound ${bound}  ${checkTarget(ours / anchor <= bound)}`,
  );

for (const [name, { bound, measure }] of Object.entries(measures)) {
  const times = { ours: [] as number[], anchor: [] as number[] };
  for (let run = 0; run < RUNS; run++) {
    // Take turns, so that a busy moment of the machine affects both.
    times.ours.push(await measure(sides.ours));
    times.anchor.push(await measure(sides.anchor));
  }
  show(name, median(times.ours), median(times.anchor), bound, 'ms');
}

/** From the last key to the dots of the small tests, with the pause in typing. The reference shows no tests while one types. */
const verdicts: number[] = [];
for (let run = 0; run < RUNS; run++)
  verdicts.push(
    await fresh(async (page) => {
      await page.goto(sides.ours.url('tests'));
      await appears(page, passed);
      const editor = codeEditor(page).first();
      await editor.click();
      // The type checker loads.
      await page.waitForTimeout(4_000);
      await page.keyboard.press('ControlOrMeta+a');
      await page.evaluate(() => {
        document.addEventListener(
          'beforeinput',
          () => ((window as unknown as { typed: number }).typed = performance.now()),
          true,
        );
      });
      await page.keyboard.insertText(program.replace('return table[state]', "return 'START'"));
      const seen = await appears(page, '19 failed');
      return seen - (await page.evaluate(() => (window as unknown as { typed: number }).typed));
    }),
  );
const keystroke = median(verdicts);
console.log(
  `${'keystroke to verdict'.padEnd(38)} ours ${keystroke.toFixed(0).padStart(6)} ms  bound 300 ms  ${checkTarget(keystroke <= 300)}`,
);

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
  const anchor = await bytes(sides.anchor, [(path, server) => server === 1 || path.startsWith('/registry')]);
  show(name, ours, anchor, 0.15, 'B ');
}

const { lesson, bare } = await lessonScripts(buildSites());
show('JavaScript of a lesson page, gzip', lesson, bare, 1.2, 'B ');
process.exit();
