import type { AnyNode, Program } from 'acorn';
import type { Parent } from 'unist';

/** The components that a page imports or defines itself. An owner's `<Demo>` must not be treated as the course's. */
export const ownComponents = (tree: Parent): readonly unknown[] =>
  tree.children
    .filter(({ type }) => type === 'mdxjsEsm')
    .flatMap(({ data }) => (data as { estree?: Program } | undefined)?.estree?.body ?? [])
    .flatMap(declaredNames);

function declaredNames(node: AnyNode | null | undefined): string[] {
  if (!node) return [];
  if (node.type === 'ImportDeclaration')
    return /src\/components\/(lessons|exercise|cluster-lab)\//.test(String(node.source.value))
      ? []
      : node.specifiers.map(({ local }) => local.name);
  if (node.type === 'ExportNamedDeclaration') return declaredNames(node.declaration);
  if (node.type === 'VariableDeclaration') return node.declarations.flatMap(declaredNames);
  return 'id' in node && node.id?.type === 'Identifier' ? [node.id.name] : [];
}
