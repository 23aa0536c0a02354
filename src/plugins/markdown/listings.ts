import { existsSync } from 'node:fs';
import { basename, dirname, extname, relative, resolve } from 'node:path';
import { readText } from '../../lib/node/read-text.ts';
import { repoRoot } from '../../lib/node/repo-root.ts';
import { scanTags } from '../../lib/text/scan-tags.ts';

/**
 * Replaces each `<Listing file="…" from="…" to="…" />` with a code fence that quotes the file, so that a lesson
 * can't drift from code that's compiled and run. `file` is relative to the page. Without `from`, the whole file is
 * quoted. See `extractListing` for the rest. The fence has the tag's indent, so it can be in a list item.
 *
 * @param page the page's file, absolute or relative to the repository root
 * @throws Error with the page and the tag, if the file or the lines can't be found
 */
export const expandListingTags = (text: string, page: string): string =>
  scanTags(text, 'Listing').reduceRight((expanded, { start, end, attributes: { file, from, to } }) => {
    const tag = text.slice(start, end);
    const indent = text.slice(text.lastIndexOf('\n', start) + 1, start);
    if (indent.trim() || !tag.endsWith('/>')) return expanded;
    const pagePath = resolve(repoRoot, page);
    try {
      if (file === undefined) throw new Error('Give it file="…".');
      if (from === undefined && to !== undefined) throw new Error('Give it from="…", or remove to="…".');
      const path = resolve(dirname(pagePath), file);
      if (!existsSync(path)) throw new Error(`${file} doesn’t exist. Write its path relative to the page.`);
      const code = from === undefined ? readText(path).trimEnd() : extractListing(readText(path), from, to);
      const fence = `\`\`\`${extname(file).slice(1)} title="${basename(file)}"\n${code}\n\`\`\``;
      return expanded.slice(0, start) + fence.replaceAll('\n', `\n${indent}`) + expanded.slice(end);
    } catch (error) {
      const where = relative(repoRoot, pagePath).replaceAll('\\', '/');
      throw new Error(`${where}: ${tag}: ${(error as Error).message}`, { cause: error });
    }
  }, text);

/**
 * Some lines of a source file, without their common indent.
 *
 * @param from text that only the first line contains
 * @param to text in the last line, by default the first one. If that line begins a method or a block, the listing
 *   continues to its closing brace.
 */
export function extractListing(source: string, from: string, to = from): string {
  const lines = source.split('\n');
  const matches = lines.filter((line) => line.includes(from)).length;
  if (matches !== 1) throw new Error(`${matches} lines contain “${from}”. Choose text that only one has.`);
  const rest = lines.slice(lines.findIndex((line) => line.includes(from)));
  const indent = /^ */.exec(rest[0]!)![0];
  let last = rest.findIndex((line) => line.includes(to));
  if (last < 0) throw new Error(`No later line contains “${to}”. Correct to="…".`);
  if (/[({]$/.test(rest[last]!)) {
    const closingBrace = `${/^ */.exec(rest[last]!)![0]}}`;
    last = rest.indexOf(closingBrace, last);
    if (last < 0) throw new Error(`The block at “${to}” doesn’t end with a brace on a line of its own.`);
  }
  return rest
    .slice(0, last + 1)
    .map((line) => (line.startsWith(indent) ? line.slice(indent.length) : line))
    .join('\n');
}
