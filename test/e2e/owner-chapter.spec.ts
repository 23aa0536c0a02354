/** Standard Docusaurus content. `.ci/adapted` adds the folder `owner-chapter` to the course, and runs these tests. */
import { existsSync } from 'node:fs';
import type { SearchEntry } from '../../src/features/search/search.ts';
import { readText } from '../../src/lib/node/read-text.ts';
import { open } from './support/actions.ts';
import { expect, rendered, test } from './support/fixtures.ts';
import { buildFolder } from './support/paths.ts';

test.skip(!existsSync('docs/20-our-systems/features.md'), 'Only .ci/adapted adds this chapter.');

const diagram = '.docusaurus-mermaid-container > svg';

test('diagrams render without an interaction, in both themes', async ({ page }) => {
  await page.goto('our-systems/features/');
  await expect(page.locator(diagram)).toContainText(['Settled', 'enough funds']);
  const box = page.locator(`${diagram} rect.actor`).first();
  const lightFill = await box.evaluate((element) => getComputedStyle(element).fill);
  await page.emulateMedia({ colorScheme: 'dark' });
  await expect(box).not.toHaveCSS('fill', lightFill);
});

test('code blocks have their language, options and copy button', async ({ page }) => {
  await page.goto('our-systems/features/');
  await expect(page.getByRole('button', { name: 'Copy code' })).toHaveCount(5);
  await expect(page.locator('.theme-code-block').first()).toContainText('Ledger.java');
  await expect(page.locator('.theme-code-block-highlighted-line')).toContainText([
    'too little',
    'balance + cents',
  ]);
  for (const token of ['java .keyword', 'python .keyword', 'bash .comment', 'sql .keyword', 'diff .inserted'])
    await expect(page.locator(`.language-${token}`).first()).toBeVisible();
  await expect(page.locator('main')).not.toContainText(/highlight-next-line|:::|\{#|no front matter/);
});

test('a page can have a slug, the theme’s components and an example without recorded output', async ({
  page,
}) => {
  await open(page, 'card-fees/');
  await page.locator('.tabs__item:last-child').click();
  await expect(page.locator(diagram)).toHaveCount(2);
  for (const summary of ['Refunds', 'Disputes']) await page.getByText(summary).click();
  for (const text of [
    'Charged monthly',
    'are free',
    'cost extra',
    'The fee is 42',
    'treasury team',
    'As of January',
  ])
    await expect(page.locator('main')).toContainText(text, rendered);
  await expect(page.locator(diagram)).toContainText(['Ledger', 'ACCOUNT']);
  await expect(page.locator('.language-cs .keyword').first()).toHaveText('public');
  await expect(page.locator('meta[name="team"]')).toBeAttached();
});

test('the chapter has its number, and lists nested pages in order, without drafts', async ({ page }) => {
  await page.goto('our-systems/');
  await expect(page.locator('.menu')).toContainText('6. Our systems');
  await expect(page.locator('main ol h2 a')).toHaveText([
    'Card fees',
    'Runbooks',
    'Restarting the ledger',
    'Settling a payment',
    'Reading /transfers/{id}',
  ]);
});

test('every search result leads to a page and a section that exist', () => {
  const paths = (JSON.parse(readText(`${buildFolder}/search-index.json`)) as SearchEntry[]).map(
    ({ path }) => path,
  );
  expect(paths).toEqual(
    expect.arrayContaining([
      '/our-systems/features/#the-code',
      '/card-fees/#limits',
      '/card-fees/#who-to-ask',
    ]),
  );
  const missing = paths.filter((path) => {
    const [page, id = '__docusaurus'] = path.split('#');
    return !new RegExp(`id="?${id}[" >]`).test(readText(`${buildFolder}${page}index.html`));
  });
  expect(missing).toEqual([]);
});

test('a chapter without exercises is optional on the core path, and so are its pages', async ({ page }) => {
  await open(page, 'core-module/');
  await open(page, 'on-call/paging/');
  await expect(page.getByRole('navigation', { name: 'Your path' })).toContainText('This page is optional');
  const optional = page.locator('.menu__link[data-optional]');
  for (const name of ['On call', 'Paging', 'Escalation'])
    await expect(optional.filter({ hasText: name })).toBeVisible();
  await expect(optional.filter({ hasText: /Our systems|Glossary|Core module/i })).toHaveCount(0);
});
