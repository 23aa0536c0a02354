import { build } from 'esbuild';
import type { Page } from 'playwright-core';
import { describe, expect, it } from 'vitest';
import { root } from '../../src/lib/node/repo-root.ts';
import { often, ownBrowser } from './browser.ts';
import { editorOf, openPage, taken, workbench } from './learner.ts';
import { exercisePath } from './paths.ts';

const browser = await ownBrowser();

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

describe('a component whose text is translated after it has rendered', async () => {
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
      resolveDir: root,
      loader: 'tsx',
    },
    bundle: true,
    write: false,
    jsx: 'automatic',
    define: { 'process.env.NODE_ENV': '"production"' },
  });

  it.each(methods)('shows current text after every update: %s', often, async (method) => {
    const [translated, untouched] = [await browser.newPage(), await browser.newPage()];
    const textsAfter = async (page: Page, n: number) => {
      await page.evaluate(`render(${n})`);
      return page.locator('p').allTextContents();
    };
    for (const page of [translated, untouched]) {
      await page.setContent('<main></main>');
      await page.addScriptTag({ content: outputFiles[0]!.text });
    }
    for (let n = 1; n <= 6; n++) {
      await translate(translated, method);
      const [actual, expected] = [await textsAfter(translated, n), await textsAfter(untouched, n)];
      expect(actual.slice(0, -1).join('|').toLowerCase()).toBe(expected.slice(0, -1).join('|'));
      expect(actual.at(-1), 'keeps its translation').toContain('NEVER');
    }
  });
});

describe('a page that is translated after hydration', () => {
  function errorsOf(page: Page): string[] {
    const errors: string[] = [];
    page.on('pageerror', ({ message }) => errors.push(message));
    page.on(
      'console',
      (message) => /removeChild|insertBefore/.test(message.text()) && errors.push(message.text()),
    );
    return errors;
  }

  it('the home page responds to its buttons as if it were not translated', often, async () => {
    async function play(isTranslated: boolean) {
      const page = await openPage(browser, '');
      const errors = errorsOf(page);
      await taken(page);
      const headlines: string[] = [];
      for (let click = 0; click < 3; click++) {
        if (isTranslated) await translate(page);
        await page.locator('main button:enabled:visible').first().click();
        headlines.push((await page.locator('h1').textContent())!.toLowerCase());
      }
      return { errors, headlines };
    }
    expect(await play(true)).toEqual({ ...(await play(false)), errors: [] });
  });

  it('an exercise shows its verdict', async () => {
    const page = await openPage(browser, exercisePath('payments/holds'));
    const errors = errorsOf(page);
    await editorOf(workbench(page));
    await translate(page);
    await page.getByRole('button', { name: /^check/i }).click();
    await expect.poll(() => page.locator('[data-column-start] footer').textContent()).toMatch(/\d+ tests/);
    expect(errors).toEqual([]);
  });
});
