/** Docusaurus's conventions for the names of pages, from which the course derives their order and their URLs. */

/** The `03-` of `03-raft`, with the number as its first group. A date or a version, such as `2024-05-review`, has none. */
export const numberPrefix = /^(?!\d+[-_.]\d)(\d+)\s*[-_.]+\s*(?=[^-_.\s])/;

/**
 * Removes the extension, and the name of a file that stands for its folder. Both `docs/01-a/b/index.mdx` and
 * `docs/01-a/b.md` become `docs/01-a/b`.
 */
export const withoutPageFileName = (file: string): string =>
  file.replace(/(?:(\/[^/]+)\1|\/index|\/readme)?\.mdx?$/i, '$1');
