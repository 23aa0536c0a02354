/** The prefix of a URL hash that contains a shared game. */
export const gameHashPrefix = '#play=';

/** The encoded game in a link's hash, or undefined if the hash is something else. */
export const encodedGameInHash = (hash: string): string | undefined =>
  hash.startsWith(gameHashPrefix) ? hash.slice(gameHashPrefix.length) : undefined;
