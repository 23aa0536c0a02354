import type { Browser, Locator, Page } from 'playwright-core';
import { beforeEach, describe, expect, it } from 'vitest';
import { root } from '../../src/lib/node/repo-root.ts';
import { readText } from '../../src/lib/node/read-text.ts';
import { badWorlds } from '../course/bad-worlds.ts';
import { readExamples } from '../course/examples.ts';
import { newReader, often, onePage, ownBrowser } from './browser.ts';
import { editorOf, openPage, press, site, type } from './learner.ts';
import { lessonPath } from './paths.ts';

const browser = await ownBrowser();
const openLesson = (browser: Browser) => openPage(browser, lessonPath(readExamples()[0]!.lesson));
const exampleIn = (page: Page) => page.getByRole('region', { name: /^Live example: / }).first();

const badPrograms: [string, string, RegExp][] = [
  ['while (true) {}', 'console.log("before");\nwhile (true) {}', /loop on line 2 ran for more than 1 second/],
  [
    'endless microtasks',
    'const f = (): unknown => Promise.resolve().then(f);\nf();',
    /Your code blocked for 3 seconds/,
  ],
  ['endless recursion', 'const f = (): number => f() + 1;\nf();', /kept calling itself/],
  [
    'a 10^8-element array',
    'console.log(new Array(1e8).fill(0).length);',
    /100000000|memory|Your code blocked/,
  ],
  ['100,000 console lines', 'for (let i = 0; i < 1e5; i++) console.log("line", i);', /98,000/],
  ['a 10 MB string', 'console.log("x".repeat(1e7));', /9,990,000 more characters/],
  ['a syntax error', 'const a = ;', /Unexpected token/],
  ['a thrown non-error', 'throw "a string";', /a string/],
  ['a rejected promise', 'Promise.reject(new Error("nobody listens"));', /nobody listens/],
  ['a promise that never settles', 'await new Promise(() => {});', /will never settle/],
  ['fetch', 'await fetch("/");', /fetch is not defined.*no network access/],
  ['localStorage', 'localStorage.clear();', /localStorage is not defined.*no storage/],
  ['parent.document', 'parent.document.title = "gone";', /parent is not defined.*outside the page/],
  ['process.exit', 'process.exit(0);', /process is not defined.*also runs in the browser/],
  ['an empty file', '', /Finished/],
  ['a forged message', 'postMessage({ say: "finished" });', /cannot post messages/],
  ['an import that leads nowhere', 'import { x } from "./nothing.ts";\nconsole.log(x);', /nothing\.ts/],
  [
    'ten million iterations',
    'let n = 0;\nfor (let i = 0; i < 1e7; i++) n += 1;\nconsole.log("counted", n);',
    /counted 10000000/,
  ],
  ...badWorlds.map(({ name, code, says }) => [name, code, says] as [string, string, RegExp]),
];

describe('a live example', () => {
  const page = onePage(openLesson);
  let region: Locator;
  let editor: Locator;
  beforeEach(async () => {
    region = exampleIn(page());
    editor = await editorOf(region);
    // Otherwise, Run could become Stop just before the click.
    await region.getByRole('checkbox', { name: 'Run as I type' }).uncheck();
  });
  const said = () => region.getByRole('log', { name: 'Output' }).innerText();

  async function run(code: string) {
    await type(editor, code);
    await region.getByRole('button', { name: 'Run', exact: true }).click();
  }

  it.each(badPrograms)('survives %s and says what happened', async (_name, code, sentence) => {
    await run(code);
    await expect.poll(async () => `${await said()}\n${await region.innerText()}`).toMatch(sentence);
    // The page still responds, and the next run works.
    await run('console.log("still", "here");');
    await expect.poll(said).toContain('still here');
  });

  it('stops on Stop', often, async () => {
    await run('setInterval(() => console.log("tick"), 50);');
    await expect.poll(said).toContain('tick');
    await region.getByRole('button', { name: 'Stop' }).click();
    await expect.poll(() => region.innerText()).toMatch(/stopped/i);
  });

  it('runs with the network off', async () => {
    await page().context().setOffline(true);
    await run('console.log("off", "line");');
    await expect.poll(said).toContain('off line');
    await page().context().setOffline(false);
  });

  it('restores its first code on Reset', async () => {
    await press(region, 'Reset');
    await expect.poll(() => editor.innerText()).not.toContain('"line"');
  });
});

it("doesn't run an edited example automatically after a run that never finished", async () => {
  const crashed = await openLesson(browser);
  await type(
    await editorOf(exampleIn(crashed)),
    'console.log("still", "running"); setInterval(() => {}, 100);',
  );
  await crashed.waitForFunction(() =>
    /^(?=.*lockstep-running)(?=.*setInterval\(\(\) => {}, 100)/.test(JSON.stringify({ ...localStorage })),
  );
  // A tab that is killed leaves its storage as it is at this moment.
  const context = await browser.newContext({ storageState: await crashed.context().storageState() });
  const page = await context.newPage();
  await page.goto(crashed.url());
  await crashed.close();
  const region = exampleIn(page);
  await editorOf(region);
  const resume = region.getByRole('button', { name: 'Run the code' });
  await resume.waitFor();
  const printed = () => region.getByRole('log', { name: 'Output' }).innerText();
  expect(await printed()).not.toContain('still running');
  await resume.click();
  await expect.poll(printed).toContain('still running');
  await context.close();
});

it('shows the result beside the code on a wide screen, and right below it on others', async () => {
  const page = await openLesson(browser);
  const region = exampleIn(page);
  const places = async (width: number) => {
    await page.setViewportSize({ width, height: 800 });
    const parts = [region.getByRole('button', { name: 'Run', exact: true }), region.getByRole('log')];
    const [run, result] = await Promise.all(parts.map((part) => part.boundingBox()));
    return { run: run!, result: result! };
  };
  const wide = await places(1200);
  expect(wide.result.x).toBeGreaterThan(wide.run.x + wide.run.width);
  expect(wide.result.y).toBeLessThan(wide.run.y);
  const narrow = await places(1024);
  // Only the output's label is between them.
  expect(narrow.result.y - narrow.run.y).toBeLessThan(80);
  expect(narrow.result.y).toBeGreaterThan(narrow.run.y);
});

const withTask = readExamples().find(({ task, entry }) => task && entry === `/${task.file}`);
it.runIf(withTask)('says that a one-line task is done when the run shows it', async () => {
  const { lesson, title, files, entry, task } = withTask!;
  const page = await openPage(browser, lessonPath(lesson));
  const region = page.getByRole('region', { name: `Live example: ${title}` });
  await region.getByText(`Your turn: ${task!.goal}`).waitFor();
  await type(
    await editorOf(region),
    files[entry]!.replace(task!.change, () => task!.answer),
  );
  await region.getByText(`Done: ${task!.goal}`).waitFor();
});

describe('the answer to a prediction', () => {
  /** An example that answers the first question of its lesson. */
  const { lesson, title } = readExamples().find(({ lesson, title }) => {
    const [, first = ''] = readText(`${root}/${lesson}`).split('<Predict ');
    return first.includes(`</Predict>\n\n<LiveExample title="${title}"`);
  })!;
  const answerIn = (page: Page) => page.getByRole('region', { name: `Live example: ${title}` });
  const visit = async () => {
    const page = await openPage(browser, lessonPath(lesson));
    const region = answerIn(page);
    return { page, region, output: region.getByRole('log', { name: 'Output' }) };
  };

  it(
    'is neither visible nor read aloud until the reader has chosen, and stays uncovered after that',
    often,
    async () => {
      const { page, output } = await visit();
      expect(await output.count()).toBe(0);
      await page.getByRole('radio').first().check();
      await output.waitFor();
      await page.route('**/assets/js/**', (route) => route.abort());
      await page.reload({ waitUntil: 'domcontentloaded' });
      expect(await output.count(), 'before any script of the page').toBe(1);
    },
  );

  it('takes up only the room of a short note while it is hidden', async () => {
    const { page, region } = await visit();
    await page.setViewportSize({ width: 390, height: 844 });
    await region.getByText('Output', { exact: true }).waitFor();
    const heights = await page
      .locator('[data-answer]:not(:has(> [inert]))')
      .evaluateAll((all) => all.map((each) => each.clientHeight));
    expect(heights).not.toEqual([]);
    expect(Math.max(...heights)).toBeLessThan(130);
  });

  it('is shown if the reader chose before any script had come', async () => {
    const page = await (await newReader(browser, { reducedMotion: 'reduce' })).newPage();
    let release = () => {};
    const held = new Promise<void>((resolve) => (release = resolve));
    await page.route('**/assets/js/**', async (route) => {
      await held;
      await route.continue();
    });
    await page.goto(site + lessonPath(lesson), { waitUntil: 'commit' });
    await page.getByRole('radio').first().check();
    release();
    await answerIn(page).getByRole('log', { name: 'Output' }).waitFor();
  });

  it('can be shown without a guess', async () => {
    const { region, output } = await visit();
    await region.getByRole('button', { name: 'Skip it and run the code' }).click();
    await output.waitFor();
    expect(await region.evaluate((element) => element.contains(document.activeElement))).toBe(true);
  });
});
