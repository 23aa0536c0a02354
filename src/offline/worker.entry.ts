import { clientsClaim, setCacheNameDetails, type WorkboxPlugin } from 'workbox-core';
import { addPlugins, matchPrecache, precacheAndRoute } from 'workbox-precaching';
import { registerRoute } from 'workbox-routing';
import { CacheFirst } from 'workbox-strategies';
import { cacheNamePrefix, skipWaitingMessage, type CacheManifest } from './cache-manifest.ts';
import { canonicalPath } from '../lib/text/canonical-path.ts';
import { asksToSignIn, signInParameter } from './sign-in.ts';

/**
 * The service worker. It caches one complete build of the site and serves requests from it. A new build
 * activates only at the reader's request, so that a page never loads scripts from another build.
 */
declare const CACHE_MANIFEST: CacheManifest;
declare const self: {
  readonly registration: { readonly scope: string };
  skipWaiting(): Promise<void>;
};

const { scope } = self.registration;
const runtimeCache = {
  name: `${cacheNamePrefix}-late-${scope}`,
  urls: new Set(CACHE_MANIFEST.cachedOnUse.map((path) => scope + path)),
};
const notFoundPage = async () => (await matchPrecache(`${scope}404.html`)) ?? Response.error();

setCacheNameDetails({ prefix: cacheNamePrefix });
clientsClaim(); // The reader may go offline before the first reload.

// The site's own links have no query. A navigation with one can start or finish a login, so the host has to see it.
registerRoute(
  ({ request, url }) => request.destination === 'document' && url.search !== '',
  async ({ request, url }) => {
    const response = await fetch(request).catch(() => undefined);
    if (response && asksToSignIn(response)) return response;
    const cached = await matchPrecache(canonicalPath(url.pathname));
    if (!cached) return response ?? notFoundPage();
    if (!url.searchParams.has(signInParameter)) return cached;
    url.searchParams.delete(signInParameter);
    return Response.redirect(url);
  },
);

/** Keeps a login page from being cached in place of the file that was requested. */
const rejectRedirects: WorkboxPlugin = {
  async fetchDidSucceed({ request, response }) {
    const pathOf = ({ url }: Request | Response) => canonicalPath(new URL(url).pathname);
    if (response.redirected && pathOf(response) !== pathOf(request))
      throw new Error(`${request.url} was redirected to ${response.url}.`);
    return response;
  },
};

addPlugins([rejectRedirects]);
precacheAndRoute([...CACHE_MANIFEST.precached], {
  ignoreURLParametersMatching: [/./],
  directoryIndex: null as unknown as string,
  cleanURLs: false,
  // Also match a page's URL with `index.html`, or without its trailing slash.
  urlManipulation: ({ url }) => [new URL(canonicalPath(url.pathname), url)],
});

registerRoute(
  ({ url }) => runtimeCache.urls.has(url.href),
  new CacheFirst({ cacheName: runtimeCache.name, plugins: [rejectRedirects] }),
);

// A page that isn't in this build may be in a newer one, so try the network.
registerRoute(
  ({ request }) => request.mode === 'navigate',
  ({ request }) => fetch(request).catch(notFoundPage),
);

addEventListener('message', ({ data }) => {
  if (data === skipWaitingMessage) void self.skipWaiting();
});

addEventListener('activate', (event) => {
  const deleteStaleEntries = async () => {
    const cache = await caches.open(runtimeCache.name);
    for (const request of await cache.keys())
      if (!runtimeCache.urls.has(request.url)) await cache.delete(request);
  };
  (event as Event & { waitUntil(promise: Promise<unknown>): void }).waitUntil(deleteStaleEntries());
});
