/** Several times the names of all lessons. Trimming a name takes quadratic time, so the rest of a longer link is ignored. */
const maxLength = 16_000;

/**
 * Parses the names in a hash such as `#path=raft/clients,events/cqrs`. Chat apps can encode the commas and
 * append their own parameters.
 *
 * @returns undefined if the hash doesn't start with `prefix`
 */
export function parseHashList(hash: string, prefix: string): readonly string[] | undefined {
  if (!hash.startsWith(prefix)) return undefined;
  const list = hash.slice(prefix.length, maxLength).split('&')[0]!;
  return [
    ...new Set(list.split(/,|%2C/i).map((name) => name.replaceAll(/%2F/gi, '/').replace(/[.;:)]+$/, ''))),
  ];
}
