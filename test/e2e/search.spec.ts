import { exerciseAnchor } from '../../src/features/course/catalogue-types-and-paths.ts';
import type { SearchEntry } from '../../src/features/search/search.ts';
import { readEnabledCatalogue } from '../../src/catalogue/course-settings.ts';
import { isScenarioExercise } from '../../src/grading/verdict/solution-paths.ts';
import { readText } from '../../src/lib/node/read-text.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import {
  holdRequests,
  hydrate,
  loadEditor,
  open,
  pressKeys,
  recordRequests,
  replaceCode,
  waitForIdle,
} from './support/actions.ts';
import { expect, rendered, smoke, test } from './support/fixtures.ts';
import { titleOf } from './support/lessons.ts';
import { exerciseCard, liveExample, searchBox, searchResults } from './support/locators.ts';
import { buildFolder, lessonPath } from './support/paths.ts';

const exercises = readEnabledCatalogue(repoRoot).flatMap((chapter) => chapter.exercises);
const firstLesson = lessonPath(exercises[0]!.lesson!);
const exercise = exercises.findLast(({ id }) => !isScenarioExercise(id))!;
const title = titleOf(exercise.lesson!);
const targetUrl = new RegExp(lessonPath(exercise.lesson!));

test(
  'the index loads on first use, and lessons and exercises are found by keyboard',
  smoke,
  async ({ page }) => {
    const requests = recordRequests(page, /search/);
    await open(page, firstLesson);
    await waitForIdle(page);
    expect(requests).toEqual([]);
    await pressKeys(page, '/');
    await page.keyboard.insertText(title);
    await expect(searchResults(page).first()).toContainText(title);
    expect(requests.join()).toContain('search-index.json');
    const selected = page.getByRole('option', { selected: true });
    await expect(searchBox(page)).toHaveAttribute(
      'aria-activedescendant',
      (await selected.getAttribute('id'))!,
    );
    await pressKeys(page, 'Enter');
    await expect(page).toHaveURL(targetUrl);
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(title);

    await page.goBack();
    await expect(page.getByRole('heading', { level: 1 })).not.toHaveText(title);
    await pressKeys(page, 'Control+k');
    await page.keyboard.insertText(exercise.title);
    const result = page.getByRole('option', { name: `Exercise ${exercise.title}` }).first();
    await expect(result).toBeVisible();
    for (let row = 0; row < 12 && (await result.getAttribute('aria-selected')) !== 'true'; row++)
      await pressKeys(page, 'ArrowDown');
    await pressKeys(page, 'Enter');
    await expect(page).toHaveURL(({ hash }) => hash === `#${exerciseAnchor(exercise.id)}`);
    await expect(exerciseCard(page, exercise.title).getByRole('heading').first()).toBeInViewport();
  },
);

test('search finds prose, typos and synonyms, closes on Escape, and ignores a slash in code', async ({
  page,
}) => {
  const index = JSON.parse(readText(`${buildFolder}/search-index.json`)) as SearchEntry[];
  const allText = JSON.stringify(index).toLowerCase();
  // Search matches prefixes, so no other word may begin like this one.
  const rareWord = index
    .flatMap(({ text }) => text.match(/(?<= )[a-z]{9,}(?= )/g) ?? [])
    .find((word) => allText.split(word.slice(0, 5)).length === 2)!;
  const [box, search] = [searchBox(page), page.getByRole('search')];

  // The first query is typed before hydration.
  await page.goto(firstLesson);
  await box.fill(rareWord);
  await hydrate(page);
  await expect(searchResults(page).locator('mark')).toContainText([rareWord]);
  await box.fill('electoin timeout');
  await expect(search).toContainText('results for “election timeout”');
  await expect(searchResults(page).first()).toContainText(/election/i);
  await box.fill('circuit breaker');
  await expect(searchResults(page).first()).toHaveText(
    /^circuit breaker: see retry budget\s+Glossary/,
    rendered,
  );
  await box.fill('qqqqqqqq');
  await expect(search).toContainText('No results for “qqqqqqqq”.', rendered);
  await pressKeys(page, 'Escape');
  await expect(search).not.toContainText('No results', rendered);
  await pressKeys(page, 'Escape');
  await expect(box).toHaveValue('');
  await expect(box).not.toBeFocused();

  const editor = await loadEditor(liveExample(page));
  await replaceCode(editor, '');
  await page.keyboard.type('// mine');
  await expect(editor).toHaveText('// mine');
});

test('Enter opens the first result, even if the index is still loading', async ({ page }) => {
  const release = await holdRequests(page, /search-index\.json/);
  await open(page, firstLesson);
  await searchBox(page).fill(title);
  await pressKeys(page, 'Enter');
  release();
  await expect(page).toHaveURL(targetUrl);
});

test('a result opens in a new tab like any link, and the page keeps its query', async ({ page, context }) => {
  await open(page, firstLesson);
  const url = page.url();
  await searchBox(page).fill(title);
  const result = searchResults(page).first();
  await expect(result).toContainText(title);
  // On Linux, the middle button pastes the latest selection into the focused field.
  await pressKeys(page, 'ControlOrMeta+a', 'ArrowRight');
  for (const click of [
    () => result.click({ modifiers: ['ControlOrMeta'] }),
    () => result.click({ button: 'middle' }),
  ]) {
    const [tab] = await Promise.all([context.waitForEvent('page'), click()]);
    await expect(tab).toHaveURL(targetUrl);
    await tab.close();
    await expect(page).toHaveURL(url);
    await expect(searchBox(page)).toHaveValue(title);
    await expect(result).toBeInViewport();
  }

  const loadedAt = await page.evaluate(() => performance.timeOrigin);
  await result.click();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(title);
  await expect(searchBox(page)).toHaveValue('');
  expect(await page.evaluate(() => performance.timeOrigin)).toBe(loadedAt);
});
