/**
 * `npm run maintain -- generate icons`: renders static/img/mark.svg in Chromium as the icons for the web app manifest.
 */
import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { repoRoot } from '../src/lib/node/repo-root.ts';
import { launchChromium } from '../test/e2e/support/chromium.ts';
import { parseOptions } from './command-line.ts';

parseOptions({ usage: [['npm run maintain -- generate icons', 'renders the app’s icons']], options: {} });

const icons = [
  { file: 'icon-192.png', size: 192, corner: 0.2, logoScale: 0.72 },
  { file: 'icon-512.png', size: 512, corner: 0.2, logoScale: 0.72 },
  // Launchers crop a maskable icon to their own shape, so the logo needs a wider margin.
  { file: 'icon-maskable.png', size: 512, corner: 0, logoScale: 0.54 },
];

const mark = readFileSync(`${repoRoot}/static/img/mark.svg`).toString('base64');
// Rendering needs a browser, and its bytes differ between versions, so an unchanged logo isn't rendered again.
const hashFile = `${repoRoot}/scripts/icons.sha256`;
const hash = createHash('sha256').update(mark).digest('hex');
if (readFileSync(hashFile, 'utf8').trim() === hash) process.exit(0);
const browser = await launchChromium();
for (const { file, size, corner, logoScale } of icons) {
  const page = await browser.newPage({ viewport: { width: size, height: size }, colorScheme: 'light' });
  await page.setContent(
    `<body style="margin:0;background:none"><div style="display:grid;place-items:center;width:${size}px;height:${size}px;border-radius:${size * corner}px;background:#faf8f3"><img width="${size * logoScale}" src="data:image/svg+xml;base64,${mark}"></div>`,
  );
  await page.screenshot({ path: `${repoRoot}/static/img/${file}`, omitBackground: true });
  await page.close();
}
await browser.close();
writeFileSync(hashFile, `${hash}\n`);
