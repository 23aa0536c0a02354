import { createSearch, searchIndexFileName, type SearchResult } from '../../../features/search/search.ts';

type Find = (query: string) => SearchResult;

let loaded: Promise<Find> | undefined;

/**
 * Loads the search index once, and returns a search function.
 *
 * @throws Error if the index can't be loaded. The next call tries again.
 */
export function loadSearch(baseUrl: string): Promise<Find> {
  if (loaded) return loaded;
  loaded = (async () => {
    const { add, find } = createSearch();
    await add(await (await fetch(baseUrl + searchIndexFileName)).json());
    return find;
  })();
  loaded.catch(() => (loaded = undefined));
  return loaded;
}
