/** Detects invisible and confusable Unicode characters (homoglyphs) in source code. */

/** Invisible characters that end up in code pasted from word processors, chats and PDF files. */
const invisible: Readonly<Record<string, string>> = {
  '\u00AD': 'a soft hyphen',
  '\u180E': 'a vowel separator',
  '\u200B': 'a zero-width space',
  '\u200C': 'a zero-width non-joiner',
  '\u200D': 'a zero-width joiner',
  '\u200E': 'a left-to-right mark',
  '\u200F': 'a right-to-left mark',
  '\u2028': 'a line separator',
  '\u2029': 'a paragraph separator',
  '\u2060': 'a word joiner',
  '\uFEFF': 'a byte order mark',
};

/** Maps a confusable character to the ASCII text that it resembles. */
const lookAlikes = new Map(
  Object.entries({
    "'": '‘’‚‛′´',
    '"': '“”„‟″«»',
    '-': '‐‑‒–—―−',
    '*': '×∗',
    '/': '÷∕⁄',
    ';': '\u037E',
    '<=': '≤',
    '>=': '≥',
    '!==': '≠',
    '=>': '⇒→',
    '...': '…',
    a: 'а', c: 'с', d: 'ԁ', e: 'е', g: 'ɡ', h: 'һ', i: 'і', j: 'ј', l: 'ӏ', o: 'оο', p: 'рρ', s: 'ѕ', v: 'ν', x: 'хχ', y: 'у',
    A: 'АΑ', B: 'ВΒ', C: 'С', E: 'ЕΕ', H: 'НΗ', I: 'ІΙ', J: 'Ј', K: 'КΚ', M: 'МΜ', N: 'Ν', O: 'ОΟ', P: 'РΡ', S: 'Ѕ', T: 'ТΤ', X: 'ХΧ', Y: 'ΥҮ', Z: 'Ζ',
  }).flatMap(([ascii, others]) => [...others].map((other) => [other, ascii] as const)),
); // oxfmt-ignore

/**
 * The ASCII text that a character resembles. Unicode normalization covers the full-width forms that Chinese,
 * Japanese and Korean input methods produce.
 */
const asciiLookAlikeOf = (character: string): string | undefined => {
  const ascii = lookAlikes.get(character) ?? character.normalize('NFKC');
  return ascii !== character && /^[\x21-\x7e]+$/.test(ascii) ? ascii : undefined;
};

export const formatCodePoint = (character: string): string =>
  `U+${character.codePointAt(0)!.toString(16).toUpperCase().padStart(4, '0')}`;

/** Explains a misleading character and what to do about it; undefined for an ordinary one. */
export function explainMisleadingCharacter(character: string): string | undefined {
  const invisibleName =
    invisible[character] ?? (/\p{Cc}|\p{Cf}/u.test(character) ? 'a control character' : undefined);
  if (invisibleName !== undefined && !/[\t\n\r]/.test(character))
    return `There is an invisible character here: ${formatCodePoint(character)}, ${invisibleName}. Delete it.`;
  const ascii = asciiLookAlikeOf(character);
  return ascii === undefined
    ? undefined
    : `The character ${character} is ${formatCodePoint(character)}, which only looks like ${ascii}. Write ${ascii} instead.`;
}

/** The same code with its strings and comments blanked out. */
export const blankStringsAndComments = (code: string): string =>
  code.replace(/'[^'\n]*'|"[^"\n]*"|`[^`]*`|\/\/.*|\/\*[^]*?\*\//g, (text) =>
    text.replace(/[^\n]+/g, (line) => ' '.repeat(line.length)),
  );

/** Finds a misleading character in a line: the one at `at`, or else the first. */
export function findMisleadingCharacter(
  line: string,
  at = 0,
): { readonly character: string; readonly index: number } | undefined {
  const found = [...blankStringsAndComments(line).matchAll(/[^\x20-\x7e]/gu)]
    .map(({ 0: character, index }) => ({ character, index }))
    .filter(({ character }) => explainMisleadingCharacter(character) !== undefined);
  return found.find(({ index }) => index === at) ?? found[0];
}
