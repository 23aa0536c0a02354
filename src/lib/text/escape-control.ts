/**
 * Replaces control characters in every string of a value. A solution can be untrusted, and an escape sequence
 * in its output could write to the clipboard or hide earlier lines.
 */
export const escapeControlCharacters = <Data>(data: Data): Data =>
  JSON.parse(JSON.stringify(data), (_, each: unknown) =>
    typeof each === 'string' ? each.replace(/[^\P{Cc}\n\t]/gu, '�') : each,
  ) as Data;
