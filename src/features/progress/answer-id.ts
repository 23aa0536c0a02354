/**
 * The ID of the answer that a stored prediction refers to. Earlier editions stored the answer's wording. The answers
 * of that time got IDs made of their first eight words, so this function turns either form into the ID.
 */
export const answerId = (stored: string): string =>
  (stored.toLowerCase().match(/[a-z0-9]+/g) ?? []).slice(0, 8).join('-');
