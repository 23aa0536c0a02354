import { dirname, relative } from 'node:path';
import type { Code } from 'mdast';
import type { Parent } from 'unist';
import { visit } from 'unist-util-visit';
import { repoRoot } from '../../lib/node/repo-root.ts';
import { slugify } from '../../lib/text/slugify.ts';
import { hashMermaidSource, parseMermaidTitleAndAlt, readRenderedSvg } from './mermaid-diagrams.ts';
import { jsxElement } from '../markdown/jsx-nodes.ts';

/**
 * Puts a Mermaid code block that has a title or alt text in a `<Figure>`. If it's one of ours with a current SVG, that
 * replaces it, so that the page doesn't load Mermaid. Docusaurus renders all others, and must run after this.
 */
export default function remarkMermaid() {
  return (tree: Parent, file: { path: string }) => {
    visit(tree, 'code', (node: Code, index, parent: Parent | undefined) => {
      if (node.lang !== 'mermaid' || !parent || index === undefined) return;
      const { title, alt } = parseMermaidTitleAndAlt(node.meta ?? '');
      if (!title && !alt) return;
      const svg = readRenderedSvg(
        `${relative(repoRoot, dirname(file.path))}/figures/${slugify(title)}.svg`,
        hashMermaidSource(node.value),
      );
      const props = { title, alt, ...(svg && { svg }) };
      parent.children[index] = jsxElement('Flow', 'Figure', props, svg ? [] : [node]);
    });
  };
}
