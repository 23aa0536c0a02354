/** What a page needs to reach the exercise files on the dev server. The server puts it into the HTML. */
export interface DevServerInfo {
  readonly token: string;
  /** Identifies the exercises folder, to distinguish it from a second clone served at the same URL. */
  readonly place: string;
  /** The site's base path, with a slash at both ends. */
  readonly base: string;
}

export const devServerMetaName = 'lockstep-disk';

/** Reads the dev server's data from the page. Undefined on a production build. */
export function findDevServer(page: Document = document): DevServerInfo | undefined {
  const { content, dataset } = page.querySelector<HTMLMetaElement>(`meta[name="${devServerMetaName}"]`) ?? {};
  if (!content) return undefined;
  return { token: content, place: dataset?.['place'] ?? '', base: dataset?.['base'] ?? '/' };
}

/** Fetches the data again, because the dev server may have restarted since the page loaded. */
export async function refetchDevServerInfo({ base }: DevServerInfo): Promise<DevServerInfo | undefined> {
  const html = await fetch(base).then((response) => response.text());
  return findDevServer(new DOMParser().parseFromString(html, 'text/html'));
}
