/** How the hash of a link to a game begins. */
export const gameHashPrefix = '#play=';

/** The encoded game in a link's hash, or undefined if the hash is something else. */
export const gameCodeIn = (hash: string): string | undefined =>
  hash.startsWith(gameHashPrefix) ? hash.slice(gameHashPrefix.length) : undefined;
