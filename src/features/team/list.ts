/** Several times the names of all lessons. Trimming a name takes quadratic time, so the rest of a longer link is ignored. */
const maxLength = 16_000;

/**
 * The names in a link such as `#path=raft/clients,events/cqrs`. Messengers encode its commas, and add parameters of their own.
 *
 * @returns undefined if the address does not begin so
 */
export function listIn(hash: string, begin: string): readonly string[] | undefined {
  if (!hash.startsWith(begin)) return undefined;
  const list = hash.slice(begin.length, maxLength).split('&')[0]!;
  return [
    ...new Set(list.split(/,|%2C/i).map((name) => name.replaceAll(/%2F/gi, '/').replace(/[.;:)]+$/, ''))),
  ];
}
