import { appendFileSync, cpSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { BrowserContext, Page } from 'playwright-core';
import { afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { serveFolder, type StaticServer } from '../../scripts/serve-folder.ts';
import { isScenario } from '../../src/grading/verdict/answer-file.ts';
import { filesUnder, readCatalogue, readSolution } from '../../src/grading/cli/catalogue.ts';
import { root } from '../../src/lib/node/repo-root.ts';
import { writeServiceWorker } from '../../src/plugins/offline.ts';
import { anchorOf } from '../../src/features/course/catalogue.ts';
import type { Place } from '../../src/features/course/search.ts';
import { often, onePage, ownBrowser, touchEachPage } from './browser.ts';
import { editorOf, openPage, press, site, taken, type, workbench } from './learner.ts';
import { exercisePath, lessonPath } from './paths.ts';
import { readText } from '../../src/lib/node/read-text.ts';

const browser = await ownBrowser();

const exercises = readCatalogue(root).flatMap((chapter) => chapter.exercises);
const exercise = exercises[0]!;
const lesson = lessonPath(exercise.lesson!);
/** The last one that a lesson contains: the page of a hunt has no live example. */
const otherExercise = exercises.findLast(({ id }) => !isScenario(id))!;
const otherLesson = lessonPath(otherExercise.lesson!);
const title = /^title: (.+)$/m.exec(readText(`${root}/${otherExercise.lesson!}`))![1]!;
const solutionOf = (id: string) => readSolution(id, root);

const cardOf = (page: Page, { title }: { title: string }) =>
  page.getByRole('region', { name: `Exercise: ${title}`, exact: true });

const readIndex = () => JSON.parse(readText(`${root}/build/search-index.json`)) as Place[];

describe('search', () => {
  const shared = onePage((browser) => openPage(browser, lesson));
  let page: Page;
  beforeEach(async () => {
    page = shared();
    if (page.url() !== site + lesson) await page.goto(site + lesson, { waitUntil: 'load' });
    await taken(page);
    await box().fill('');
    await box().blur();
  });

  const box = () => page.getByRole('combobox', { name: 'Search' });

  it('finds a lesson by keyboard alone', often, async () => {
    await page.keyboard.press('/');
    await page.keyboard.type(title);
    await expect.poll(() => page.getByRole('option').first().innerText()).toContain(title);
    expect(await box().getAttribute('aria-activedescendant')).toBe(
      await page.getByRole('option', { selected: true }).getAttribute('id'),
    );
    await page.keyboard.press('Enter');
    await expect.poll(() => new URL(page.url()).pathname).toContain(otherLesson);
    await expect.poll(() => page.getByRole('heading', { level: 1 }).innerText()).toBe(title);
  });

  it('finds an exercise by its title and leads to it', async () => {
    await page.keyboard.press('Control+k');
    await page.keyboard.type(otherExercise.title);
    const hit = page.getByRole('option', { name: `Exercise ${otherExercise.title}` }).first();
    await hit.waitFor();
    for (let presses = 0; presses < 12; presses++) {
      if ((await hit.getAttribute('aria-selected')) === 'true') break;
      await page.keyboard.press('ArrowDown');
    }
    await page.keyboard.press('Enter');
    await expect.poll(() => new URL(page.url()).hash).toBe(`#${anchorOf(otherExercise.id)}`);
    await expect
      .poll(() => cardOf(page, otherExercise).evaluate((element) => element.getBoundingClientRect().top))
      .toBeLessThan(400);
  });

  it('finds what was typed before React had started', async () => {
    await page.goto(page.url(), { waitUntil: 'commit' });
    await box().fill(title);
    await expect.poll(() => page.getByRole('option').first().innerText()).toContain(title);
  });

  it('finds a word that occurs only in the prose, and shows it', async () => {
    const index = readIndex();
    const all = JSON.stringify(index).toLowerCase();
    // No other word begins like it, because search finds “elections” for “election”.
    const isAlone = (word: string) => all.split(word.slice(0, 5)).length === 2;
    const word = index.flatMap(({ text }) => text.match(/(?<= )[a-z]{9,}(?= )/g) ?? []).find(isAlone)!;
    await box().fill(word);
    await expect.poll(() => page.locator('[role="option"] mark').allInnerTexts()).toContain(word);
  });

  it('tolerates one wrong letter in a word', async () => {
    await box().fill('electoin timeout');
    await expect.poll(() => page.getByRole('option').first().innerText()).toMatch(/election/i);
    expect(await page.getByRole('search').innerText()).toContain('results for “election timeout”');
  });

  it('leads from a word that the course does not use to its own', async () => {
    await box().fill('circuit breaker');
    await expect
      .poll(() => page.getByRole('option').first().innerText())
      .toMatch(/^circuit breaker: see retry budget\nGlossary\n/);
  });

  it('opens the first result as soon as it is found, if Enter was pressed earlier', async () => {
    await page.keyboard.press('/');
    await page.keyboard.insertText(title);
    await page.keyboard.press('Enter');
    await expect.poll(() => new URL(page.url()).pathname).toContain(otherLesson);
  });

  it('says so when nothing is found, and closes on Escape', async () => {
    await box().fill('qqqqqqqq');
    await expect.poll(() => page.getByRole('search').innerText()).toContain('No results for “qqqqqqqq”.');
    await page.keyboard.press('Escape');
    expect(await page.getByRole('search').innerText()).not.toContain('No results');
    await page.keyboard.press('Escape');
    expect(await box().inputValue()).toBe('');
    expect(await box().evaluate((element) => element === document.activeElement)).toBe(false);
  });

  it('ignores a slash that is typed into code', async () => {
    const editor = await editorOf(page.getByRole('region', { name: /^Live example: / }).first());
    await type(editor, '');
    await page.keyboard.type('// mine');
    expect(await editor.innerText()).toContain('// mine');
  });

  it('loads nothing before the box is used', async () => {
    const asked: string[] = [];
    page.on('request', (request) => asked.push(request.url()));
    await page.reload({ waitUntil: 'load' });
    await taken(page);
    await page.waitForTimeout(1_000);
    expect(asked.filter((url) => /search/.test(url))).toEqual([]);
    await box().focus();
    await expect.poll(() => asked.some((url) => url.includes('search-index.json'))).toBe(true);
  });
});

it('keeps a translation that the browser made before React had started', async () => {
  const page = await browser.newPage();
  await page.goto(site + lesson);
  // As browsers do: some put each text into an element, others change it in place.
  await page.evaluate(() => {
    const texts = document.createTreeWalker(document.querySelector('#__docusaurus')!, NodeFilter.SHOW_TEXT);
    const all: Text[] = [];
    while (texts.nextNode()) all.push(texts.currentNode as Text);
    for (const [nth, text] of all.entries()) {
      if (!text.data.trim() || text.parentElement!.closest('[translate="no"]')) continue;
      const translated = text.data.replace(/\w+/g, 'palabra');
      if (nth % 2 === 0) text.data = translated;
      else text.replaceWith(Object.assign(document.createElement('font'), { textContent: translated }));
    }
  });
  const problems: string[] = [];
  page.on('console', (message) => message.type() === 'error' && problems.push(message.text()));
  await taken(page);
  const read = () => page.locator('.markdown > p').allInnerTexts();
  await expect.poll(async () => (await read()).filter((text) => !text.includes('palabra'))).toEqual([]);
  expect(problems.filter((text) => text.includes('React'))).toEqual([]);
  // What changes later is React's own.
  const example = page.getByRole('region', { name: /^Live example: / }).first();
  await editorOf(example);
  await press(example, 'Run');
  await expect.poll(() => example.innerText()).toMatch(/Finished in/);
});

describe('on paper', () => {
  it('every line of the code is printed as the reader left it, without buttons', async () => {
    const page = await openPage(browser, exercisePath(exercise.id));
    const mine = Array.from({ length: 90 }, (_, line) => `// my line ${line + 1}`).join('\n');
    await type(await editorOf(workbench(page)), mine);
    await page.emulateMedia({ media: 'print', colorScheme: 'dark' });
    const lines = async () => (await workbench(page).innerText()).match(/my line \d+/g);
    await expect.poll(lines).toEqual(Array.from({ length: 90 }, (_, line) => `my line ${line + 1}`));

    await page.emulateMedia({ media: 'screen' });
    await expect.poll(() => workbench(page).getByRole('button').count()).toBeGreaterThan(2);
    expect(await (await editorOf(workbench(page))).innerText()).toContain('// my line 1');

    // The editor of the first example has loaded, that of the last has not.
    await page.goto(site + lesson);
    await page.emulateMedia({ media: 'print', colorScheme: 'dark' });
    for (const example of await page.getByRole('region', { name: /^Live example: / }).all()) {
      const files = await example.getByRole('tab', { includeHidden: true }).allTextContents();
      for (const file of files) await expect.poll(() => example.innerText()).toContain(file);
    }
    const pressed = page.locator('button, input:not([type="radio"]), select, nav, footer');
    const visible = () =>
      pressed.evaluateAll((all) => all.flatMap((each) => (each.checkVisibility() ? [each.outerHTML] : [])));
    await expect.poll(visible).toEqual([]);
    expect(await page.evaluate(() => getComputedStyle(document.body).color)).toBe('rgb(33, 31, 27)');
  });

  it('the page for a bad night fits on two sheets', async () => {
    const page = await openPage(browser, 'the-bad-night/');
    const pdf = await page.pdf({ format: 'A4', preferCSSPageSize: true });
    expect(pdf.toString('latin1').match(/\/Type\s*\/Page\b/g)).toHaveLength(2);
  });
});

/** The files that a reader loads who opens the first page, runs an example of the lesson, and solves its exercise. */
async function filesOfReader(): Promise<ReadonlySet<string>> {
  const page = await openPage(browser, '');
  const files = new Set(['404.html', 'index.html', 'manifest.webmanifest']);
  page.on('request', (request) => {
    const path = request.url().slice(site.length);
    files.add(/(^|\/)$/.test(path) ? `${path}index.html` : path);
  });
  await page.reload({ waitUntil: 'load' });
  await taken(page);
  await page.goto(site + lesson, { waitUntil: 'load' });
  await editorOf(page.getByRole('region', { name: /^Live example: / }).first());
  await page.goto(site + exercisePath(exercise.id), { waitUntil: 'load' });
  await solve(page);
  return files;
}

async function solve(page: Page): Promise<void> {
  const region = workbench(page);
  await type(await editorOf(region), solutionOf(exercise.id));
  await region.getByRole('button', { name: 'Check' }).click();
  await region.filter({ hasText: `all ${Object.keys(exercise.hints).length} tests pass` }).waitFor();
}

describe('a site of its own', () => {
  const base = process.env['LOCKSTEP_BASE_URL'] ?? '/';
  let folder: string;
  let served: StaticServer;
  let context: BrowserContext;
  let page: Page;
  let home: string;
  let few: ReadonlySet<string>;
  beforeAll(async () => {
    few = await filesOfReader();
  });

  beforeEach(async ({ task }) => {
    folder = mkdtempSync(join(tmpdir(), 'lockstep-site-'));
    // A worker caches one file after another, which takes ten seconds for the whole site.
    const isNeeded = (file: string) =>
      task.name.includes('never opened') || few.has(file) || /^img\/|lockstep-offline/.test(file);
    for (const file of filesUnder(`${root}/build`, '').filter(
      (file) => /\.\w+$/.test(file) && isNeeded(file),
    ))
      cpSync(`${root}/build/${file}`, `${folder}/${file}`);
    await writeServiceWorker(folder);
    served = await serveFolder(folder, { base });
    home = served.origin + base;
    context = await browser.newContext({ viewport: { width: 1440, height: 1000 }, reducedMotion: 'reduce' });
    await touchEachPage(context);
    page = await context.newPage();
  });
  afterEach(async () => {
    await context.close();
    served.close();
    rmSync(folder, { recursive: true });
  });

  /** Waits until the worker has cached everything and answers for the page. */
  const kept = () =>
    page.waitForFunction(() => navigator.serviceWorker.controller?.state === 'activated', undefined, {
      timeout: 60_000,
    });
  const notice = () => page.getByRole('complementary', { name: 'A new version of the course' });
  /** The page as the worker or the server sends it, before React changes its text. */
  const sent = () => page.evaluate(() => fetch(location.href).then((answer) => answer.text()));
  const secondEdition = '<!-- the second edition -->';
  const editLesson = () => appendFileSync(`${folder}/${lesson}index.html`, secondEdition);

  it('reads and grades a lesson that was never opened, after the server has stopped', often, async () => {
    await page.goto(home);
    await kept();
    served.close();
    await page.goto(home + otherLesson);
    expect(await page.getByRole('heading', { level: 1 }).innerText()).toBe(title);
    await page.goto(home + exercisePath(otherExercise.id));
    const region = workbench(page);
    await type(await editorOf(region), solutionOf(otherExercise.id));
    await region.getByRole('button', { name: 'Check' }).click();
    const tests = Object.keys(otherExercise.hints).length;
    await expect.poll(() => region.innerText()).toContain(`all ${tests} tests pass`);
    // Also the search, the address without its final slash, and an unknown address.
    await page.goto(home);
    await page.getByRole('combobox', { name: 'Search' }).fill(exercise.title);
    await page.getByRole('option').first().waitFor();
    await page.goto((home + lesson).replace(/\/$/, ''));
    expect(await cardOf(page, exercise).count()).toBe(1);
    await page.goto(`${home}never-written/`);
    await expect.poll(() => page.locator('main').innerText()).toContain('Page not found');
  });

  it('opens, runs and grades offline on the page of the first visit, without a reload', async () => {
    await page.goto(home + exercisePath(exercise.id));
    await kept();
    served.close();
    await solve(page);
  });

  it('announces a new edition, and loads it when the reader asks, keeping what was typed', async () => {
    await page.goto(home + lesson);
    await kept();
    expect(await notice().count()).toBe(0);
    editLesson();
    await writeServiceWorker(folder);
    await page.reload();
    await expect
      .poll(() => notice().getByRole('status').innerText())
      .toBe('A new version of the course is available.');
    expect(await sent()).not.toContain(secondEdition);

    const example = page.getByRole('region', { name: /^Live example: / }).first();
    await type(await editorOf(example), '// mine\n');
    await page.evaluate(() => Object.assign(window, { sameVisit: true }));
    await page.waitForTimeout(1_500);
    expect(await page.evaluate(() => 'sameVisit' in window), 'it reloaded by itself').toBe(true);

    await notice().getByRole('button', { name: 'Reload' }).click();
    await page.waitForFunction(() => !('sameVisit' in window));
    expect(await sent()).toContain(secondEdition);
    expect(await (await editorOf(example)).innerText()).toContain('// mine');
    expect(await notice().count()).toBe(0);
  });

  /** All scripts get new names, and the old ones are gone. */
  function publishAgain(before: string, after: string) {
    renameSync(`${folder}/assets/${before}`, `${folder}/assets/${after}`);
    for (const file of filesUnder(folder, '').filter((file) => /\.(html|js)$/.test(file)))
      writeFileSync(
        `${folder}/${file}`,
        readText(`${folder}/${file}`).replaceAll(`assets/${before}/`, `assets/${after}/`),
      );
  }

  it(
    'is published again under an open lesson that no worker keeps: it reloads by itself, or asks if something was typed',
    often,
    async () => {
      page = await browser.newPage({ serviceWorkers: 'block' });
      await page.goto(home + lesson);
      publishAgain('js', 'second');
      await taken(page);
      const example = page.getByRole('region', { name: /^Live example: / }).first();
      await type(await editorOf(example), '// mine\n');
      expect(await page.locator('script[src*="/assets/second/"]').count()).toBeGreaterThan(0);

      publishAgain('second', 'third');
      await example.getByRole('button', { name: 'History' }).click();
      await notice().waitFor();
      expect(await (await editorOf(example)).innerText()).toContain('// mine');
      await notice().getByRole('button', { name: 'Reload' }).click();
      await page.locator('link[href*="/assets/third/"]').first().waitFor({ state: 'attached' });
      expect(await (await editorOf(example)).innerText()).toContain('// mine');
    },
  );

  it('hides the notice until the next visit when the reader chooses Later', async () => {
    await page.goto(home + lesson);
    await kept();
    editLesson();
    await writeServiceWorker(folder);
    await page.reload();
    await notice().getByRole('button', { name: 'Later' }).click();
    expect(await notice().count()).toBe(0);
    await page.reload();
    await notice().waitFor();
  });

  /** The workers and caches that remain in the browser. */
  const left = () =>
    page.evaluate(async () => [
      ...(await navigator.serviceWorker.getRegistrations()).map(({ scope }) => scope),
      ...(await caches.keys()),
    ]);

  it('deletes its caches when the host no longer has a worker', async () => {
    await page.goto(home + lesson);
    await kept();
    rmSync(`${folder}/sw.js`);
    editLesson();
    await page.reload();
    await expect.poll(left).toEqual([]);
    await page.reload();
    expect(await sent()).toContain(secondEdition);
  });

  it('makes way for npm start at the same address', async () => {
    await page.goto(home + lesson);
    await kept();
    cpSync(`${root}/static/sw.js`, `${folder}/sw.js`);
    editLesson();
    await page.reload();
    await notice().getByRole('button', { name: 'Reload' }).click();
    await expect.poll(left).toEqual([]);
    await page.reload();
    expect(await sent()).toContain(secondEdition);
  });

  it('can be installed, whatever its base path', async () => {
    await page.goto(home);
    const session = await context.newCDPSession(page);
    const { manifest, errors } = (await session.send('Page.getAppManifest')) as unknown as {
      manifest: { startUrl: string; scope: string; name: string };
      errors: unknown[];
    };
    expect(errors).toEqual([]);
    expect(manifest).toMatchObject({ name: 'Lockstep', startUrl: home, scope: home });
    await kept();
    const { installabilityErrors } = (await session.send('Page.getInstallabilityErrors')) as unknown as {
      installabilityErrors: { errorId: string }[];
    };
    const inTest = 'in-incognito'; // every context of a test is in incognito mode
    expect(installabilityErrors.map(({ errorId }) => errorId).filter((id) => id !== inTest)).toEqual([]);
  });
});
