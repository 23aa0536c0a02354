import type { Identifier, Literal, Node, Program } from 'acorn';

export type AnyNode = Node & Record<string, unknown>;

const isNode = (value: unknown): value is AnyNode =>
  typeof value === 'object' && value !== null && typeof (value as AnyNode).type === 'string';

/** A node's direct children. It returns an array, because a generator made compilation 50% slower. */
export function childNodes(node: AnyNode): readonly AnyNode[] {
  const found: AnyNode[] = [];
  for (const key in node) {
    const value = node[key];
    if (isNode(value)) found.push(value);
    else if (Array.isArray(value)) for (const item of value) if (isNode(item)) found.push(item);
  }
  return found;
}

/** The names that the left side of a declaration declares: `{ a, b: [c = 1, ...d] }` declares `a`, `c` and `d`. */
export function* boundNames(pattern: Node | null | undefined): Iterable<string> {
  const node = pattern as AnyNode | null | undefined;
  switch (node?.type) {
    case 'Identifier':
      yield node['name'] as string;
      return;
    case 'ObjectPattern':
      for (const property of node['properties'] as AnyNode[])
        yield* boundNames(property.type === 'Property' ? (property['value'] as AnyNode) : property);
      return;
    case 'ArrayPattern':
      for (const element of node['elements'] as (AnyNode | null)[]) yield* boundNames(element);
      return;
    case 'AssignmentPattern':
      yield* boundNames(node['left'] as AnyNode);
      return;
    case 'RestElement':
      yield* boundNames(node['argument'] as AnyNode);
  }
}

/** The names that a statement declares; none unless it is a declaration. */
export function* declaredNames(statement: Node | null | undefined): Iterable<string> {
  const node = statement as AnyNode | null | undefined;
  if (node?.type === 'VariableDeclaration') {
    for (const { id } of node['declarations'] as { id: AnyNode }[]) yield* boundNames(id);
  } else if (node?.type === 'FunctionDeclaration' || node?.type === 'ClassDeclaration') {
    yield* boundNames(node['id'] as AnyNode | null);
  }
}

/** The name of an import or export, which may be a string: `export { x as 'a name' }`. */
export const importOrExportName = (node: Identifier | Literal): string =>
  node.type === 'Identifier' ? node.name : String(node.value);

/** The names that a module exports; `*` means everything that another module exports. */
export function exportedNames(program: Program): Set<string> {
  const names = new Set<string>();
  for (const node of program.body) {
    if (node.type === 'ExportAllDeclaration')
      names.add(node.exported ? importOrExportName(node.exported) : '*');
    if (node.type === 'ExportDefaultDeclaration') names.add('default');
    if (node.type !== 'ExportNamedDeclaration') continue;
    for (const { exported } of node.specifiers) names.add(importOrExportName(exported));
    for (const name of declaredNames(node.declaration)) names.add(name);
  }
  return names;
}

/** The modules that a module imports or exports from, each with the offset of its statement. */
export const importsOf = (program: Program): { from: string; offset: number }[] =>
  program.body.flatMap((node) =>
    'source' in node && node.source ? { from: String(node.source.value), offset: node.start } : [],
  );

/** The named and default imports of a module. `local` is the name under which the module uses one. */
export const importedNames = (program: Program): { name: string; local: string; from: string }[] =>
  program.body
    .filter((node) => node.type === 'ImportDeclaration')
    .flatMap(({ specifiers, source }) =>
      specifiers.flatMap((each) => {
        if (each.type === 'ImportNamespaceSpecifier') return [];
        const name = each.type === 'ImportSpecifier' ? importOrExportName(each.imported) : 'default';
        return { name, local: each.local.name, from: String(source.value) };
      }),
    );
