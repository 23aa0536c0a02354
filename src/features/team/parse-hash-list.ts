/**
 * Longer hashes are truncated, because trimming a name takes quadratic time. This is several times the length
 * of all lesson names together.
 */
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
