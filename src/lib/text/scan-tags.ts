const codeBlock = /^[ \t>]*(?:(?:[-*]|\d+\.) )?(?<fence>`{3,}|~{3,})[^`\n]*\n[^]*?^[ \t>]*\k<fence>/;
const inlineCode = /(?<ticks>`+)[^`\n].*?\k<ticks>/;
const commentOrEscape = /\{\s*\/\*[^]*?\*\/\s*\}|<!--[^]*?-->|\\./;
const openingTag = /<(?<tag>[A-Z]\w*)(?:"[^"]*"|'[^']*'|[^"'<>])*>/;
const token = new RegExp(
  [codeBlock, inlineCode, commentOrEscape, openingTag].map(({ source }) => source).join('|'),
  'gm',
);
const attribute = /(\w+)\s*=\s*\{?(["'])([^]*?)\2/g;

/**
 * A component's opening tags outside code and comments, with their offsets and string attributes. Use it only where
 * a command reads every page as it starts, which would take `findElements` about four seconds.
 */
export const scanTags = (page: string, name: string) =>
  (page.includes(`<${name}`) ? [...page.matchAll(token)] : [])
    .filter(({ groups }) => groups!['tag'] === name)
    .map(({ 0: tag, index }) => ({
      start: index,
      end: index + tag.length,
      attributes: Object.fromEntries([...tag.matchAll(attribute)].map(([, key, , value]) => [key!, value])),
    }));
