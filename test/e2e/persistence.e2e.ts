import { mkdtempSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { build } from 'esbuild';
import { chromium, type BrowserContext, type Locator, type Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { readCatalogue, readSolution } from '../../src/grading/cli/catalogue.ts';
import { root } from '../../src/lib/node/repo-root.ts';
import { launchOptions, newReader, often, ownBrowser } from './browser.ts';
import { editorOf, press, site, type, workbench as regionOf } from './learner.ts';
import { exercisePath, lessonPath } from './paths.ts';

/** Every fault is real: a killed page, a full storage, a storage that the browser refuses, two pages. */
const exercise = readCatalogue(root)[0]!.exercises[0]!;
const bench = site + exercisePath(exercise.id);
const lesson = site + lessonPath(exercise.lesson!);
const subject = `exercise:${exercise.id}`;
const path = `/${exercise.id.split('/')[1]}.ts`;
const solution = readSolution(exercise.id, root);

const browser = await ownBrowser();
let context: BrowserContext;

const wide = { viewport: { width: 1440, height: 1000 }, reducedMotion: 'reduce' as const };

async function open(url = bench): Promise<{ page: Page; region: Locator }> {
  const page = await context.newPage();
  await page.goto(url, { waitUntil: 'load' });
  return { page, region: regionOf(page) };
}

async function begin(): Promise<{ page: Page; region: Locator; editor: Locator }> {
  context = await newReader(browser, wide);
  const { page, region } = await open();
  return { page, region, editor: await editorOf(region) };
}

const code = async (region: Locator) => (await (await editorOf(region)).innerText()).trim();
const stored = (page: Page) => page.evaluate(() => JSON.stringify({ ...localStorage }));
/** How many values are no longer valid JSON. */
const torn = (page: Page) =>
  page.evaluate(
    () =>
      Object.entries({ ...localStorage }).filter(([key, text]) => {
        try {
          return key.startsWith('lockstep:') && !JSON.parse(text);
        } catch {
          return true;
        }
      }).length,
  );

/** Kills the page's process from outside, like a crash: nothing in the page runs after that, not even a loop. */
async function kill(page: Page) {
  const dead = new Promise((resolve) => page.once('crash', resolve));
  const session = await browser.newBrowserCDPSession();
  const { processInfo } = await session.send('SystemInfo.getProcessInfo');
  for (const { type, id } of processInfo) if (type === 'renderer') process.kill(id, 'SIGKILL');
  await dead;
  await session.detach();
}

async function history(region: Locator): Promise<string[]> {
  await press(region, 'History');
  const panel = region.getByRole('region', { name: 'History' });
  await panel.waitFor();
  return panel.getByRole('listitem').allInnerTexts();
}

describe('what the learner wrote', () => {
  it('is there after a reload, in an exercise, a live example and a prediction', often, async () => {
    const { page, region, editor } = await begin();
    await type(editor, '// my exercise\n');
    await page.reload();
    expect(await code(region)).toBe('// my exercise');
    await page.goto(lesson);
    const example = page.getByRole('region', { name: /^Live example: / }).first();
    await type(await editorOf(example), 'console.log("my", "example");\n');
    const choice = page.getByRole('radio').nth(1);
    await choice.check();
    await page.reload();
    expect(await code(example)).toBe('console.log("my", "example");');
    await expect.poll(() => example.getByRole('log').innerText()).toContain('my example');
    await expect.poll(() => choice.isChecked()).toBe(true);
    await expect.poll(() => example.innerText()).toMatch(/^edited$/m);
    await press(example, 'Reset');
    await expect.poll(() => code(example)).not.toContain('"my"');
    expect(await example.innerText()).not.toMatch(/^edited$/m);
  });

  it('is there if the page closes right after a keystroke', async () => {
    const { page, region, editor } = await begin();
    await type(editor, '// before\n');
    await editor.press('ControlOrMeta+End');
    await page.keyboard.insertText('// the last word');
    await page.goto('about:blank');
    await page.goto(bench);
    expect(await code(region)).toContain('// the last word');
  });

  it('survives the death of the page', async () => {
    const { page, editor } = await begin();
    await type(editor, '// written before the page died\n');
    await expect.poll(() => stored(page)).toContain('before the page died');
    await kill(page);
    expect(await code((await open()).region)).toBe('// written before the page died');
  });

  it('is what it was before the write during which the page died', async () => {
    const { page, editor } = await begin();
    await type(editor, '// whole\n');
    await expect.poll(() => stored(page)).toContain('// whole');
    // The page stops in the middle of the next write, with half of the text written, and is killed there.
    await page.evaluate(() => {
      const { setItem } = Storage.prototype;
      Storage.prototype.setItem = function (key, value) {
        if (!value.includes('never whole')) return setItem.call(this, key, value);
        setItem.call(this, key, value.slice(0, value.length / 2));
        console.log('half');
        for (;;);
      };
    });
    const half = page.waitForEvent('console', (message) => message.text() === 'half');
    await page.keyboard.insertText('// never whole');
    await half;
    await kill(page);
    const again = await open();
    expect(await torn(again.page)).toBe(1);
    expect(await code(again.region)).toBe('// whole');
  });

  it('can be typed without delay, however much history there is', async () => {
    const { page, region, editor } = await begin();
    await page.evaluate(
      ([subject, path]) => {
        for (let n = 0; n < 24; n++) {
          const at = Date.now() - (100 - n) * 60_000;
          const files = { [path!]: `// version ${n}\n${'x'.repeat(3_900)}\n` };
          localStorage.setItem(
            `lockstep:v2:${subject}@${at.toString(36)}-seed`,
            JSON.stringify({ what: 'edited', files, at, session: `s${n}` }),
          );
        }
      },
      [subject, path],
    );
    await page.reload();
    await editorOf(region);
    await editor.focus();
    await page.evaluate(() => {
      const shared = Object.assign(window, { written: [] as number[] });
      const { setItem } = Storage.prototype;
      Storage.prototype.setItem = function (key, value) {
        if (this === localStorage) shared.written.push(value.length);
        setItem.call(this, key, value);
      };
    });
    await page.keyboard.type('a sentence of sixty characters, typed as fast as the keys go', { delay: 15 });
    await expect.poll(() => stored(page)).toContain('as the keys go');
    const written = await page.evaluate(() => (window as unknown as { written: number[] }).written);
    // The history has 24 versions of 4,000 characters. A save writes the current text, and none of those.
    expect(written.length).toBeGreaterThan(0);
    expect(Math.max(...written)).toBeLessThan(9_000);
  });
});

describe('the history', () => {
  it('shows the result of each version, and can restore one', async () => {
    const { page, region, editor } = await begin();
    await type(editor, solution);
    await press(region, 'Check');
    await expect.poll(() => region.getByRole('status').innerText()).toMatch(/solved|all/i);
    await type(editor, '// spoiled\n');
    await press(region, 'Reset');
    expect(await code(region)).toContain('unfinished');
    const versions = await history(region);
    expect(versions.map((text) => text.split('\n').at(-1))).toEqual(['before reset', 'solved']);
    const panel = region.getByRole('region', { name: 'History' });
    expect(
      await panel.getByRole('heading', { name: 'History' }).evaluate((e) => e === document.activeElement),
    ).toBe(true);
    await panel.getByRole('button', { name: /solved/ }).click();
    await expect.poll(() => panel.getByRole('table').innerText()).toContain('BEGIN SOLUTION');
    await press(panel, 'Restore');
    await expect.poll(() => code(region)).toContain('BEGIN SOLUTION');
    expect(
      await region.getByRole('button', { name: 'More' }).evaluate((e) => e === document.activeElement),
    ).toBe(true);
    await press(region, 'History');
    await panel.waitFor();
    await page.keyboard.press('Escape');
    await panel.waitFor({ state: 'detached' });
    expect(
      await region.getByRole('button', { name: 'More' }).evaluate((e) => e === document.activeElement),
    ).toBe(true);
  });
});

describe('two pages on the same exercise', () => {
  it('show the later edit, and the page that lost says so and can restore its own', async () => {
    const first = await begin();
    const second = await open();
    const other = await editorOf(second.region);
    await type(first.editor, '// from the first page\n');
    await expect.poll(() => code(second.region)).toBe('// from the first page');
    await type(other, '// from the second page\n');
    await expect.poll(() => code(first.region)).toBe('// from the second page');
    await expect.poll(() => first.region.innerText()).toMatch(/a newer edit from another tab/);
    expect((await history(second.region)).join('\n')).toContain('from another tab');
    await press(first.region, 'Restore');
    await expect.poll(() => code(first.region)).toBe('// from the first page');
    await expect.poll(() => code(second.region)).toBe('// from the first page');
  });

  it('lose nothing if the learner types in both before either knows of the other', async () => {
    const first = await begin();
    // All of a short text is visible; a page may fold what another one adds to a stub.
    await type(first.editor, '// both');
    const second = await open();
    await expect.poll(() => code(second.region)).toBe('// both');
    // Type in both at once: what each page stores reaches the other one only afterwards.
    const put = async (page: Page, region: Locator, text: string) => {
      await page.bringToFront();
      await (await editorOf(region)).focus();
      await page.keyboard.insertText(text);
    };
    await put(first.page, first.region, ' // earlier');
    await put(second.page, second.region, ' // later');
    await expect
      .poll(async () =>
        [await code(first.region), await code(second.region)].every((text) => text.includes('// later')),
      )
      .toBe(true);
    expect(await stored(first.page)).toContain('// earlier');
  });
});

/** Fills the rest of the storage, to the last character. */
const fill = (page: Page, key = 'filler') =>
  page.evaluate((key) => {
    let part = 0;
    for (let size = 1_000_000; size >= 1; size = Math.floor(size / 2)) {
      try {
        for (;;) {
          localStorage.setItem(`${key}${part}`, 'x'.repeat(size));
          part++;
        }
      } catch {
        // Half of it may still fit.
      }
    }
    return part;
  }, key);

describe('a storage that is full', () => {
  it('says so, keeps the text in the tab, saves it as a file, and stores it once there is space', async () => {
    const { page, region, editor } = await begin();
    expect(await fill(page)).toBeGreaterThan(3);
    await type(editor, '// found no room\n');
    await expect.poll(() => region.innerText()).toMatch(/storage is full/);
    const download = page.waitForEvent('download');
    await press(region, 'Save as a file');
    const file = await (await download).path();
    expect(JSON.parse(readFileSync(file, 'utf8'))).toMatchObject({ format: 'lockstep-progress', version: 1 });
    expect(readFileSync(file, 'utf8')).toContain('// found no room');
    await page.evaluate(() => {
      for (const key of Object.keys(localStorage)) if (key.startsWith('filler')) localStorage.removeItem(key);
    });
    await page.keyboard.insertText('// and then some');
    await expect.poll(() => region.innerText()).not.toMatch(/storage is full/);
    await page.reload();
    expect(await code(region)).toContain('// and then some');
  });

  it('drops the oldest history first, and says nothing while that is enough', async () => {
    const { page, region, editor } = await begin();
    await page.evaluate(
      ([subject, path]) => {
        for (let n = 0; n < 12; n++) {
          const at = Date.now() - (100 - n) * 60_000;
          const mark = n === 4 ? { what: 'solved' } : { what: 'edited' };
          const files = { [path!]: `// version ${n}\n${'x'.repeat(3_900)}\n` };
          localStorage.setItem(
            `lockstep:v2:${subject}@${at.toString(36)}-seed`,
            JSON.stringify({ ...mark, files, at, session: `s${n}` }),
          );
        }
      },
      [subject, path],
    );
    await page.reload();
    await editorOf(region);
    await fill(page);
    await type(editor, '// mine, in the place of an old version\n');
    await expect.poll(() => stored(page)).toContain('in the place of');
    expect(await region.innerText()).not.toMatch(/storage is full/);
    const kept = await stored(page);
    const versions = Array.from({ length: 12 }, (_, n) => n).filter((n) =>
      kept.includes(`// version ${n}\\\\n`),
    );
    expect(versions).toContain(0); // the first
    expect(versions).toContain(4); // the solution
    expect(versions).toContain(11); // the newest
    expect(versions).not.toContain(1);
  });
});

describe('a browser that forbids storage', () => {
  let profile: string;
  let forbidding: BrowserContext;
  beforeAll(async () => {
    // “Block all cookies” in the browser's settings: localStorage throws a SecurityError.
    profile = mkdtempSync(join(tmpdir(), 'lockstep-forbidden-'));
    mkdirSync(join(profile, 'Default'));
    writeFileSync(
      join(profile, 'Default', 'Preferences'),
      JSON.stringify({ profile: { default_content_setting_values: { cookies: 2 } } }),
    );
    forbidding = await chromium.launchPersistentContext(profile, { ...launchOptions(), ...wide });
  });
  afterAll(async () => {
    await forbidding?.close();
    rmSync(profile, { recursive: true, force: true });
  });

  it('is reported once on a page, after the first change, and offers a file', async () => {
    const page = await forbidding.newPage();
    const problems: string[] = [];
    page.on('pageerror', (error) => problems.push(error.message));
    await page.goto(lesson, { waitUntil: 'load' });
    expect(
      await page.evaluate(() => {
        try {
          return String(localStorage.length);
        } catch (error) {
          return (error as DOMException).name;
        }
      }),
    ).toBe('SecurityError');
    const says = () => page.getByText(/is blocking storage/).count();
    const example = page.getByRole('region', { name: /^Live example: / }).first();
    await editorOf(example);
    expect(await says()).toBe(0);
    await page.getByRole('radio').first().check();
    await expect.poll(says).toBe(1);
    await type(await editorOf(example), 'console.log("private");\n');
    await new Promise((resolve) => setTimeout(resolve, 600));
    expect(await says()).toBe(1);
    const download = page.waitForEvent('download');
    await page.getByRole('button', { name: 'Save as a file' }).click();
    const file = readFileSync(await (await download).path(), 'utf8');
    expect(file).toContain('console.log(\\"private\\");');
    // An exercise works nevertheless.
    await page.goto(bench, { waitUntil: 'load' });
    const region = regionOf(page);
    await type(await editorOf(region), solution);
    await press(region, 'Check');
    await expect.poll(() => region.getByRole('status').innerText()).toMatch(/solved|all/i);
    await press(region, 'Reset');
    await press(region, 'Undo reset');
    await expect.poll(() => code(region)).toContain('BEGIN SOLUTION');
    expect(problems).toEqual([]);
  });
});

describe('a new edition of the course', () => {
  it('keeps the learner’s code, shows what changed, and says nothing after that was seen', async () => {
    const { page, region } = await begin();
    await page.evaluate(
      ([subject, path]) => {
        const put = (at: number, what: string, text: string) =>
          localStorage.setItem(
            `lockstep:v2:${subject}@${at.toString(36)}-lastyear`,
            JSON.stringify({ what, files: { [path!]: text }, at, session: 'lastyear' }),
          );
        put(1_000, 'original', '// the stub of last year\n');
        put(2_000, 'edited', '// my code of last year\n');
      },
      [subject, path],
    );
    await page.reload();
    expect(await code(region)).toBe('// my code of last year');
    await press(region, 'Show what changed');
    const change = region.getByRole('table');
    await expect.poll(() => change.innerText()).toContain('// the stub of last year');
    expect(await change.innerText()).toContain("from '#course/unfinished'");
    await press(region, 'Keep my code');
    await expect.poll(() => region.innerText()).not.toMatch(/has changed since you started/);
    await page.reload();
    expect(await code(region)).toBe('// my code of last year');
    await new Promise((resolve) => setTimeout(resolve, 500));
    expect(await region.innerText()).not.toMatch(/has changed since you started/);
  });
});

describe('an import during which the page dies', () => {
  /** The store itself, as the pages have it, and a file that another machine exported. */
  async function prepared() {
    const { outputFiles } = await build({
      stdin: {
        contents:
          "import { progress } from './src/features/progress/progress.ts'; Object.assign(window, { progress });",
        resolveDir: root,
      },
      bundle: true,
      format: 'iife',
      write: false,
    });
    const script = outputFiles[0]!.text;
    const works = Object.fromEntries(
      readCatalogue(root)
        .flatMap(({ exercises }) => exercises)
        .map(({ id }) => [
          id,
          {
            versions: [{ what: 'edited', files: { [`/${id.split('/')[1]}.ts`]: '// imported\n' }, at: 9e12 }],
          },
        ]),
    );
    const file = JSON.stringify({
      format: 'lockstep-progress',
      version: 1,
      exportedAt: 9e12,
      exercises: works,
      examples: {},
      predictions: { 'c/l#q': { answer: 'imported', at: 1 } },
    });
    return { script, file };
  }
  const importing = (page: Page, file: string) =>
    page.evaluate(
      (file) =>
        (window as unknown as { progress: () => { importProgress: (text: string) => { sentence: string } } })
          .progress()
          .importProgress(file).sentence,
      file,
    );

  it('has changed nothing, and works the next time', async () => {
    const { page, editor } = await begin();
    await type(editor, '// mine\n');
    await expect.poll(() => stored(page)).toContain('// mine');
    const { script, file } = await prepared();
    await page.addScriptTag({ content: script });
    await page.evaluate(() => {
      const { setItem } = Storage.prototype;
      let writes = 0;
      Storage.prototype.setItem = function (key, value) {
        if (++writes === 4) {
          console.log('the fourth');
          for (;;);
        }
        setItem.call(this, key, value);
      };
    });
    const fourth = page.waitForEvent('console', (message) => message.text() === 'the fourth');
    importing(page, file).catch(() => {});
    await fourth;
    await kill(page);
    const again = await open();
    expect(await stored(again.page), 'a part of it was written').toContain('// imported');
    expect(await code(again.region)).toBe('// mine');
    await again.page.addScriptTag({ content: script });
    expect(
      await again.page.evaluate(() =>
        JSON.stringify(
          (window as unknown as { progress: () => { exportProgress: () => unknown } })
            .progress()
            .exportProgress(),
        ),
      ),
    ).not.toContain('imported');
    expect(await importing(again.page, file)).toMatch(/^Imported\./);
    await again.page.reload();
    expect(await code(again.region)).toBe('// imported');
    expect((await history(again.region)).join('\n')).toContain('before import');
  });
});
