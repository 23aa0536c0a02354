/**
 * The ID of the answer that a stored prediction refers to. Earlier versions stored the answer's text. Those
 * answers got IDs made of their first eight words, so this function converts either form to the ID.
 */
export const normalizeAnswerId = (stored: string): string =>
  (stored.toLowerCase().match(/[a-z0-9]+/g) ?? []).slice(0, 8).join('-');
