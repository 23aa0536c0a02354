/** A host can serve a page under several addresses. The page must behave as it does at its route. */
import type { Page } from '@playwright/test';
import { serveFolder } from '../../scripts/serve-folder.ts';
import { readCatalogue } from '../../src/catalogue/catalogue.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import {
  hydrate,
  loadEditor,
  open,
  recordConsoleErrors,
  replaceCode,
  setHash,
  storedText,
} from './support/actions.ts';
import { test as base, expect, smoke } from './support/fixtures.ts';
import { titleOf } from './support/lessons.ts';
import { checkButton, codeEditor, liveExample, workspace } from './support/locators.ts';
import { basePath, buildFolder, exercisePath, lessonPath } from './support/paths.ts';

const exercise = readCatalogue(repoRoot)[0]!.exercises[0]!;
const lesson = lessonPath(exercise.lesson!);
const title = titleOf(exercise.lesson!);

const test = base.extend<{ host: (rewrite: (url: string) => string) => Promise<string> }>({
  /** Serves the build with rewritten request URLs. @returns the site's URL */
  // oxlint-disable-next-line no-empty-pattern -- Playwright requires a destructuring pattern here.
  host: async ({}, use) => {
    let close = () => {};
    await use(async (rewrite) => {
      const server = await serveFolder(buildFolder, {
        base: basePath,
        excludedFiles: ['sw.js'],
        first(request, _response, next) {
          request.url = rewrite(request.url!);
          next();
        },
      });
      ({ close } = server);
      return server.origin + basePath;
    });
    close();
  },
});

/** Static HTML that React has left behind is the only markup without its properties. */
async function expectOnePage(page: Page) {
  await hydrate(page);
  await expect
    .poll(() =>
      page
        .locator('h1')
        .evaluateAll((all) => all.map((each) => Object.keys(each).some((key) => key.startsWith('__react')))),
    )
    .toEqual([true]);
}

test('an address that ends in index.html shows the page once', smoke, async ({ page }) => {
  const errors = recordConsoleErrors(page);
  for (const path of ['', lesson, 'progress/', exercisePath(exercise.id)]) {
    await page.goto(`${path}index.html?from=chat#top`);
    await expectOnePage(page);
    await expect(page).toHaveURL(`${path}index.html?from=chat#top`);
  }
  await loadEditor(workspace(page));
  await expect(checkButton(page)).toHaveCount(1);
  expect(errors).toEqual([]);
});

test('a host without directory indexes can reload the page, also after the hash has changed', async ({
  page,
  host,
}) => {
  const site = await host((url) => url.replace(/\/(\?|$)/, '/missing$1'));
  await open(page, `${site}${lesson}index.html`);
  await replaceCode(await loadEditor(liveExample(page)), '// my edit');
  await setHash(page, 'recap');
  await expectOnePage(page);
  await expect.poll(() => storedText(page)).toContain(`example:${lesson.slice(0, -1)}#`);
  await page.reload();
  await expect(await loadEditor(liveExample(page))).toContainText('// my edit');
});

test('every address of a lesson shows the same saved work', async ({ page, host }) => {
  const route = basePath + lesson;
  const variants = [
    route.slice(0, -1),
    `${route.slice(0, -1)}.html`,
    `${route}/`,
    basePath + lesson.replace('/', '//'),
    basePath + lesson.toUpperCase(),
  ];
  const site = await host((url) => (variants.includes(url) ? route : url));
  await open(page, site + lesson);
  await replaceCode(await loadEditor(liveExample(page)), '// my edit');
  await expect.poll(() => storedText(page)).toContain('// my edit');
  for (const variant of [...variants, `${route}index.html`])
    await test.step(variant, async () => {
      await page.goto(new URL(site).origin + variant);
      await expectOnePage(page);
      await expect(page.locator('h1')).toHaveText(title);
      await loadEditor(liveExample(page));
      await expect(codeEditor(liveExample(page))).toContainText('// my edit');
    });
});

test('a missing page appears once, and so does a page that the host didn’t find', async ({ page }) => {
  for (const [path, heading] of [
    ['no-such-page/index.html', 'Page not found'],
    ['404.html', 'Page not found'],
    [`${lesson.slice(0, -1)}.html`, title],
  ] as const) {
    await page.goto(path);
    await expectOnePage(page);
    await expect(page.locator('h1')).toHaveText(heading);
  }
});
