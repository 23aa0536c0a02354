/** Characters that no editor for programs inserts, but that word processors, chats and PDF files put into code. */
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

/** Character → the one that it looks like. */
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
  }).flatMap(([meant, others]) => [...others].map((other) => [other, meant] as const)),
); // oxfmt-ignore

/**
 * Full-width letters and signs, as an input method for Chinese, Japanese or Korean writes them, are converted by
 * Unicode normalisation.
 */
const takenFor = (character: string): string | undefined => {
  const meant = lookAlikes.get(character) ?? character.normalize('NFKC');
  return meant !== character && /^[\x21-\x7e]+$/.test(meant) ? meant : undefined;
};

export const codePoint = (character: string): string =>
  `U+${character.codePointAt(0)!.toString(16).toUpperCase().padStart(4, '0')}`;

/** Explains a misleading character and what to do about it; undefined for an ordinary one. */
export function aboutCharacter(character: string): string | undefined {
  const unseen =
    invisible[character] ?? (/\p{Cc}|\p{Cf}/u.test(character) ? 'a control character' : undefined);
  if (unseen !== undefined && !/[\t\n\r]/.test(character))
    return `There is an invisible character here: ${codePoint(character)}, ${unseen}. Delete it.`;
  const meant = takenFor(character);
  return meant === undefined
    ? undefined
    : `The character ${character} is ${codePoint(character)}, which only looks like ${meant}. Write ${meant} instead.`;
}

/** The same code with its strings and comments blanked out. */
export const withoutTexts = (code: string): string =>
  code.replace(/'[^'\n]*'|"[^"\n]*"|`[^`]*`|\/\/.*|\/\*[^]*?\*\//g, (text) =>
    text.replace(/[^\n]+/g, (line) => ' '.repeat(line.length)),
  );

/** Finds a misleading character in a line: the one at `at`, or else the first. */
export function findStrange(
  line: string,
  at = 0,
): { readonly character: string; readonly index: number } | undefined {
  const found = [...withoutTexts(line).matchAll(/[^\x20-\x7e]/gu)]
    .map(({ 0: character, index }) => ({ character, index }))
    .filter(({ character }) => aboutCharacter(character) !== undefined);
  return found.find(({ index }) => index === at) ?? found[0];
}
