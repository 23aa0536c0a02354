import type { Program } from 'acorn';
import type { TextEdit } from './text-edits.ts';
import { boundNames, childNodes, declaredNames, importOrExportName, type AnyNode } from './ast.ts';

/** The identifiers that a module's wrapper function provides. See `wrapModule`. */
export const moduleWrapperIdentifiers = { require: '__lockstep_require', share: '__lockstep_share' } as const;

export interface LinkedModule {
  /** The code to insert before the module, on its first line. */
  readonly head: string;
  readonly edits: readonly TextEdit[];
}

/**
 * Converts an ES module to a function body without moving any line. Exports become getters, and each use of
 * an import reads the other module's export. That preserves live bindings, even between modules that import
 * each other.
 */
export function linkModule(program: Program, code: string): LinkedModule {
  const edits: TextEdit[] = [];
  const modules: string[] = [];
  /** Local name → the expression that replaces it. */
  const imported = new Map<string, string>();
  /** Exported name → the expression that gives its value. */
  const exported = new Map<string, string>();
  const stars: string[] = [];

  const uniqueName = (preferred: string) => {
    let name = preferred;
    while (code.includes(name) || modules.some((module) => module.startsWith(`${name}=`))) name = `_${name}`;
    return name;
  };
  const load = (specifier: string) => {
    const name = uniqueName(`_${/(\w*)(\.\w+)?$/.exec(specifier)![1]}`);
    modules.push(`${name}=${moduleWrapperIdentifiers.require}(${JSON.stringify(specifier)})`);
    return name;
  };
  /** Removes a node. It leaves a semicolon, so that the neighboring statements don't merge. */
  const drop = (node: { start: number; end: number }, text = ';') =>
    edits.push({
      start: node.start,
      end: node.end,
      text: text + lineBreaks(code.slice(node.start, node.end)),
    });

  for (const node of program.body) {
    if (node.type === 'ImportDeclaration') {
      const module = load(String(node.source.value));
      for (const specifier of node.specifiers) {
        const of =
          specifier.type === 'ImportSpecifier'
            ? member(module, importOrExportName(specifier.imported))
            : specifier.type === 'ImportDefaultSpecifier'
              ? member(module, 'default')
              : module;
        imported.set(specifier.local.name, of);
      }
      drop(node);
    } else if (node.type === 'ExportAllDeclaration') {
      const module = load(String(node.source.value));
      if (node.exported) exported.set(importOrExportName(node.exported), module);
      else stars.push(module);
      drop(node);
    } else if (node.type === 'ExportNamedDeclaration' && node.declaration) {
      for (const name of declaredNames(node.declaration)) exported.set(name, name);
      drop({ start: node.start, end: node.declaration.start }, '');
    } else if (node.type === 'ExportNamedDeclaration') {
      const module = node.source ? load(String(node.source.value)) : undefined;
      for (const { local, exported: exportedName } of node.specifiers)
        exported.set(
          importOrExportName(exportedName),
          module === undefined ? importOrExportName(local) : member(module, importOrExportName(local)),
        );
      drop(node);
    } else if (node.type === 'ExportDefaultDeclaration') {
      const declared = [...declaredNames(node.declaration)][0];
      const name = declared ?? uniqueName('_default');
      exported.set('default', name);
      drop({ start: node.start, end: node.declaration.start }, declared ? '' : `const ${name}=`);
      if (!declared) edits.push({ start: node.end, text: ';' });
    }
  }

  edits.push(...rewriteImportUses(program, imported));
  const getters = [...exported].map(
    ([name, value]) => `get ${JSON.stringify(name)}(){return ${imported.get(value) ?? value}}`,
  );
  const head = [
    modules.length > 0 ? `const ${modules.join()};` : '',
    getters.length > 0 ? `${moduleWrapperIdentifiers.share}({${getters.join()}});` : '',
    ...stars.map((module) => `${moduleWrapperIdentifiers.share}(${module},true);`),
  ];
  return { head: head.join(''), edits };
}

/** Replaces every use of an imported name, unless a local name shadows it. */
function rewriteImportUses(program: Program, imported: ReadonlyMap<string, string>): TextEdit[] {
  const edits: TextEdit[] = [];
  if (imported.size === 0) return edits;

  const visit = (
    node: AnyNode,
    parent: AnyNode,
    shadowed: ReadonlySet<string>,
    statement?: AnyNode,
  ): void => {
    if (node.type === 'Identifier') {
      const name = node['name'] as string;
      const value = shadowed.has(name) ? undefined : imported.get(name);
      if (value === undefined) return;
      const called = parent['callee'] === node && parent.type === 'CallExpression';
      const text = called || parent['tag'] === node ? `(0,${value})` : value;
      edits.push({
        start: node.start,
        end: node.end,
        text: parent['shorthand'] === true ? `${name}:${text}` : text,
      });
      // Without a preceding semicolon, a line that begins with `(` would continue the previous one.
      if (text.startsWith('(') && statement?.start === node.start)
        edits.push({ start: statement.start, text: '{' }, { start: statement.end, text: '}' });
      return;
    }
    const nearer = [...namesDeclaredBy(node)].filter((name) => imported.has(name));
    const inside = nearer.length === 0 ? shadowed : new Set([...shadowed, ...nearer]);
    const within = node.type === 'ExpressionStatement' ? node : statement;
    for (const child of referenceChildren(node)) visit(child, node, inside, within);
  };
  for (const node of program.body as unknown as AnyNode[]) visit(node, node, new Set());
  return edits;
}

/** The children in which a name can refer to a variable: not the names of properties and labels. */
function referenceChildren(node: AnyNode): Iterable<AnyNode> {
  const only = (...keys: readonly string[]) => keys.flatMap((key) => (node[key] as AnyNode | null) ?? []);
  switch (node.type) {
    case 'MemberExpression':
      return node['computed'] ? only('object', 'property') : only('object');
    case 'Property':
    case 'MethodDefinition':
    case 'PropertyDefinition':
      return node['computed'] ? only('key', 'value') : only('value');
    case 'LabeledStatement':
      return only('body');
    case 'ExportNamedDeclaration':
      return only('declaration');
    case 'ImportDeclaration':
    case 'ExportAllDeclaration':
    case 'BreakStatement':
    case 'ContinueStatement':
      return [];
    default:
      return childNodes(node);
  }
}

/** The names that a node declares for the code inside it. */
function* namesDeclaredBy(node: AnyNode): Iterable<string> {
  switch (node.type) {
    case 'FunctionExpression':
    case 'ClassExpression':
      yield* boundNames(node['id'] as AnyNode | null);
  }
  if (/Function/.test(node.type)) {
    for (const parameter of node['params'] as AnyNode[]) yield* boundNames(parameter);
    yield* varsIn(node['body'] as AnyNode);
  } else if (node.type === 'BlockStatement' || node.type === 'StaticBlock') {
    for (const statement of node['body'] as AnyNode[]) yield* declaredNames(statement);
  } else if (node.type === 'SwitchStatement') {
    for (const { consequent } of node['cases'] as { consequent: AnyNode[] }[])
      for (const statement of consequent) yield* declaredNames(statement);
  } else if (/^For/.test(node.type)) {
    yield* declaredNames((node['init'] ?? node['left']) as AnyNode | null);
  } else if (node.type === 'CatchClause') {
    yield* boundNames(node['param'] as AnyNode | null);
  }
}

/** A `var` belongs to the whole function, however deeply it is nested. */
function* varsIn(node: AnyNode): Iterable<string> {
  if (/Function|Class/.test(node.type)) return;
  if (node.type === 'VariableDeclaration' && node['kind'] === 'var') yield* declaredNames(node);
  for (const child of childNodes(node)) yield* varsIn(child);
}

const member = (module: string, name: string) =>
  /^[\p{ID_Start}$_][\p{ID_Continue}$]*$/u.test(name)
    ? `${module}.${name}`
    : `${module}[${JSON.stringify(name)}]`;

const lineBreaks = (text: string) => text.replace(/[^\n]/g, '');
