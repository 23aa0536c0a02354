import { parse, type Node } from 'acorn';

/**
 * Reduces lib/typescript.js to the code that some of its exports need: after minifying and gzip, 1,001 kB become
 * about 540. A bundler cannot do this, because the file is one function with many side effects, and its namespaces
 * are objects that refer to everything.
 *
 * Everything that a kept piece names is kept too, even if a local variable has the same name. So only what `unused`
 * lists is removed on purpose. language-service.test.ts compares the result with the complete TypeScript.
 *
 * @param source the text of lib/typescript.js
 * @param names the exports to keep
 * @returns an ES module whose default export contains them
 * @throws Error if TypeScript has another structure than this code expects
 */
export function trimTypeScript(source: string, names: readonly string[]): string {
  const text = withoutWrapper(source);
  const pieces = readPieces(text);
  const { kept, renamed } = findReachable(pieces, names.map(pieces.exported));
  const printNode = createPrinter(text, renamed);
  const body = [...kept].sort(([a], [b]) => a.node.start - b.node.start);
  const object = names.map((name) => `${name}: ${pieces.exported(name)}`);
  return `${body.map(([piece, used]) => print(piece, used, printNode)).join('\n')}\nexport default { ${object.join(', ')} };\n`;
}

/** Every name that lib/typescript.js exports. */
export function typeScriptLibExportNames(source: string): Set<string> {
  const list = /__export\(typescript_exports, \{([\s\S]*?)\n\}\);/.exec(source)?.[1] ?? '';
  return new Set([...list.matchAll(/^ {2}(\w+): \(\) =>/gm)].map(([, name]) => name!));
}

/**
 * Services that our editor never uses: emit, build, code fixes and refactoring. Each function is replaced by
 * one that throws, and each namespace by an empty one.
 */
const unused = new Set([
  'emitFiles', 'transformNodes', 'getTransformers', 'transformDeclarations', 'parseJsonConfigFileContentWorker',
  'createGetSymbolAccessibilityDiagnosticForNode', 'createGetIsolatedDeclarationErrors', 'createEmitHelperFactory',
  'getEncodedSyntacticClassifications', 'computeSuggestionDiagnostics', 'getSupportedCodeFixes',
  'getEditsForFileRename', 'getEntryForMemberCompletion', 'getExhaustiveCaseSnippets', 'createObjectLiteralMethod',
  'DocumentHighlights', 'ts_BreakpointResolver_exports', 'ts_CallHierarchy_exports', 'ts_InlayHints_exports',
  'ts_MapCode_exports', 'ts_NavigateTo_exports', 'ts_NavigationBar_exports', 'ts_OrganizeImports_exports',
  'ts_OutliningElementsCollector_exports', 'ts_Rename_exports', 'ts_SmartSelectionRange_exports',
  'ts_codefix_exports', 'ts_refactor_exports', 'ts_textChanges_exports', 'pasteEdits_exports',
  'ts_preparePasteEdits_exports',
]); // oxfmt-ignore

/**
 * Computes a completion's additional edits. It's called for completion details, but we don't show its result.
 */
const stubbedFunction = 'getCompletionEntryCodeActionsAndSourceDisplay';

/**
 * Node's file system, which does not exist here. TypeScript checks whether `sys` exists before it uses the others.
 */
const undefinedVariable = 'sys';

const isStubbed = (name: string | undefined) =>
  name !== undefined && (name === undefinedVariable || name === stubbedFunction || unused.has(name));

function withoutWrapper(source: string): string {
  const begin = 'var ts = {}; ((module) => {\n"use strict";\n';
  const end = '\n// Annotate the CommonJS export names for ESM import in node:';
  if (!source.includes(begin) || !source.includes(end)) throw structureError('its wrapper is not found');
  return source.slice(source.indexOf(begin) + begin.length, source.indexOf(end));
}

const structureError = (what: string) =>
  new Error(
    `lib/typescript.js doesn’t have the structure that src/plugins/editor/trim-typescript.ts expects: ${what}.`,
  );

type AnyNode = Node & Record<string, unknown>;

/** A top-level function, class or variable, or a statement that initializes one. */
interface Piece {
  readonly node: AnyNode;
  /** The name that it declares or initializes. Undefined for general setup code, which is always kept. */
  readonly name: string | undefined;
  /** Entries that are kept or removed individually: the exports of a namespace, or the messages. */
  readonly table?: ReadonlyMap<string, AnyNode>;
}

interface Pieces {
  readonly all: readonly Piece[];
  readonly byName: ReadonlyMap<string, readonly Piece[]>;
  /** Export → its name inside the file. */
  exported(name: string): string;
}

const messages = 'Diagnostics';

function readPieces(text: string): Pieces {
  const program = parse(text, { ecmaVersion: 'latest', sourceType: 'module' });
  const all = (program.body as unknown as AnyNode[]).flatMap(piecesOf);
  const byName = new Map<string, Piece[]>();
  for (const piece of all) {
    if (piece.name !== undefined) byName.set(piece.name, [...(byName.get(piece.name) ?? []), piece]);
  }
  return {
    all,
    byName,
    exported(name) {
      const getter = tableOf(byName, 'typescript_exports')?.get(name)?.value as AnyNode | undefined;
      const inside = nameOf(getter?.body);
      if (inside === undefined) throw structureError(`it does not export ${name}`);
      return inside;
    },
  };
}

function piecesOf(node: AnyNode): Piece[] {
  switch (node.type) {
    case 'FunctionDeclaration':
    case 'ClassDeclaration':
      return [{ node, name: nameOf(node.id) }];
    case 'VariableDeclaration':
      return (node.declarations as AnyNode[]).map((declarator) => {
        const name = nameOf(declarator.id);
        if (name === undefined) throw structureError('a pattern is declared at the top level');
        return { node: declarator, name, ...(name === messages && { table: entries(declarator.init) }) };
      });
    case 'ExpressionStatement': {
      const { callee, arguments: values } = node.expression as { callee?: AnyNode; arguments?: AnyNode[] };
      if (/^register(CodeFix|Refactor)$/.test(nameOf(callee) ?? '')) return [];
      return nameOf(callee) === '__export'
        ? [{ node, name: nameOf(values![0]), table: entries(values![1]) }]
        : [{ node, name: initializedBy(node.expression as AnyNode) }];
    }
    default:
      return []; // conditional statements are only for debugging
  }
}

const nameOf = (node: unknown): string | undefined =>
  (node as AnyNode | undefined)?.type === 'Identifier' ? (node as { name: string }).name : undefined;

function entries(object: unknown): Map<string, AnyNode> {
  const { properties } = object as { properties: AnyNode[] };
  return new Map(properties.map((entry) => [nameOf(entry.key)!, entry]));
}

const tableOf = (byName: Pieces['byName'], name: string) =>
  byName.get(name)?.find(({ table }) => table)?.table;

/**
 * `((Debug2) => …)(Debug || (Debug = {}))` initializes Debug, and `_Version.zero = …` initializes _Version.
 */
function initializedBy(expression: AnyNode): string | undefined {
  if (expression.type === 'CallExpression')
    return nameOf(((expression.arguments as AnyNode[])[0] as { left?: unknown } | undefined)?.left);
  let target = expression.left as AnyNode | undefined;
  while (target?.type === 'MemberExpression') target = target.object as AnyNode;
  return nameOf(target);
}

interface Reachability {
  /** With the entries that are used, if the piece is a table. */
  readonly kept: ReadonlyMap<Piece, ReadonlySet<string>>;
  /** Maps each reference to a diagnostic message to its new, short name. */
  readonly renamed: ReadonlyMap<AnyNode, string>;
}

function findReachable({ all, byName }: Pieces, wanted: readonly string[]): Reachability {
  const kept = new Map<Piece, Set<string>>();
  const renamed = new Map<AnyNode, string>();
  const short = new Map<string, string>();
  const worklist: AnyNode[] = [];
  const keep = (piece: Piece) => {
    if (kept.has(piece)) return;
    kept.set(piece, new Set());
    if (!piece.table && !isStubbed(piece.name)) worklist.push(piece.node);
  };
  const use = (name: string) => {
    if (tableOf(byName, name)) throw structureError(`${name} is used as a whole`);
    byName.get(name)?.forEach(keep);
  };
  const useEntry = (name: string, entry: string) => {
    for (const piece of byName.get(name)!) {
      keep(piece);
      const node = piece.table?.get(entry);
      if (!node || kept.get(piece)!.has(entry) || isStubbed(name)) continue;
      kept.get(piece)!.add(entry);
      worklist.push(node.value as AnyNode);
      if (name === messages) rename(node.key as AnyNode, entry);
    }
  };
  const rename = (node: AnyNode, entry: string) => {
    const name = short.get(entry) ?? `m${short.size.toString(36)}`;
    short.set(entry, name);
    renamed.set(node, name);
  };

  all.filter(({ name }) => name === undefined).forEach(keep);
  ['__export', ...wanted].forEach(use);
  for (let node = worklist.pop(); node; node = worklist.pop()) visit(node);
  return { kept, renamed };

  function visit(node: AnyNode): void {
    const object = node.type === 'MemberExpression' && !node.computed ? nameOf(node.object) : undefined;
    if (object !== undefined && tableOf(byName, object)) {
      const property = node.property as AnyNode;
      if (object === messages) rename(property, nameOf(property)!);
      return useEntry(object, nameOf(property)!);
    }
    const name = nameOf(node);
    if (name !== undefined) return use(name);
    for (const [key, value] of Object.entries(node)) {
      // The name of a property, or a name that is being declared, is not a use of something.
      if (((key === 'property' || key === 'key') && !node.computed) || (key === 'id' && nameOf(value)))
        continue;
      for (const child of Array.isArray(value) ? value : [value]) {
        if (child && typeof child === 'object' && typeof (child as AnyNode).type === 'string')
          visit(child as AnyNode);
      }
    }
  }
}

type NodePrinter = (node: AnyNode) => string;

function createPrinter(text: string, renamed: Reachability['renamed']): NodePrinter {
  const edits = [...renamed].sort(([a], [b]) => a.start - b.start);
  return ({ start, end }) => {
    let out = '';
    let from = start;
    for (const [node, name] of edits) {
      if (node.start < start || node.end > end) continue;
      out += text.slice(from, node.start) + name;
      from = node.end;
    }
    return out + text.slice(from, end);
  };
}

function print({ node, name, table }: Piece, used: ReadonlySet<string>, printNode: NodePrinter): string {
  if (table) {
    const lines = [...table].filter(([entry]) => used.has(entry)).map(([, each]) => each);
    return name === messages
      ? `var ${name} = {\n${lines.map((each) => message(each, printNode)).join(',\n')}\n};`
      : `__export(${name}, {\n${lines.map(printNode).join(',\n')}\n});`;
  }
  if (isStubbed(name)) return node.type === 'ExpressionStatement' ? '' : stubFor(name!);
  return node.type === 'VariableDeclarator' ? `var ${printNode(node)};` : printNode(node);
}

function stubFor(name: string): string {
  if (name === undefinedVariable) return `var ${name};`;
  if (name === stubbedFunction) return `function ${name}() { return {}; }`;
  return `function ${name}() { throw new Error('${name} is left out of this TypeScript.'); }`;
}

/** The third argument of a message repeats its text, for translations, which are not included. */
function message(entry: AnyNode, printNode: NodePrinter): string {
  const values = (entry.value as unknown as { arguments: AnyNode[] }).arguments;
  const all = values.map((value, index) => (index === 2 ? "''" : printNode(value)));
  return `${printNode(entry.key as AnyNode)}: diag(${all.join(', ')})`;
}
