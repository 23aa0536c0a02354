import type { Program } from 'acorn';
import { aboutCharacter, codePoint, findStrange, withoutTexts } from './characters.ts';
import { children, type AnyNode } from './ast.ts';

export const tooManyParts = 'An expression in this file has too many parts. Split it into several steps.';

/**
 * Features of TypeScript that this course does not support, so that a program behaves the same in every browser and
 * every Node. Each message says what to write instead.
 */
const leftOut = {
  accessor: 'This course does not support `accessor`. Write a field, or a getter and a setter.',
  decorator:
    'This course does not support decorators (`@name`). Call the function yourself where you need its result.',
  importCall: 'This course does not support import(…). Write an import at the top of the file.',
  importMeta:
    'This course does not support `import.meta`, because the code does not run from a file. Delete this line.',
  html: 'This looks like HTML or JSX, but this course runs plain TypeScript. Remove the tags.',
  namespace:
    'This course does not support namespaces that contain values. Move their contents to the top level of the file, or into an object: const Name = { … }.',
  using:
    'This course does not support `using`. Declare the resource with const, and release it in a finally block.',
} as const;

export interface Refusal {
  readonly message: string;
  /** The offset in the text. */
  readonly offset: number;
}

/** Refuses text that would parse, but would not mean what its author thinks. */
export function refusedAtOnce(source: string): Refusal | undefined {
  const fence = /^\s*```/.exec(source);
  if (fence) return { message: markdown, offset: fence[0].length };
  // The language ends a line here, but editors do not: every later line would have two numbers.
  const separator = /[\u2028\u2029]/.exec(source);
  return separator ? { message: aboutCharacter(separator[0])!, offset: separator.index } : undefined;
}

/** A parser only says where it stopped. This explains why, if the text shows it. */
export function explainSyntax(message: string, code: string, offset: number): Refusal {
  const tag = findTag(code);
  if (tag !== undefined) return { message: leftOut.html, offset: tag };
  const before = code.slice(0, offset);
  const after = code.slice(offset);
  const lineStart = before.lastIndexOf('\n') + 1;
  const line = /^.*/.exec(code.slice(lineStart))![0];
  const refusal = (message: string): Refusal => ({ message, offset });

  if (/^\s*(<{7}|={7}|>{7}|\|{7})( |$)/.test(line))
    return refusal(
      'This line has a conflict marker from a merge. Keep one of the two versions, and delete the markers.',
    );
  if (/^\s*```/.test(line)) return refusal(markdown);
  if (after.startsWith('@')) return refusal(leftOut.decorator);
  if (/\baccessor\s+$/.test(before)) return refusal(leftOut.accessor);
  if (/\busing\s+$/.test(before)) return refusal(leftOut.using);
  if (/\b(from|import)\s*(['"]).*\2\s*$/.test(before) && /^(with|assert)\b/.test(after))
    return refusal(
      'Imports with attributes are not supported here. Delete everything after the name of the module.',
    );

  const strange = findStrange(line, offset - lineStart);
  if (strange) return { message: aboutCharacter(strange.character)!, offset: lineStart + strange.index };
  const [character = ''] = /^./su.exec(after) ?? [];
  if (/^Unexpected character/.test(message))
    return refusal(`Unexpected character ${character} (${codePoint(character)}).`);
  if (!/^Unexpected token/.test(message)) return refusal(message);
  if (after.trim() === '')
    return refusal('Unexpected token: the file ends too early. Look for a bracket that is never closed.');
  const [token = ''] = /^([\w$]+|.)/u.exec(after) ?? [];
  return refusal(message.replace('Unexpected token', `Unexpected token ${token}`.trimEnd()));
}

export const markdown = 'This line is Markdown, not code. Delete it.';

/** The start of an HTML tag that is closed later. */
function findTag(code: string): number | undefined {
  const bare = withoutTexts(code);
  const closed = /<\/([A-Za-z][\w.]*)?\s*>|(?<![\w$)\]] *)<[A-Za-z][\w.]*(\s[^<>;]*)?\/>/.exec(bare);
  if (!closed) return undefined;
  if (!closed[0].startsWith('</')) return closed.index;
  const opened = bare.lastIndexOf(`<${closed[1] ?? '>'}`, closed.index - 1);
  return opened < 0 ? closed.index : opened;
}

/** Finds syntax that parses but is not supported. */
export function refusedIn(program: Program): Refusal | undefined {
  const visit = (node: AnyNode): Refusal | undefined => {
    if (node.type === 'ImportExpression') return { message: leftOut.importCall, offset: node.start };
    if (node.type === 'MetaProperty' && (node['meta'] as { name: string }).name === 'import')
      return { message: leftOut.importMeta, offset: node.start };
    for (const child of children(node)) {
      const found = visit(child);
      if (found) return found;
    }
    return undefined;
  };
  return visit(program as unknown as AnyNode);
}

/**
 * Finds a namespace with values: it would be removed together with the types, and code that uses it would fail.
 *
 * @param holdsCode whether a text has anything left without its types
 */
export function namespaceWithCode(source: string, holdsCode: (text: string) => boolean): Refusal | undefined {
  const bare = withoutTexts(source);
  const heads = bare.matchAll(
    /\bdeclare\s+(?:global|module|namespace)\b[\w\s$.]*\{|\b(?:module|namespace)\s+[\w$.]+\s*\{/g,
  );
  let from = 0;
  for (const { 0: head, index } of heads) {
    if (index < from) continue; // nested in the previous one
    const body = index + head.length;
    from = body;
    for (let depth = 1; from < bare.length; from++) {
      if (bare[from] === '{') depth++;
      if (bare[from] === '}' && --depth === 0) break;
    }
    if (!head.startsWith('declare') && holdsCode(source.slice(body, from)))
      return { message: leftOut.namespace, offset: index };
  }
  return undefined;
}
