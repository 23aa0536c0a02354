import {
  test as base,
  expect,
  type BrowserContext,
  type BrowserContextOptions,
  type Page,
} from '@playwright/test';
import { isInDisabledChapter } from '../../../src/catalogue/course-settings.ts';
import { basePath } from './paths.ts';

export { expect };

/** Marks a test that `.ci/run` runs. */
export const smoke = { tag: '@smoke' };

/** Makes a text assertion use the rendered text. By default, it includes hidden elements. */
export const rendered = { useInnerText: true };

export const phone = {
  viewport: { width: 390, height: 844 },
  deviceScaleFactor: 2,
  isMobile: true,
  hasTouch: true,
} as const;

/** The site that has the type checker (see server.ts). */
export const withTypeChecker = { baseURL: process.env['LOCKSTEP_SITE_WITH_TYPES'] };

interface SiteFixtures {
  /** Uncaught exceptions in the test's pages. The test fails if there are any at its end. */
  pageErrors: string[];
  /** Opens a page in a new browser context, which shares no storage with `page`. */
  newSession: (options?: BrowserContextOptions) => Promise<Page>;
}

export const test = base.extend<SiteFixtures>({
  // oxlint-disable-next-line no-empty-pattern -- Playwright requires a destructuring pattern here.
  pageErrors: async ({}, use) => {
    const errors: string[] = [];
    await use(errors);
    expect(errors, 'uncaught exceptions').toEqual([]);
  },
  context: async ({ context, pageErrors }, use) => {
    recordErrors(context, pageErrors);
    await use(context);
  },
  page: ({ page }, use) => use(skippingDisabledPages(page)),
  newSession: async ({ browser, pageErrors }, use) => {
    const contexts: BrowserContext[] = [];
    await use(async (options) => {
      const context = await browser.newContext(options);
      contexts.push(context);
      recordErrors(context, pageErrors);
      return skippingDisabledPages(await context.newPage());
    });
    await Promise.all(contexts.map((context) => context.close()));
  },
});

/** Makes a test skip itself when it opens a lesson or an exercise that docs/course.json leaves out of the site. */
function skippingDisabledPages(page: Page): Page {
  const goto = page.goto.bind(page);
  page.goto = (url, options) => {
    const path = new URL(url, `https://site${basePath}`).pathname.slice(basePath.length);
    base.skip(isInDisabledChapter(path.replace(/^exercises\//, '')), `${path} is in a disabled chapter`);
    return goto(url, options);
  };
  return page;
}

export function recordErrors(context: BrowserContext, errors: string[]): void {
  context.on('weberror', (event) => {
    const { message } = event.error();
    // Playwright runs init scripts in the sandboxed frame too, where storage and service workers are forbidden.
    if (!/sandboxed and lacks/.test(message)) errors.push(message);
  });
}
