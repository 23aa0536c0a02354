import { localServerMetaName } from '../../grading/verdict/local-server-url.ts';

/** What a page needs to reach the exercise files under `npm start` or `npm run dev`. That server puts it into the HTML. */
export interface LocalServerInfo {
  readonly token: string;
  /** Identifies the exercises folder, to distinguish it from a second clone served at the same URL. */
  readonly place: string;
  /** The site's base path, with a slash at both ends. */
  readonly base: string;
}

/** Reads the local server's data from the page. Undefined on a hosted site, and while pages are prerendered. */
export function findLocalServer(
  page: Document | undefined = globalThis.document,
): LocalServerInfo | undefined {
  const { content, dataset } =
    page?.querySelector<HTMLMetaElement>(`meta[name="${localServerMetaName}"]`) ?? {};
  if (!content) return undefined;
  return { token: content, place: dataset?.['place'] ?? '', base: dataset?.['base'] ?? '/' };
}

/** What a reader can do when a part of the page didn't load. */
export const loadErrorAdvice = (): string =>
  `Check ${findLocalServer() ? 'that npm start is running' : 'your connection'}, then reload the page.`;

/** Fetches the data again, because the server may have restarted since the page loaded. */
export async function refetchLocalServerInfo({
  base,
}: LocalServerInfo): Promise<LocalServerInfo | undefined> {
  const html = await fetch(base).then((response) => response.text());
  return findLocalServer(new DOMParser().parseFromString(html, 'text/html'));
}
