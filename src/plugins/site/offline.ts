import { createHash } from 'node:crypto';
import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import type { HtmlTags, LoadContext, Plugin } from '@docusaurus/types';
import { build } from 'esbuild';
import { filesUnder } from '../../catalogue/catalogue.ts';
import type { CacheManifest } from '../../offline/cache-manifest.ts';
import { movedPageRedirects } from '../../features/course/renamed-lessons.ts';
import { searchIndexFileName } from '../../features/search/search.ts';
import { prependMiddleware, isDevServer } from '../bundler/lazy-assets.ts';
import { writeSearchIndex } from '../search/search-index.ts';
import { generatedStaticFolder } from '../bundler/static-folder.ts';
import { modificationStamp } from '../../lib/node/modification-stamp.ts';

const source = (file: string) => fileURLToPath(new URL(`../../offline/${file}`, import.meta.url));

/** Files for hosts, crawlers and other sites, which readers of this site do not need. */
const uncachedFiles = /^(sw\.js|sitemap\.xml|robots\.txt|img\/(card|screenshot)\.png)$/;
/** Files up to this size are precached, including the search index. Larger ones are cached on first use. */
const maxPrecachedBytes = 2.5 * 1024 * 1024;

/**
 * Lists the files of a built site for the service worker, by the URLs that pages request: `folder/` rather
 * than `folder/index.html`.
 */
export function readCacheManifest(folder: string): CacheManifest {
  // The redirect plugin may still be writing these. Offline, the 404 page redirects instead.
  const redirected = new Set(movedPageRedirects().map(({ from }) => `${from.slice(1)}index.html`));
  const files = filesUnder(folder, '').filter(
    (file) => !uncachedFiles.test(file) && !redirected.has(file) && statSync(`${folder}/${file}`).isFile(),
  );
  const isTooLarge = (file: string) => statSync(`${folder}/${file}`).size > maxPrecachedBytes;
  const revision = (file: string) =>
    createHash('sha256')
      .update(readFileSync(`${folder}/${file}`))
      .digest('hex')
      .slice(0, 16);
  return {
    precached: files
      .filter((file) => !isTooLarge(file))
      .map((file) => ({
        url: file === 'index.html' ? './' : file.replace(/\/index\.html$/, '/'),
        // The name of an asset changes with its content.
        revision: file.startsWith('assets/') ? null : revision(file),
      })),
    cachedOnUse: files.filter(isTooLarge),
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
      CACHE_MANIFEST: JSON.stringify(readCacheManifest(folder)),
      'process.env.NODE_ENV': '"production"',
    },
    write: false,
  });
  writeFileSync(`${folder}/sw.js`, outputFiles[0]!.text);
}

/** The web app manifest, which lets a browser install the site. */
const webAppManifest = ({ title, tagline }: LoadContext['siteConfig']) => ({
  name: title,
  short_name: title,
  description: tagline,
  lang: 'en',
  start_url: './',
  scope: './',
  display: 'standalone',
  background_color: '#faf8f3',
  theme_color: '#faf8f3',
  icons: [
    { src: 'img/icon-192.png', sizes: '192x192', type: 'image/png' },
    { src: 'img/icon-512.png', sizes: '512x512', type: 'image/png' },
    { src: 'img/icon-maskable.png', sizes: '512x512', type: 'image/png', purpose: 'maskable' },
  ],
});

/** See src/features/bootstrap/reload-notice.ts. */
const reloadNotice = `<aside data-reload aria-labelledby="reload" hidden><p id="reload" role="status"></p><button type="button">Reload</button><button type="button">Later</button></aside>`;

/**
 * One plugin handles both search and offline support, because Docusaurus runs all `postBuild` hooks
 * concurrently and the worker's manifest must include the search index. The dev server writes the index on
 * the first request after a change.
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
  const searched = ['docs', 'test/exercises'];
  let indexed: string | undefined;
  return {
    name: 'lockstep-offline',
    loadContent: () =>
      writeFileSync(
        `${generatedStaticFolder}/manifest.webmanifest`,
        JSON.stringify(webAppManifest(context.siteConfig)),
      ),
    configureWebpack: () =>
      isDevServer
        ? ({
            devServer: prependMiddleware((request, _response, next) => {
              if (
                request.url?.startsWith(context.baseUrl + searchIndexFileName) &&
                indexed !== modificationStamp(searched)
              ) {
                writeSearchIndex(generatedStaticFolder, context.siteConfig.markdown.format);
                indexed = modificationStamp(searched);
              }
              next();
            }),
          } as object)
        : {},
    getClientModules: () => [source('register.ts')],
    injectHtmlTags: () => ({ headTags, postBodyTags: reloadNotice }),
    async postBuild(site) {
      writeSearchIndex(site.outDir, site.siteConfig.markdown.format);
      await writeServiceWorker(site.outDir);
    },
  };
}
