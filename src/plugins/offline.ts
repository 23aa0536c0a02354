import { createHash } from 'node:crypto';
import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import type { HtmlTags, LoadContext, Plugin } from '@docusaurus/types';
import { build } from 'esbuild';
import { filesUnder } from '../grading/cli/catalogue.ts';
import type { Edition } from '../offline/cache-version.ts';
import { redirects } from '../features/course/renamed.ts';
import { searchIndex } from '../features/course/search.ts';
import { isDevServer, generateOnRequest } from './lazy-assets.ts';
import { writeSearchIndex } from './search.ts';
import { staticFolder } from './static-folder.ts';

const source = (file: string) => fileURLToPath(new URL(`../offline/${file}`, import.meta.url));

/** Files for hosts, crawlers and other sites, which readers of this site do not need. */
const notForReaders = /^(sw\.js|sitemap\.xml|robots\.txt|img\/(card|screenshot)\.png)$/;
/** Every reader gets smaller files in advance, the search index among them. Larger ones are kept when they are first used. */
const largestAhead = 2.5 * 1024 * 1024;

/**
 * Lists the files of a built site for the service worker. Addresses are those that pages request: a folder, not its
 * index.
 */
export function readEdition(folder: string): Edition {
  // The redirect plugin may still be writing these. Offline, the page for unknown addresses redirects instead.
  const redirected = new Set(redirects().map(({ from }) => `${from.slice(1)}index.html`));
  const files = filesUnder(folder, '').filter(
    (file) => !notForReaders.test(file) && !redirected.has(file) && statSync(`${folder}/${file}`).isFile(),
  );
  const isLate = (file: string) => statSync(`${folder}/${file}`).size > largestAhead;
  const revision = (file: string) =>
    createHash('sha256')
      .update(readFileSync(`${folder}/${file}`))
      .digest('hex')
      .slice(0, 16);
  return {
    ahead: files
      .filter((file) => !isLate(file))
      .map((file) => ({
        url: file === 'index.html' ? './' : file.replace(/\/index\.html$/, '/'),
        // The name of an asset changes with its content.
        revision: file.startsWith('assets/') ? null : revision(file),
      })),
    late: files.filter(isLate),
  };
}

/** Writes the service worker of a built site. It replaces static/sw.js, which only removes an old worker. */
export async function writeServiceWorker(folder: string): Promise<void> {
  const { outputFiles } = await build({
    entryPoints: [source('worker.entry.ts')],
    bundle: true,
    minify: true,
    format: 'iife',
    target: 'es2022',
    legalComments: 'none',
    define: {
      EDITION: JSON.stringify(readEdition(folder)),
      'process.env.NODE_ENV': '"production"',
    },
    write: false,
  });
  writeFileSync(`${folder}/sw.js`, outputFiles[0]!.text);
}

/** See src/features/bootstrap/reload-notice.ts. */
const reloadNotice = `<aside data-reload aria-labelledby="reload" hidden><p id="reload" role="status"></p><button type="button">Reload</button><button type="button">Later</button></aside>`;

/**
 * One plugin for both search and offline reading: Docusaurus runs the last steps of all plugins at the same time, but
 * the worker's list must include the search index. A dev server writes the index when a page first asks for it.
 */
export default function offlinePlugin(context: LoadContext): Plugin {
  const link = (rel: string, href: string) => ({
    tagName: 'link',
    attributes: { rel, href: context.baseUrl + href },
  });
  const themeColor = (scheme: string, content: string) => ({
    tagName: 'meta',
    attributes: { name: 'theme-color', media: `(prefers-color-scheme: ${scheme})`, content },
  });
  const headTags: HtmlTags = [
    link('manifest', 'manifest.webmanifest'),
    link('apple-touch-icon', 'img/icon-192.png'),
    themeColor('light', '#faf8f3'),
    themeColor('dark', '#15171b'),
  ];
  return {
    name: 'lockstep-offline',
    configureWebpack: () =>
      isDevServer
        ? generateOnRequest(context.baseUrl + searchIndex, async () => writeSearchIndex(staticFolder))
        : {},
    getClientModules: () => [source('register.ts')],
    injectHtmlTags: () => ({ headTags, postBodyTags: reloadNotice }),
    async postBuild(site) {
      writeSearchIndex(site.outDir);
      await writeServiceWorker(site.outDir);
    },
  };
}
