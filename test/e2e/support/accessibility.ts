import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { expect, type Page } from '@playwright/test';
import type Axe from 'axe-core';

// axe-core is injected directly, because @axe-core/playwright requires Node 22 and the course supports Node 20.
const axeSource = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');

export const desktopWidth = 1440;
export const phoneWidth = 390;
export const widths = [desktopWidth, phoneWidth] as const;

/** The axe rules whose result depends on the theme or the width. */
const visualRules = ['color-contrast', 'scrollable-region-focusable'];

/**
 * Expects no horizontal overflow, and no serious axe violation inside `selector`. A wide page is checked in the light
 * theme with all rules, and a narrow one in the dark theme with the rules that can differ there.
 */
export async function expectAccessibleLayout(page: Page, selector: string, label: string): Promise<void> {
  const { width } = page.viewportSize()!;
  const isWide = width > phoneWidth;
  await setTheme(page, isWide ? 'light' : 'dark');
  const violations = await axeViolations(page, selector, isWide ? undefined : visualRules);
  expect(violations, `axe violations in ${label} at ${width} px`).toEqual([]);
  expect(await horizontalOverflow(page), `overflow of ${label} at ${width} px`).toBe(0);
}

/** Switches the theme, which is only CSS, and waits for the color transitions. */
export async function setTheme(page: Page, theme: 'light' | 'dark'): Promise<void> {
  await page.emulateMedia({ colorScheme: theme });
  await page.evaluate(async (theme) => {
    document.documentElement.dataset['theme'] = theme;
    const transitions = document.getAnimations().filter((animation) => animation instanceof CSSTransition);
    await Promise.allSettled(transitions.map(({ finished }) => finished));
  }, theme);
}

/** By how many pixels the page is wider than the window. */
export const horizontalOverflow = (page: Page): Promise<number> =>
  page.evaluate(() =>
    Math.max(0, document.documentElement.scrollWidth - document.documentElement.clientWidth),
  );

/**
 * Returns one line for each serious or critical axe violation inside `selector`.
 *
 * @param rules the IDs of the rules to run; all by default
 */
export async function axeViolations(
  page: Page,
  selector = 'html',
  rules?: readonly string[],
): Promise<string[]> {
  if (!(await page.evaluate(() => 'axe' in window))) await page.evaluate(axeSource);
  const pruned = await page.evaluateHandle(pruneDom);
  // Frames are skipped, because the sandbox displays nothing.
  const options: Axe.RunOptions = {
    resultTypes: ['violations'],
    iframes: false,
    ...(rules && { runOnly: [...rules] }),
  };
  const violations = await page.evaluate(
    async ([selector, options]) =>
      (await (window as unknown as { axe: typeof Axe }).axe.run(selector, options)).violations,
    [selector, options] as const,
  );
  await pruned.evaluate(({ restore }) => restore());
  return violations
    .filter(({ impact }) => impact === 'serious' || impact === 'critical')
    .map(
      ({ id, help, nodes }) => `${id}: ${help}: ${nodes.map(({ html }) => html.slice(0, 120)).join(' | ')}`,
    );
}

/**
 * Runs in the page. Two thirds of a lesson's elements are code tokens and SVG shapes, which make axe slow. Until
 * `restore` is called, this keeps one token of each style, and empties the images, whose content axe ignores.
 */
function pruneDom() {
  const seen = new Set<string>();
  const sampleLines = (code: Element) => {
    const lines = new Map<string, Element>();
    for (const token of code.querySelectorAll('.line > span')) {
      const line = token.parentElement!;
      const style = [token, line, code.parentElement!].map(({ className }) => className).join();
      if (seen.has(style)) continue;
      seen.add(style);
      const sample = token.cloneNode() as Element;
      sample.textContent = 'word ';
      if (!lines.has(line.className)) lines.set(line.className, line.cloneNode() as Element);
      lines.get(line.className)!.append(sample);
    }
    return lines.values();
  };
  const originals = new Map<Element, Node[]>();
  const prune = (element: Element, ...kept: (Node | string)[]) => {
    originals.set(element, [...element.childNodes]);
    element.replaceChildren(...kept);
  };
  // The samples come first, because axe skips what is scrolled out of view. The text preserves the block's width.
  // Editable code stays as it is, because an editor that loads meanwhile would take the samples for typed text.
  for (const code of document.querySelectorAll('pre code:has(.line):not([contenteditable])'))
    prune(code, ...sampleLines(code), code.textContent);
  for (const image of document.querySelectorAll('svg[role="img"], [role="img"] svg')) prune(image);
  return { restore: () => originals.forEach((children, element) => element.replaceChildren(...children)) };
}

/** Returns one line for each problem on a phone: overflow, a small touch target, or a field that triggers zooming. */
export const touchProblems = (page: Page): Promise<string[]> =>
  page.evaluate(() => {
    const problems: string[] = [];
    const overflow = document.documentElement.scrollWidth - document.documentElement.clientWidth;
    if (overflow > 0) problems.push(`The page overflows by ${overflow} px`);
    const isVisible = (element: Element) => element.checkVisibility({ visibilityProperty: true });
    const nameOf = (element: Element) =>
      `${element.tagName} “${(element.getAttribute('aria-label') ?? element.textContent).trim().slice(0, 40)}”`;

    for (const element of document.querySelectorAll(
      'button, select, summary, input, [role="option"], .menu__link, .pagination-nav__link',
    )) {
      const target = element.matches('[type="radio"], [type="checkbox"]')
        ? element.closest('label')!
        : element;
      const { width, height, right } = target.getBoundingClientRect();
      if (!isVisible(target) || right <= 0 || target.closest('.cm-editor')) continue;
      // WCAG 2.5.8: a target inside text can be as small as the line height.
      const minimum = target.closest('p, [role="log"], [popovertarget]') ? 24 : 44;
      if (height < minimum || width < minimum) problems.push(`${nameOf(target)} is ${width} × ${height} px`);
    }

    for (const field of document.querySelectorAll('input, select, textarea, [contenteditable="true"]')) {
      if (!isVisible(field) || field.matches('[type="radio"], [type="checkbox"], [type="range"]')) continue;
      const size = parseFloat(getComputedStyle(field).fontSize);
      if (size < 16) problems.push(`${nameOf(field)} has a ${size} px font, so a phone zooms in on it`);
    }
    return problems;
  });
