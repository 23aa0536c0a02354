/** One edition of the built site: src/plugins/offline.ts lists its files, and the service worker caches them. */
export interface Edition {
  /** Files that every reader gets in advance: pages, scripts, styles, fonts, the search index. */
  readonly ahead: readonly { readonly url: string; readonly revision: string | null }[];
  /** Files that are too large for that and are cached after their first use. Paths below the base path. */
  readonly late: readonly string[];
}

/** The message with which a page tells a waiting worker to take over now. */
export const takeOver = 'take-over';

/**
 * The names of this site's caches begin with this. The scope at the end distinguishes them from the caches of another
 * site on the same origin.
 */
export const cachePrefix = 'lockstep';
