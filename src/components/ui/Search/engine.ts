import { createSearch, searchIndex, type Finding } from '../../../features/course/search.ts';

type Find = (query: string) => Finding;

let loaded: Promise<Find> | undefined;

/**
 * Loads what a search needs, once.
 *
 * @throws Error when the index cannot be loaded. The next call tries again.
 */
export function prepare(baseUrl: string): Promise<Find> {
  if (loaded) return loaded;
  loaded = (async () => {
    const { add, find } = createSearch();
    await add(await (await fetch(baseUrl + searchIndex)).json());
    return find;
  })();
  loaded.catch(() => (loaded = undefined));
  return loaded;
}
