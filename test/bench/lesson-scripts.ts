import { execFileSync } from 'node:child_process';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import type { Browser } from '@playwright/test';
import { lessons } from '../e2e/support/lessons.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { readText } from '../../src/lib/node/read-text.ts';
import { basePath, lessonPath } from '../e2e/support/paths.ts';
import { serveCounted } from './serve.ts';

/** Folders of two built sites, each for `basePath`. */
export interface Sites {
  readonly ours: string;
  /** The smallest site with two pages that Docusaurus can build. */
  readonly bare: string;
}

/** Builds `Sites.bare`. */
export function buildBareSite(): string {
  const site = `${repoRoot}/.lockstep/bare`;
  rmSync(site, { recursive: true, force: true });
  mkdirSync(`${site}/docs`, { recursive: true });
  writeFileSync(`${site}/package.json`, '{}');
  writeFileSync(
    `${site}/docs/intro.md`,
    '---\nslug: /\n---\n\n# Intro\n\nHello.\n\n```ts\nconst a = 1;\n```\n',
  );
  writeFileSync(`${site}/docs/second.md`, '# Second\n\nHello again.\n');
  writeFileSync(
    `${site}/docusaurus.config.js`,
    `module.exports = { title: 'Bare', url: 'https://bare.example', baseUrl: '${basePath}', future: { v4: true, faster: true },
      presets: [['classic', { blog: false, docs: { routeBasePath: '/' } }]] };`,
  );
  const docusaurus = `${repoRoot}/node_modules/@docusaurus/core/bin/docusaurus.mjs`;
  execFileSync(process.execPath, [docusaurus, 'build', '--out-dir', `${site}/build`], {
    cwd: site,
    stdio: 'ignore',
  });
  return `${site}/build`;
}

/** The path of the first lesson with this markup. Unlike a slug, an exercise's ID or a component survives a rewrite. */
export function lessonWith(markup: string): string {
  const file = lessons.find((file) => readText(`${repoRoot}/${file}`).includes(markup));
  if (!file) throw new Error(`No lesson contains ${markup}. Choose another lesson for this benchmark.`);
  return basePath + lessonPath(file);
}

/**
 * The compressed size of the JavaScript that a page loads before the first interaction: for the largest lesson of
 * each chapter and of the course, and for a bare Docusaurus page.
 */
export async function lessonScripts(browser: Browser, { ours, bare }: Sites) {
  const scripts = async (folder: string, path: string) => (await loadedBy(browser, folder, path)).js ?? 0;
  const chapters: Record<string, number> = {};
  for (const file of lessons) {
    const chapter = file.split('/')[1]!;
    chapters[chapter] = Math.max(chapters[chapter] ?? 0, await scripts(ours, basePath + lessonPath(file)));
  }
  const lesson = Math.max(...Object.values(chapters));
  return { chapters, lesson, bare: await scripts(bare, `${basePath}second`) };
}

/**
 * The compressed size of what a page loads before the first interaction, by file extension. That leaves out what it
 * prefetches for linked pages, and what is cached for reading offline.
 */
export async function loadedBy(
  browser: Browser,
  folder: string,
  path: string,
): Promise<Readonly<Record<string, number>>> {
  const server = await serveCounted(folder, basePath);
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, serviceWorkers: 'block' });
  await page.goto(server.origin + path, { waitUntil: 'networkidle' });
  await page.close();
  server.close();
  const bytes: Record<string, number> = {};
  for (const { path, gzip, ahead } of server.takeRequests()) {
    const ending = /\.(\w+)$/.exec(path)?.[1] ?? 'html';
    if (!ahead) bytes[ending] = (bytes[ending] ?? 0) + gzip;
  }
  if (!bytes['js']) throw new Error(`${path} loaded no JavaScript. Check that the page exists in ${folder}.`);
  return bytes;
}
