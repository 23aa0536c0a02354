/** What a page needs to reach the exercise files on the dev server. The server puts it into the HTML. */
export interface DevServer {
  readonly token: string;
  /** Distinguishes this folder of exercises from another one, such as a second clone served at the same address. */
  readonly place: string;
  /** The site's base path, with a slash at both ends. */
  readonly base: string;
}

export const devServerMeta = 'lockstep-disk';

/** Undefined on a built site, whose HTML lacks the data. */
export function findDevServer(page: Document = document): DevServer | undefined {
  const { content, dataset } = page.querySelector<HTMLMetaElement>(`meta[name="${devServerMeta}"]`) ?? {};
  if (!content) return undefined;
  return { token: content, place: dataset?.['place'] ?? '', base: dataset?.['base'] ?? '/' };
}

/** The data of the dev server that runs now, which may have started after the page was loaded. */
export async function reconnect({ base }: DevServer): Promise<DevServer | undefined> {
  const html = await fetch(base).then((response) => response.text());
  return findDevServer(new DOMParser().parseFromString(html, 'text/html'));
}
