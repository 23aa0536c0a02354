/** Browser translators replace text nodes that React still refers to. */
import type { Page } from '@playwright/test';
import { build } from 'esbuild';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { readExamples } from '../../src/features/cli/lesson-examples.ts';
import {
  openWithoutScripts,
  hydrate,
  loadEditor,
  open,
  openExercise,
  recordConsoleErrors,
} from './support/actions.ts';
import { expect, rendered, smoke, test } from './support/fixtures.ts';
import { button, liveExample } from './support/locators.ts';
import { lessonPath } from './support/paths.ts';

const methods = [
  'replace',
  'insert, then remove',
  'remove, then insert',
  'merge',
  'new text',
  'reorder',
] as const;

/** Translates the page to upper case, in one of the ways in which translators change the DOM. */
const translate = (page: Page, method: (typeof methods)[number] = 'replace') =>
  page.evaluate((method) => {
    if (method === 'merge') document.body.normalize();
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    const texts: Text[] = [];
    while (walker.nextNode()) texts.push(walker.currentNode as Text);
    for (const text of texts) {
      const { parentElement: parent, nextSibling, data } = text;
      if (!/\w/.test(data) || parent!.closest('script, style, svg, code, font, [translate="no"]')) continue;
      const font = Object.assign(document.createElement('font'), { textContent: data.toUpperCase() });
      if (method === 'insert, then remove') {
        parent!.insertBefore(font, text);
        parent!.removeChild(text);
      } else if (method === 'remove, then insert') {
        parent!.removeChild(text);
        parent!.insertBefore(font, nextSibling);
      } else text.replaceWith(method === 'new text' ? data.toUpperCase() : font);
      if (method === 'reorder') parent!.prepend(font);
    }
  }, method);

test('a translated component shows the current text after every update', smoke, async ({ page, context }) => {
  const { outputFiles } = await build({
    stdin: {
      contents: `
        import { flushSync } from 'react-dom';
        import { createRoot } from 'react-dom/client';
        import { survivePageTranslation } from './src/features/bootstrap/survive-translation.ts';
        survivePageTranslation();
        const root = createRoot(document.querySelector('main'));
        window.render = (n) => flushSync(() => root.render(<>
          <p>term {n} of <b>node {n}</b> ends</p>
          <p>{n % 2 === 0 && 'no '}leader{n % 3 === 0 && <i> yet</i>}</p>
          <p>{n % 2 === 1 && <b>new </b>}entry{n > 1 && ' added'}</p>
          <p>{n % 2 === 0 ? 'only text' : <>text and <b>more</b></>}</p>
          <p>never {'changes'}</p>
        </>));
        render(0);`,
      resolveDir: repoRoot,
      loader: 'tsx',
    },
    bundle: true,
    write: false,
    jsx: 'automatic',
    define: { 'process.env.NODE_ENV': '"production"' },
  });

  const untranslated = await context.newPage();
  const textsAfter = async (page: Page, n: number) => {
    await page.evaluate(`render(${n})`);
    return page.locator('p').allTextContents();
  };
  for (const method of methods) {
    for (const tab of [page, untranslated]) {
      await tab.goto('data:text/html,<main></main>');
      await tab.addScriptTag({ content: outputFiles[0]!.text });
    }
    for (let n = 1; n <= 6; n++) {
      await translate(page, method);
      const [actual, expected] = [await textsAfter(page, n), await textsAfter(untranslated, n)];
      expect(actual.slice(0, -1).join('|').toLowerCase(), method).toBe(expected.slice(0, -1).join('|'));
      expect(actual.at(-1), `${method}: unchanged text stays translated`).toContain('NEVER');
    }
  }
});

test('the home page behaves the same when it’s translated', async ({ page }) => {
  const errors = recordConsoleErrors(page);
  async function headlinesAfterClicks(isTranslated: boolean) {
    await open(page, '');
    const headlines: string[] = [];
    for (let click = 0; click < 3; click++) {
      if (isTranslated) await translate(page);
      await page.locator('main button:enabled:visible').first().click();
      headlines.push((await page.locator('h1').textContent())!.toLowerCase());
    }
    return headlines;
  }
  expect(await headlinesAfterClicks(true)).toEqual(await headlinesAfterClicks(false));
  expect(errors).toEqual([]);
});

test('a translated exercise page shows its verdict', async ({ page }) => {
  const errors = recordConsoleErrors(page);
  await openExercise(page, 'payments/holds');
  await translate(page);
  await page.getByRole('button', { name: /^check/i }).click();
  await expect(page.locator('[data-column-start] footer')).toHaveText(/\d+ tests/);
  expect(errors).toEqual([]);
});

test('a translation from before hydration is kept', async ({ page }) => {
  const errors = recordConsoleErrors(page);
  const release = await openWithoutScripts(page, lessonPath(readExamples()[0]!.lesson));
  // Some translators wrap each text in an element, and others change it in place.
  await page.evaluate(() => {
    const texts = document.createTreeWalker(document.querySelector('#__docusaurus')!, NodeFilter.SHOW_TEXT);
    const all: Text[] = [];
    while (texts.nextNode()) all.push(texts.currentNode as Text);
    for (const [index, text] of all.entries()) {
      if (!text.data.trim() || text.parentElement!.closest('[translate="no"]')) continue;
      const translated = text.data.replace(/\w+/g, 'palabra');
      if (index % 2 === 0) text.data = translated;
      else text.replaceWith(Object.assign(document.createElement('font'), { textContent: translated }));
    }
  });
  release();
  await hydrate(page);
  await expect(page.locator('.markdown > p').filter({ hasNotText: 'palabra' })).toHaveCount(0);
  // React can still update the page.
  await loadEditor(liveExample(page));
  await button(liveExample(page), 'Run').click();
  await expect(liveExample(page)).toContainText('Finished in', rendered);
  expect(errors).toEqual([]);
});
