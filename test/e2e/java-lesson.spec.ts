import { readFileSync } from 'node:fs';
import { unzipSync } from 'fflate';
import { expect, smoke, test } from './support/fixtures.ts';

test('the Java tab opens on the first click, which also starts the lesson’s scripts', async ({ page }) => {
  await page.goto('aeron-cluster/from-raft-to-aeron-cluster/');
  const listing = page.getByRole('tabpanel', { name: /^(TypeScript|Java)$/ });
  await expect(listing).toContainText('ClientSession | null', { useInnerText: true });
  await page.getByRole('tab', { name: 'Java', exact: true }).click();
  await expect(listing).toContainText('ClientSession session', { useInnerText: true });
  await page.keyboard.press('ArrowLeft');
  await expect(listing).not.toContainText('ClientSession session', { useInnerText: true });
});

test('the Java project can be downloaded', smoke, async ({ page }) => {
  await page.goto('aeron-cluster/your-first-java-service/');
  const download = page.waitForEvent('download');
  await page.getByRole('link', { name: 'Download the project' }).click();
  const files = unzipSync(readFileSync(await (await download).path()));
  expect(Object.keys(files)).toContain('aeron-starter/pom.xml');
});
