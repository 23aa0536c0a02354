/** Parses a page with Docusaurus's syntax. The parser loads on first use, because most commands never need it. */
import { createRequire } from 'node:module';
import type * as DocusaurusUtils from '@docusaurus/utils';
import type { Program } from 'acorn';

const load = createRequire(import.meta.url);
const docusaurus = () => load('@docusaurus/utils') as typeof DocusaurusUtils;

/** A node of Markdown or JSX, with the fields that we read. */
export interface MarkdownNode {
  readonly type: string;
  readonly children?: readonly MarkdownNode[];
  readonly value?: string;
  readonly depth?: number;
  readonly name?: string | null;
  readonly lang?: string | null;
  readonly meta?: string | null;
  readonly url?: string;
  readonly attributes?: unknown;
  readonly position?: Readonly<Record<'start' | 'end', { readonly line: number; readonly offset?: number }>>;
}

/** How Docusaurus compiles a file. @param setting the page's `mdx.format`, or else the site's `markdown.format` */
export const formatOf = (file: string, setting = 'detect'): string =>
  setting !== 'detect' ? setting : file.endsWith('.md') ? 'md' : 'mdx';

/** @throws Error with a `line`, if the page isn't valid MDX */
export function parseMarkdown(page: string, format?: string): MarkdownNode {
  const { admonitionTitleToDirectiveLabel, escapeMarkdownHeadingIds, unwrapMdxCodeBlocks } = docusaurus();
  return parse(
    admonitionTitleToDirectiveLabel(escapeMarkdownHeadingIds(unwrapMdxCodeBlocks(page)), ['[a-z]+']),
    format,
  );
}

function parse(page: string, format?: string): MarkdownNode {
  const plugins = [
    'remark-parse',
    ...(format === 'md' ? [] : ['remark-mdx']),
    'remark-frontmatter',
    'remark-directive',
    'remark-gfm',
    '@slorber/remark-comment',
  ].map((name) => load(name).default);
  return load('unified').unified().use(plugins).parse(page);
}

/**
 * Parses a page without rewriting it first, so that `rangeOf` gives offsets in `page`. Invalid MDX is read as plain
 * Markdown, which has no elements: Docusaurus reports the error when it compiles that page.
 */
export function parseInPlace(page: string): MarkdownNode {
  try {
    // A heading's `{#id}` isn't valid MDX, and escaping it would shift the offsets.
    return parse(page.replace(/^(#+ .*)\{#/gm, '$1(#'));
  } catch {
    return parse(page, 'md');
  }
}

export const rangeOf = ({ position }: MarkdownNode) =>
  [position!.start.offset!, position!.end.offset!] as const;

/** A page's JSX elements with this name, in document order. */
export const findElements = (page: string, name: string): MarkdownNode[] =>
  page.includes(`<${name}`) ? nodesIn(parseInPlace(page)).filter((node) => node.name === name) : [];

/** Replaces each JSX element with this name with the Markdown that `expand` returns, if any. */
export const replaceElements = (
  page: string,
  name: string,
  expand: (node: MarkdownNode) => string | undefined,
): string =>
  findElements(page, name).reduceRight((text, node) => {
    const [start, end] = rangeOf(node);
    return text.slice(0, start) + (expand(node) ?? text.slice(start, end)) + text.slice(end);
  }, page);

/** A page's imports, each with the first name that it declares. Those that plugins add have no position, and don't count. */
export const importsInPage = (tree: MarkdownNode): { from: string; name: string | undefined }[] =>
  tree
    .children!.filter(({ type, position }) => type === 'mdxjsEsm' && position)
    .flatMap((node) => (node as { data?: { estree?: Program } }).data?.estree?.body ?? [])
    .filter((statement) => statement.type === 'ImportDeclaration')
    .map(({ source, specifiers }) => ({ from: String(source.value), name: specifiers[0]?.local.name }));

/** A node and everything in it, in document order. */
export const nodesIn = (node: MarkdownNode): MarkdownNode[] => [
  node,
  ...(node.children ?? []).flatMap(nodesIn),
];

/** A JSX attribute's value, if it's a string, or a literal one in braces. */
export function attributeOf({ attributes }: MarkdownNode, name: string): string | undefined {
  const value = Array.isArray(attributes) && attributes.find((each) => each.name === name)?.value;
  const expression = value?.data?.estree?.body[0]?.expression;
  const literal: unknown =
    expression?.quasis?.length === 1 ? expression.quasis[0].value.cooked : (expression?.value ?? value);
  return typeof literal === 'string' ? literal : undefined;
}

/** The text that a heading, a paragraph or a table's row shows. */
export function textOf({ type, name, value, children = [] }: MarkdownNode): string {
  if (type === 'text' || type === 'inlineCode') return value!;
  if (type === 'break' || name === 'br') return ' ';
  // Docusaurus shows an unknown directive, such as the end of `host:port`, as it was written.
  return (
    (type === 'textDirective' ? `:${name}` : '') + children.map(textOf).join(type === 'tableRow' ? ' ' : '')
  );
}

/** Returns a function that gives the title and ID of each heading of one page. Call it in document order. */
export function createHeadingReader(): (heading: MarkdownNode) => { title: string; id: string } {
  const slugger = docusaurus().createSlugger();
  // Docusaurus derives the ID before it restores directives, and includes comments and alt text.
  const source = (node: MarkdownNode & { alt?: string }): string =>
    node.type === 'html' ? '' : (node.value ?? node.alt ?? (node.children ?? []).map(source).join(''));
  return (heading) => {
    const { text, id } = docusaurus().parseMarkdownHeadingId(textOf(heading));
    const inComment = /^\s*(?:\/\*|<!--)\s*#([^\s*]+)/.exec(heading.children?.at(-1)?.value ?? '')?.[1];
    return { title: text.trim(), id: inComment ?? id ?? slugger.slug(source(heading)) };
  };
}
