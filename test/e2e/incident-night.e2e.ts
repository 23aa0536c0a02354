import type { Page } from 'playwright-core';
import decodeQR from 'qr/decode.js';
import { expect, it } from 'vitest';
import { mostDecisions } from '../../src/features/incident-night/url-state.ts';
import { ownBrowser } from './browser.ts';
import { openPage, site } from './learner.ts';

const browser = await ownBrowser();

const patience = { timeout: 60_000 };

/** The name of the state, as people read it aloud. */
const nameOn = (page: Page) =>
  page
    .getByText(/Sync code, which/)
    .getByRole('strong')
    .innerText();
const hasDecided = async (page: Page, count: number) =>
  expect
    .poll(() => page.getByRole('list', { name: 'Your decisions' }).getByRole('listitem').count(), patience)
    .toBe(count);

/** The address in the QR code, read as a phone reads it. */
async function scan(page: Page): Promise<string> {
  const pixels = await page.getByRole('img', { name: /QR code/ }).evaluate(async (box) => {
    const image = new Image(400, 400);
    image.src = `data:image/svg+xml,${encodeURIComponent(box.innerHTML)}`;
    await image.decode();
    const context = new OffscreenCanvas(400, 400).getContext('2d')!;
    context.fillStyle = 'white';
    context.fillRect(0, 0, 400, 400);
    context.drawImage(image, 0, 0, 400, 400);
    return [...context.getImageData(0, 0, 400, 400).data];
  });
  return decodeQR({ width: 400, height: 400, data: Uint8ClampedArray.from(pixels) });
}

it('lets three browsers play a night with nothing between them', async () => {
  const screen = await openPage(browser, 'incident-night/');
  await screen.getByRole('link', { name: /Every light is green/ }).click();
  const invitation = await scan(screen);
  expect(invitation).toContain(`${site}incident-night/#`);

  const join = async (link: string, role: string) => {
    // A reader of its own: no storage, worker or channel leads from one to the other.
    const page = await (await browser.newContext()).newPage();
    await page.goto(link);
    await page.getByRole('link', { name: new RegExp(`^${role}`) }).click();
    await page.getByRole('heading', { name: role }).waitFor(patience);
    await expect.poll(() => nameOn(page), patience).toBe(await nameOn(screen));
    await page.context().setOffline(true);
    return page;
  };
  const disks = await join(invitation, 'Disks');
  await screen.context().setOffline(true);

  const decide = async (page: Page, deed: string, server?: string) => {
    await page.getByRole('button', { name: deed }).click();
    if (server) await page.getByRole('button', { name: server, exact: true }).click();
  };
  for (const page of [screen, disks]) {
    await decide(page, 'Restart a server', 'n3');
    await hasDecided(page, 1);
  }
  expect(await nameOn(disks)).toBe(await nameOn(screen));

  // Somebody comes late, and presses something else.
  await screen.getByText('Invite someone who’s joining late').click();
  const servers = await join(await scan(screen), 'Servers');
  for (const page of [screen, disks]) await decide(page, 'Transfer leadership', 'n4');
  await decide(servers, 'Transfer leadership', 'n5');
  for (const page of [screen, disks, servers]) await hasDecided(page, 2);
  expect(await nameOn(disks)).toBe(await nameOn(screen));
  expect(await nameOn(servers)).not.toBe(await nameOn(screen));
  await servers.getByRole('button', { name: /Undo/ }).click();
  await hasDecided(servers, 1);
  await decide(servers, 'Transfer leadership', 'n4');

  for (let count = 2; count < mostDecisions; count++) {
    for (const page of [screen, disks, servers]) await hasDecided(page, count);
    const names = await Promise.all([screen, disks, servers].map(nameOn));
    expect(new Set(names).size).toBe(1);
    for (const page of [screen, disks, servers]) await decide(page, 'Wait and watch');
  }
  await screen.getByRole('heading', { name: /\d+ payments failed/ }).waitFor(patience);
  await disks.getByText('The drill is over').waitFor(patience);
  // The cluster lives the night again for each other first decision.
  await screen.getByText('Simulated 27 of 27 decisions').waitFor(patience);
  await screen.getByText('Without any intervention, 365 would have failed.').waitFor();
});

it('works as one file, and says what is wrong with a link', async () => {
  const page = await openPage(browser, 'one-file/incident-night.html');
  await page.context().setOffline(true);
  await page.getByRole('link', { name: /No customer complaints/ }).click();
  await page.getByRole('button', { name: 'Postpone scheduled maintenance' }).click();
  await hasDecided(page, 1);
  await page.getByRole('heading', { name: /every payment succeeded/ }).waitFor();
  // Whoever plays by keyboard or ear goes on at the news.
  await expect.poll(() => page.evaluate(() => document.activeElement?.tagName)).toBe('H1');
  await page.evaluate(() => (location.hash = '#no-customer-complains/put-o'));
  await page.getByRole('alert').getByText('cut short').waitFor();
});
