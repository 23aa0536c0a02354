/**
 * The files of one build of the site. src/plugins/site/offline.ts lists them, and the service worker caches them.
 */
export interface CacheManifest {
  /** Files that are cached on installation: pages, scripts, styles, fonts and the search index. */
  readonly precached: readonly { readonly url: string; readonly revision: string | null }[];
  /**
   * Files that are too large to precache, and are cached on first use. The paths are relative to the base
   * path.
   */
  readonly cachedOnUse: readonly string[];
}

/** The message that a page posts to activate a waiting service worker. */
export const skipWaitingMessage = 'take-over';

/**
 * The names of this site's caches begin with this. The scope at the end distinguishes them from the caches of another
 * site on the same origin.
 */
export const cacheNamePrefix = 'lockstep';
