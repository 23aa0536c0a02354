/** The figure that runs one shop in five event architectures. */
import type { Locator, Page } from '@playwright/test';
import { expectAccessibleLayout, widths } from './support/accessibility.ts';
import { boxOf, open } from './support/actions.ts';
import { expect, phone, rendered, smoke, test } from './support/fixtures.ts';
import { button, sequenceDiagram } from './support/locators.ts';
import { lessonPath } from './support/paths.ts';

const lesson = lessonPath('docs/05-events/09-choosing-an-event-architecture/index.mdx');

async function openShop(page: Page, url = lesson): Promise<Locator> {
  await open(page, url);
  const shop = page.locator('[data-architectures]');
  await shop.scrollIntoViewIfNeeded();
  await waitForRuns(shop);
  const collapsed = shop.locator('[data-fold]:not([open]) > summary');
  while ((await collapsed.count()) > 0) await collapsed.first().click();
  return shop;
}

/** Waits until all five architectures have run with the current settings. */
const waitForRuns = (shop: Locator) => shop.locator('[data-ready]').waitFor();
const tab = (shop: Locator, name: string) => shop.getByRole('tab', { name, exact: true });
const fault = (shop: Locator, name: string) => shop.getByRole('switch', { name });
const orderService = (shop: Locator) => shop.getByRole('region', { name: 'orders', exact: true });
const steps = (shop: Locator) => sequenceDiagram(shop).getByRole('list').getByRole('button');
const timeOf = async (shop: Locator) =>
  Number(/At (\d+) ms/.exec((await shop.locator('[aria-current="step"]').textContent())!)![1]);
const metricRow = (shop: Locator, metric: string) =>
  shop
    .getByRole('table')
    .filter({ hasText: 'Shipped or billed twice' })
    .getByRole('row')
    .filter({ hasText: metric });

async function toggleFault(shop: Locator, name: string): Promise<void> {
  await fault(shop, name).click();
  await waitForRuns(shop);
}

test('the comparison measures a fault, switches architectures and replays', smoke, async ({ page }) => {
  const shop = await openShop(page);

  await test.step('an outage delays only the architecture that queries the service', async () => {
    const waits = metricRow(shop, 'Longest wait for a parcel').getByRole('cell');
    await expect(fault(shop, 'user service is down')).toBeChecked();
    const [notification, carriedState] = await waits.allInnerTexts();
    await toggleFault(shop, 'user service is down');
    await expect
      .poll(async () => parseInt(await waits.first().innerText(), 10))
      .toBeLessThan(parseInt(notification!, 10) - 200);
    await expect(waits.nth(1)).toHaveText(carriedState!, rendered);
  });

  await test.step('another tab keeps the time', async () => {
    await steps(shop).first().click();
    const time = await timeOf(shop);
    await tab(shop, 'Command sourcing').click();
    await expect(orderService(shop)).toContainText('4 place-order: order 4', rendered);
    await expect(orderService(shop)).toContainText('rejected', rendered);
    expect(await timeOf(shop)).toBeLessThanOrEqual(time);
    await tab(shop, 'Notification').click();
    await expect.poll(() => timeOf(shop)).toBe(time);
  });

  await test.step('a replay under new rules marks the entries that differ', async () => {
    const replay = shop.getByRole('region', { name: 'Replay' });
    const differences = replay.getByRole('row').filter({ hasText: 'differs:' });
    await tab(shop, 'Event sourcing').click();
    await replay.getByRole('button', { name: 'Deploy release 2 and replay' }).click();
    await expect(replay.getByRole('status')).toHaveText(/^None of \d+ entries/);
    await expect(differences).toHaveCount(0);
    await tab(shop, 'Command sourcing').click();
    await expect(replay.getByRole('status')).toContainText('Order 2 was invoiced at 100.00');
    await expect(differences.first()).toContainText(
      /place-order 2 → placed, 100\.00[^]*place-order 2 → placed, 90\.00/,
      rendered,
    );
    await replay.getByRole('switch', { name: 'replay commands with their original rules' }).click();
    await expect(differences).toHaveCount(0);
  });
});

test('the comparison works by keyboard, validates the seed, and is accessible', async ({ page }) => {
  const shop = await openShop(page, `${lesson}#shop=microservices`);
  await expect(shop.getByRole('status').first()).toContainText('“microservices” is not an architecture');

  await toggleFault(shop, 'user service is down');
  await fault(shop, 'order service is down').press('Space');
  await waitForRuns(shop);
  await tab(shop, 'Notification').click();
  await page.keyboard.press('ArrowRight');
  await expect(tab(shop, 'Carried state')).toBeFocused();
  const time = await timeOf(shop);
  await button(shop, 'Earlier').press('Enter');
  await steps(shop).first().press('Enter');
  await expect.poll(() => timeOf(shop)).toBeLessThan(time);
  await expect(orderService(shop)).not.toContainText('down', rendered);
  await button(shop, 'Later').press('Enter');
  await steps(shop).filter({ hasText: 'Orders crashes' }).press('Enter');
  await expect(orderService(shop)).toContainText('down', rendered);

  const seed = shop.getByRole('spinbutton', { name: 'Seed' });
  const initialSeed = await seed.inputValue();
  await seed.clear();
  await expect(shop.getByRole('alert')).toHaveText(
    `The seed must be a whole number, 0 or more. Until you enter one, the run keeps seed ${initialSeed}.`,
  );
  await seed.pressSequentially('41');
  await expect(shop.getByRole('alert')).toHaveCount(0);
  await shop.getByRole('button', { name: 'Next seed' }).click();
  await expect(seed).toHaveValue('42');

  await tab(shop, 'Command sourcing').click();
  await shop.getByRole('button', { name: 'Deploy release 2 and replay' }).click();
  await waitForRuns(shop);
  for (const width of widths) {
    await page.setViewportSize({ width, height: 900 });
    await expectAccessibleLayout(page, '[data-architectures]', 'the comparison');
  }
});

test('the URL restores the settings on a phone, where the tabs and the table fit', async ({
  page,
  newSession,
}) => {
  const shop = await openShop(page);
  await toggleFault(shop, 'user service is down');
  await tab(shop, 'CQRS').click();
  await toggleFault(shop, 'messages get lost');
  await steps(shop).first().click();
  await expect(page).toHaveURL(/#shop=cqrs&faults=loss&at=\d+$/);
  const responseTimes = (await metricRow(shop, 'Longest response time').textContent())!;

  const restored = await openShop(await newSession(phone), page.url());
  await expect(tab(restored, 'CQRS')).toHaveAttribute('aria-selected', 'true');
  await expect(fault(restored, 'messages get lost')).toBeChecked();
  await expect(metricRow(restored, 'Longest response time')).toHaveText(responseTimes);

  const truncatedTabs = await restored
    .getByRole('tab')
    .evaluateAll((tabs) =>
      tabs.filter((tab) => tab.scrollWidth > tab.clientWidth).map((tab) => tab.textContent),
    );
  expect(truncatedTabs).toEqual([]);
  // The cells scroll sideways under a sticky row header.
  const row = restored.getByRole('row').filter({ hasText: 'Messages per paid order' });
  await row
    .getByRole('cell')
    .last()
    .evaluate((cell) => cell.scrollIntoView({ inline: 'end' }));
  const [header, cell] = [await boxOf(row.getByRole('rowheader')), await boxOf(row.getByRole('cell').last())];
  expect(header.x).toBeGreaterThanOrEqual(0);
  expect(cell.x).toBeGreaterThanOrEqual(header.x + header.width);
  expect(cell.x + cell.width).toBeLessThanOrEqual(phone.viewport.width);
});
