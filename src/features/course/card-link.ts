/** Links to one card, on the review page or in the core module's final review. */

const hashPrefix = '#card=';
export const isCardHash = (hash: string): boolean => hash.startsWith(hashPrefix);

/**
 * A card's URL hash, such as `#card=raft/request-vote/keeps-its-vote`. The seed determines a generated
 * question's numbers.
 */
export const cardUrlHash = (card: string, seed?: number): string =>
  hashPrefix + card.replace('#', '/') + (seed === undefined ? '' : `.${seed}`);

/** The card that a URL hash names, if it's among `cards`. */
export function parseCardHash(
  hash: string,
  cards: readonly string[],
): { readonly card: string; readonly seed?: number } | undefined {
  const [, cardHash, seed] = /^(.*?)(?:\.(\d{1,9}))?$/.exec(hash)!;
  const card = cards.find((card) => cardUrlHash(card) === cardHash);
  return card === undefined ? undefined : { card, ...(seed !== undefined && { seed: Number(seed) }) };
}
