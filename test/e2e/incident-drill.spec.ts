import type { Page } from '@playwright/test';
import decodeQR from 'qr/decode.js';
import { maxDrillDecisions } from '../../src/features/incident-night/url-state.ts';
import { setHash } from './support/actions.ts';
import { expect, test } from './support/fixtures.ts';
import { button } from './support/locators.ts';

/** A short name for the drill's state, which participants compare aloud. */
const syncCode = (page: Page) => page.getByText(/Sync code, which/).getByRole('strong');
const expectDecisions = (page: Page, count: number) =>
  expect(page.getByRole('list', { name: 'Your decisions' }).getByRole('listitem')).toHaveCount(count);

async function decide(page: Page, action: string, server?: string) {
  await page.getByRole('button', { name: action }).click();
  if (server) await button(page, server).click();
}

/** Decodes the URL from the pixels of the QR code. */
async function scanQrCode(page: Page): Promise<string> {
  const base64 = await page.getByRole('img', { name: /QR code/ }).evaluate(async (box) => {
    const image = new Image(400, 400);
    image.src = `data:image/svg+xml,${encodeURIComponent(box.innerHTML)}`;
    await image.decode();
    const context = new OffscreenCanvas(400, 400).getContext('2d')!;
    context.fillStyle = 'white';
    context.fillRect(0, 0, 400, 400);
    context.drawImage(image, 0, 0, 400, 400);
    // Playwright transfers a string much faster than 640,000 numbers.
    return btoa(
      Array.from(context.getImageData(0, 0, 400, 400).data, (byte) => String.fromCharCode(byte)).join(''),
    );
  });
  return decodeQR({ width: 400, height: 400, data: Uint8ClampedArray.from(Buffer.from(base64, 'base64')) });
}

test('three offline browsers stay in sync through a drill', async ({ page: host, newSession, baseURL }) => {
  await host.goto('incident-night/');
  await host.getByRole('link', { name: /Every light is green/ }).click();
  const invitation = await scanQrCode(host);
  expect(invitation).toContain(`${baseURL}incident-night/#`);
  const expectInSync = async (page: Page) =>
    expect(syncCode(page)).toHaveText(await syncCode(host).innerText());

  const join = async (link: string, role: string) => {
    const page = await newSession();
    await page.goto(link);
    await page.getByRole('link', { name: new RegExp(`^${role}`) }).click();
    await expect(page.getByRole('heading', { name: role })).toBeVisible();
    await expectInSync(page);
    await page.context().setOffline(true);
    return page;
  };
  const disks = await join(invitation, 'Disks');
  await host.context().setOffline(true);
  for (const page of [host, disks]) {
    await decide(page, 'Restart a server', 'n3');
    await expectDecisions(page, 1);
  }
  await expectInSync(disks);

  // A participant joins late, and clicks the wrong server.
  await host.getByText('Invite someone who’s joining late').click();
  const servers = await join(await scanQrCode(host), 'Servers');
  const everyone = [host, disks, servers];
  for (const page of everyone) await decide(page, 'Transfer leadership', page === servers ? 'n5' : 'n4');
  for (const page of everyone) await expectDecisions(page, 2);
  await expectInSync(disks);
  await expect(syncCode(servers)).not.toHaveText(await syncCode(host).innerText());
  await servers.getByRole('button', { name: /Undo/ }).click();
  await expectDecisions(servers, 1);
  await decide(servers, 'Transfer leadership', 'n4');

  for (let count = 2; count < maxDrillDecisions; count++) {
    for (const page of everyone) await expectDecisions(page, count);
    for (const page of [disks, servers]) await expectInSync(page);
    for (const page of everyone) await decide(page, 'Wait and watch');
  }
  await expect(host.getByRole('heading', { name: /\d+ payments failed/ })).toBeVisible();
  await expect(disks.getByText('The drill is over')).toBeVisible();
  // The debrief reruns the incident for every possible first decision.
  await expect(host.getByText('Simulated 27 of 27 decisions')).toBeVisible();
  await expect(host.getByText('Without any intervention, 365 would have failed.')).toBeVisible();
});

test('the single-file drill works offline, and reports a truncated link', async ({ page, context }) => {
  await page.goto('one-file/incident-night.html');
  await context.setOffline(true);
  await page.getByRole('link', { name: /No customer complaints/ }).click();
  await decide(page, 'Postpone scheduled maintenance');
  await expectDecisions(page, 1);
  await expect(page.getByRole('heading', { name: /every payment succeeded/ })).toBeVisible();
  await expect(page.locator('h1')).toBeFocused();
  await setHash(page, '#no-customer-complains/put-o');
  await expect(page.getByRole('alert')).toContainText('cut short');
});
