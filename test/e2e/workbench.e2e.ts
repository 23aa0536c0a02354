import type { Locator, Page } from 'playwright-core';
import { describe, expect, it } from 'vitest';
import { readCatalogue, readSolution } from '../../src/grading/cli/catalogue.ts';
import { root } from '../../src/lib/node/repo-root.ts';
import { readMistakes } from '../../src/grading/cli/solution-patches.ts';
import { expectTidy } from './axe.ts';
import { newReader, often, ownBrowser } from './browser.ts';
import { editorOf, openPage, phone, press, site, taken, type, workbench } from './learner.ts';
import { exercisePath, lessonPath } from './paths.ts';

const browser = await ownBrowser();

const exercises = readCatalogue(root).flatMap((chapter) => chapter.exercises);
const grantVote = exercises.find(({ id }) => id === 'raft/grant-vote')!;
const tests = Object.keys(grantVote.hints).length;

const results = (page: Page) => page.getByRole('region', { name: 'Results' });
const verdict = (page: Page) => results(page).getByRole('status').first().innerText();
const card = (page: Page) => page.getByRole('region', { name: `Exercise: ${grantVote.title}`, exact: true });
const hasFocus = (element: Locator) => element.evaluate((element) => element === document.activeElement);

/** How far the window has scrolled, or could be. */
const scrolled = (page: Page) =>
  page.evaluate(() => Math.max(scrollY, document.documentElement.scrollHeight - innerHeight));

describe('an exercise', () => {
  it('is solved from the lesson to Next by keyboard alone', often, async () => {
    const page = await openPage(browser, lessonPath(grantVote.lesson!));
    await taken(page);
    await page.keyboard.press('e');
    await page.keyboard.press('Tab');
    const write = card(page).getByRole('link', { name: 'Start the exercise' });
    for (let presses = 0; presses < 4 && !(await hasFocus(write)); presses++)
      await page.keyboard.press('Tab');
    await page.keyboard.press('Enter');
    await page.getByRole('button', { name: 'Check' }).waitFor();
    await editorOf(workbench(page));

    await page.keyboard.press('e');
    await expect
      .poll(() => hasFocus(workbench(page).getByRole('textbox', { name: 'grant-vote.ts' })))
      .toBe(true);
    await page.keyboard.press('ControlOrMeta+Enter');
    await expect.poll(() => verdict(page)).toContain(`All ${tests} tests are still to do`);
    await page.keyboard.press('ControlOrMeta+a');
    await page.keyboard.insertText(readMistakes(grantVote.id, root)[0]!.text);
    await page.keyboard.press('ControlOrMeta+Enter');
    await expect.poll(() => verdict(page)).toMatch(/1 failed/);
    await page.keyboard.press('F6');
    await page.keyboard.press('j', { delay: 50 }); // no dictated word
    await page.keyboard.press('h');
    await expect.poll(() => results(page).innerText()).toContain('Hint.');
    await page.keyboard.press('F6');
    await page.keyboard.press('ControlOrMeta+a');
    await page.keyboard.insertText(readSolution(grantVote.id, root));
    await page.keyboard.press('ControlOrMeta+Enter');
    await expect.poll(() => verdict(page)).toMatch(/^Solved/);
    expect(await scrolled(page)).toBe(0);
    await page.keyboard.press('F6');
    await page.keyboard.press('n');
    await expect.poll(() => page.url()).not.toBe(site + exercisePath(grantVote.id));
  });

  it('is solved from the lesson to Next by thumb alone, and the page never scrolls', often, async () => {
    const page = await (await newReader(browser, { ...phone, reducedMotion: 'reduce' })).newPage();
    await page.goto(site + lessonPath(grantVote.lesson!));
    await taken(page);
    await card(page).getByRole('link', { name: 'Start the exercise' }).tap();
    await page.getByRole('button', { name: 'Check' }).waitFor();
    await (await editorOf(workbench(page))).tap();
    await page.keyboard.press('ControlOrMeta+a'); // “Select all” of the phone's own menu
    await page.keyboard.insertText(readSolution(grantVote.id, root));
    await page.getByRole('button', { name: 'Check' }).tap();
    await expect.poll(() => verdict(page)).toMatch(/^Solved/);
    expect(await scrolled(page)).toBe(0);
    await page.getByRole('button', { name: /^Continue reading: / }).tap();
    await page.getByRole('link', { name: /^Next: / }).tap();
    await expect.poll(() => page.url()).not.toBe(site + exercisePath(grantVote.id));
  });

  it('has its lesson beside it, and leads back to its place there', async () => {
    const page = await openPage(browser, exercisePath(grantVote.id));
    await taken(page);
    await page.getByRole('button', { name: 'Lesson', exact: true }).click();
    const lesson = page.frameLocator('iframe[title="Lesson"]');
    await lesson.getByRole('heading', { name: grantVote.title }).waitFor();
    await page.getByRole('link', { name: 'Leader election' }).click();
    await expect.poll(async () => (await card(page).boundingBox())?.y).toBeLessThan(400);
  });

  it('stays as it was typed, however often it is checked, and returns to its stub on Reset', async () => {
    const page = await openPage(browser, exercisePath(grantVote.id));
    const region = workbench(page);
    const editor = await editorOf(region);
    const mine = '// mine, and not finished\n';
    await type(editor, mine);
    for (let checks = 0; checks < 3; checks++) {
      await press(region, 'Check');
      await expect.poll(() => region.getByRole('status').innerText()).toMatch(/does not compile/);
      expect((await editor.innerText()).trim()).toBe(mine.trim());
    }
    await press(region, 'Reset');
    await expect.poll(() => editor.innerText()).toContain('unfinished');
  });
});

const stage = (page: Page) => page.getByRole('region', { name: 'Test result' });
const headline = (page: Page) => stage(page).getByRole('heading').first().innerText();
const blamed = (page: Page) => page.locator('.cm-blamedLine');

describe('a verdict', () => {
  const solution = readSolution(grantVote.id, root);
  const throws = "throw new Error('not yet');";
  const wrong = solution.replace('// BEGIN SOLUTION', `${throws}\n  // BEGIN SOLUTION`);

  it('marks the line that it blames, until the first key, and finds it again', async () => {
    const context = await newReader(browser, { viewport: { width: 1366, height: 900 } });
    const page = await context.newPage();
    await page.addInitScript(() => {
      Object.assign(navigator.storage, {
        persist: async () => !!Object.assign(window, { asksToKeep: true }),
      });
    });
    await page.goto(site + exercisePath(grantVote.id));
    const editor = await editorOf(workbench(page));
    await type(editor, wrong);
    await press(workbench(page), 'Check');
    await expect.poll(() => blamed(page).innerText()).toContain(throws);
    expect(await headline(page)).toContain('not yet');
    await editor.focus();
    await page.keyboard.press('ControlOrMeta+Home');
    await page.keyboard.insertText('/');
    expect(await blamed(page).count()).toBe(0);
    expect(await stage(page).getAttribute('data-old')).not.toBeNull();
    await page.keyboard.insertText('/ one\n// two\n');
    await expect.poll(() => blamed(page).innerText()).toContain(throws);

    await press(workbench(page), 'History');
    await press(workbench(page), 'Solution');
    expect(await hasFocus(page.getByRole('alertdialog', { name: 'Show the solution?' }))).toBe(true);

    expect(await page.evaluate(() => 'asksToKeep' in window)).toBe(false);
    await type(editor, solution);
    await press(workbench(page), 'Check');
    await expect.poll(() => verdict(page)).toMatch(/^Solved/);
    await expect.poll(() => page.evaluate(() => 'asksToKeep' in window)).toBe(true);
    await press(workbench(page), 'Reset');
    await expect.poll(() => headline(page)).toBe('Start with isUpToDate.');
    await page.reload();
    await expect.poll(() => headline(page)).toBe('Start with isUpToDate.');
  });

  it('of an earlier edition is given again, and what was solved stays solved', async () => {
    const page = await openPage(browser, exercisePath(grantVote.id));
    await page.evaluate(
      ([id, text]) => {
        const put = (name: string, at: number, value: object) =>
          localStorage.setItem(
            `lockstep:v2:${name}@${at.toString(36)}-old`,
            JSON.stringify({ ...value, at }),
          );
        const solved = { outcome: 'solved', passed: 1, total: 1 };
        for (const exercise of [id, 'an/earlier-one', 'another/earlier-one'])
          put(`verdict:${exercise}`, 1_000, { verdict: { exercise, ...solved, tests: [] } });
        put(`exercise:${id}`, 1_000, { what: 'solved', files: { '/grant-vote.ts': text } });
      },
      [grantVote.id, wrong] as const,
    );
    await page.reload();
    await expect.poll(() => results(page).innerText()).toContain('The failing test is a new requirement.');
    await expect.poll(() => results(page).innerText()).toMatch(/\d failed/);

    await type(await editorOf(workbench(page)), solution);
    await press(workbench(page), 'Check');
    const reminder = page.getByRole('complementary', { name: 'Back up your progress' });
    await expect.poll(() => reminder.innerText()).toContain('Safari deletes them after seven days');
    await reminder.getByRole('button', { name: 'Don’t remind me' }).click();
    await page.reload();
    await expect.poll(() => verdict(page)).toMatch(/^Solved/);
    expect(await reminder.count()).toBe(0);
    await page.goto(`${site}progress/`);
    const row = page.getByRole('listitem').filter({ hasText: grantVote.title }).last();
    await expect.poll(() => row.innerText()).toContain('solved');
  });
});

describe('the run of an answer', () => {
  const id = 'raft/grant-vote';
  const mistake = readMistakes(id, root).find(({ name }) => name === 'forgets-for-whom-it-voted')!;

  it(
    'is told with the line that it blames, and plays again as one types, until it holds',
    often,
    async () => {
      const page = await openPage(browser, exercisePath(id));
      await expect.poll(() => headline(page)).toBe('Start with isUpToDate.');
      const editor = await editorOf(workbench(page));
      await type(editor, mistake.text);
      // The tests answer by themselves: the dots at once, and the words when the hands rest.
      const points = results(page).getByRole('listitem');
      await expect.poll(() => points.and(page.getByLabel(/^passed/)).count()).toBeGreaterThan(2);
      await expect
        .poll(() => headline(page))
        .toBe("Expected votedFor to change to 'n2', but it’s still null.");

      await page.getByRole('button', { name: 'Check' }).click();
      await expect.poll(() => headline(page)).toMatch(/both leaders of term/);
      await expect.poll(() => blamed(page).innerText()).toMatch(/voter: current.*expected 'n1'/);
      await expect.poll(() => page.locator('main > svg path').getAttribute('d')).toMatch(/^M/);
      for (const [width, height] of sizes) {
        await page.setViewportSize({ width, height });
        await expectTidy(page, 'main', `the run of a check, ${width} px`);
      }
      await page.setViewportSize({ width: 1440, height: 1000 });
      await type(editor, readSolution(id, root));
      await expect.poll(() => headline(page)).toBe('All 13 tests pass.');

      await page.getByRole('button', { name: 'Check' }).click();
      await expect.poll(() => verdict(page)).toMatch(/^Solved/);
      await expect.poll(() => headline(page)).toBe('Your code passes in every order of events.');
      await results(page).getByText('Inject more faults').click();
      await results(page)
        .getByRole('checkbox', { name: /^Crash each/ })
        .check();
      await expect.poll(() => headline(page)).toBe('Your code tolerates these faults.');
      await results(page)
        .getByText(/other correct solutions/)
        .click();
      await results(page)
        .getByText(/This is correct because/)
        .first()
        .waitFor();
    },
  );

  it('is a link that asks its reader to repair the code, and gives no right answer away', async () => {
    const context = await newReader(browser, {
      viewport: { width: 1440, height: 1000 },
      reducedMotion: 'reduce',
      permissions: ['clipboard-read', 'clipboard-write'],
    });
    const page = await context.newPage();
    await page.goto(site + exercisePath(id));
    const editor = await editorOf(workbench(page));
    await type(editor, mistake.text);
    await page.getByRole('button', { name: 'Check' }).click();
    await expect.poll(() => headline(page)).toMatch(/both leaders of term/);
    await stage(page).getByRole('button', { name: 'Copy link' }).click();
    await expect.poll(() => stage(page).innerText()).toContain('Link copied.');
    const link = await page.evaluate(() => navigator.clipboard.readText());

    const other = await (await newReader(browser, { reducedMotion: 'reduce' })).newPage();
    await other.goto(link);
    await expect.poll(() => headline(other)).toBe('This code violates a guarantee. Can you fix it?');
    expect(await stage(other).innerText()).toMatch(/both leaders of term/);
    await results(other).getByRole('button', { name: 'Replace my code and fix this' }).click();
    await expect
      .poll(async () => (await editorOf(workbench(other))).innerText())
      .toContain('voter: current,');
    await expect.poll(() => headline(other)).toMatch(/both leaders of term/);

    await other.goto(`${site}progress/`);
    await other.goto(`${site}${exercisePath(id)}#stage=1.abc`);
    await other.getByText(/The run in this link was not opened/).waitFor();
  });
});

const sizes = [
  [1440, 900],
  [1024, 768],
  [390, 844],
] as const;

it('at 1280 × 720, truncates no requirement, and shows the first blank and a failure without scrolling', async () => {
  const page = await openPage(browser, exercisePath(grantVote.id));
  await page.setViewportSize({ width: 1280, height: 720 });
  const hidden: string[] = [];
  for (const { id } of exercises) {
    // Its task is that of a whole server.
    if (id === 'raft/raft-node' || id.startsWith('hunts/')) continue;
    await page.goto(site + exercisePath(id));
    await editorOf(workbench(page));
    const out = await page.evaluate(() => {
      const isSeen = (element: Element, within: Element) => {
        const [part, room] = [element.getBoundingClientRect(), within.getBoundingClientRect()];
        return part.top >= room.top - 1 && part.bottom <= room.bottom + 1;
      };
      const isTruncated = (element: HTMLElement) =>
        element.innerText.replace(/\s/g, '') !== element.textContent.replace(/\s/g, '') ||
        [element, ...element.querySelectorAll('*')].some((each) => getComputedStyle(each).fontSize === '0px');
      const points = [
        ...document.querySelectorAll<HTMLElement>('[data-scrolls-apart] li[aria-labelledby] > div'),
      ];
      const gap = [...document.querySelectorAll('.cm-line')].find((line) =>
        line.textContent.includes('unfinished('),
      );
      return [
        ...points.filter(isTruncated).map((each) => each.textContent),
        ...(gap && isSeen(gap, gap.closest('.cm-scroller')!) ? [] : ['the first gap']),
      ];
    });
    hidden.push(...out.map((what) => `${id}: ${what}`));
    if (!tried.includes(id)) continue;
    await type(await editorOf(workbench(page)), readMistakes(id, root)[0]!.text);
    await press(workbench(page), 'Check');
    await blamed(page).waitFor();
    // The task pane scrolls to the requirement that failed.
    await expect
      .poll(async () => {
        const [failed, pane] = await Promise.all(
          ['[data-told]', '[data-scrolls-apart]'].map((each) => page.locator(each).boundingBox()),
        );
        return failed!.y >= pane!.y - 1 && failed!.y + 20 <= pane!.y + pane!.height;
      })
      .toBe(true);
    for (const part of [stage(page).getByRole('heading').first(), blamed(page)])
      expect(await part.evaluate((element) => element.getBoundingClientRect().bottom), id).toBeLessThan(672);
  }
  expect(hidden).toEqual([]);
});

const tried = ['state-machines/bank-account', 'total-ordering/sequencer', 'raft/append-entries'];
