import { dirname, relative } from 'node:path';
import type { Code, Parent } from 'mdast';
import { visit } from 'unist-util-visit';
import { repoRoot } from '../lib/node/repo-root.ts';
import { hashMermaidSource, parseMermaidTitleAndAlt, readRenderedSvg, slugify } from './mermaid-diagrams.ts';

/**
 * Replaces each Mermaid code block with the SVG from `npm run maintain -- diagrams`, so that no page loads
 * Mermaid. If the SVG is missing or stale, the dev server renders the diagram in the browser, and a
 * production build fails.
 */
export default function remarkMermaid() {
  return (tree: Parent, file: { path: string; fail(message: string, node: Code): never }) => {
    visit(tree, 'code', (node: Code, index, parent: Parent | undefined) => {
      if (node.lang !== 'mermaid' || !parent || index === undefined) return;
      const { title, alt } = parseMermaidTitleAndAlt(node.meta ?? '');
      if (!title || !alt)
        file.fail('A figure needs a title and alt text: ```mermaid title="…" alt="…"', node);
      const svg = readRenderedSvg(
        `${relative(repoRoot, dirname(file.path))}/figures/${slugify(title)}.svg`,
        hashMermaidSource(node.value),
      );
      if (svg === undefined && process.env['NODE_ENV'] === 'production') {
        file.fail(
          `The figure "${title}" hasn’t been rendered, or its Mermaid source has changed since. Run: npm run maintain -- diagrams`,
          node,
        );
      }
      const drawing: [string, string] = svg === undefined ? ['undrawn', node.value] : ['svg', svg];
      parent.children[index] = {
        type: 'mdxJsxFlowElement',
        name: 'Figure',
        attributes: [['title', title], ['alt', alt], drawing].map(([name, value]) => ({
          type: 'mdxJsxAttribute',
          name,
          value,
        })),
        children: [],
      } as unknown as Code;
    });
  };
}
