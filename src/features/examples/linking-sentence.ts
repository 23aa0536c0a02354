/** The space after a sentence. Sentences here can begin in lowercase, as with “n1”, so `Intl.Segmenter` misses some. */
const sentenceBreak = /(?<=[.!?]["”’)]*)(?<!\b(?:e\.g|i\.e|etc|vs)\.)\s+/g;

/** A node's text, with backticks around code, and without the definitions of glossary terms. */
function textOf(node: Node): string {
  if (node instanceof Text) return node.data;
  if (node instanceof Element && node.matches('[popover], ul, ol')) return '';
  const text = [...node.childNodes].map(textOf).join('');
  return node.nodeName === 'CODE' ? `\`${text}\`` : text;
}

/** Returns the sentence that contains a link, with backticks around code. */
export function linkingSentence(link: Element): string {
  const block = link.closest('p, li, td, figcaption') ?? link.parentElement!;
  const before = document.createRange();
  before.setStart(block, 0);
  before.setEndBefore(link);
  const linkAt = textOf(before.cloneContents()).length;
  const text = textOf(block);
  const withoutCode = text.replace(/`.*?`/g, (code) => '`'.repeat(code.length));
  const breaks = [...withoutCode.matchAll(sentenceBreak)].map(({ index }) => index);
  const [from, to] = [breaks.findLast((at) => at < linkAt), breaks.find((at) => at > linkAt)];
  return text.slice(from, to).trim();
}
