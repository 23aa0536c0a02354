import type { Program } from 'acorn';
import { childNodes, type AnyNode } from './ast.ts';

/**
 * The functions in a solution that differ from the stub. Only they can have caused a wrong result, because
 * the starter code is correct.
 */
export function changedFunctions(
  program: Program,
  code: string,
  stub: Program,
  stubCode: string,
): Set<AnyNode> {
  const given = new Set(namedFunctions(stub).map((node) => ownText(node, stubCode)));
  return new Set(namedFunctions(program).filter((node) => !given.has(ownText(node, code))));
}

const isFunction = (node: AnyNode) =>
  /^(FunctionDeclaration|FunctionExpression|ArrowFunctionExpression)$/.test(node.type);

/** All named functions, however deeply nested. A callback counts as part of the enclosing function. */
function namedFunctions(program: Program): AnyNode[] {
  const found: AnyNode[] = [];
  const visit = (node: AnyNode, parent: AnyNode) => {
    if (isFunction(node) && isNamed(node, parent)) found.push(node);
    for (const child of childNodes(node)) visit(child, node);
  };
  visit(program as unknown as AnyNode, program as unknown as AnyNode);
  return found;
}

const isNamed = (node: AnyNode, parent: AnyNode): boolean =>
  node.type === 'FunctionDeclaration' ||
  /^(VariableDeclarator|MethodDefinition|PropertyDefinition|Property|ExportDefaultDeclaration)$/.test(
    parent.type,
  );

/** A function's source without nested named functions, comments, whitespace or separators. */
function ownText(node: AnyNode, code: string): string {
  let text = '';
  let from = node.start;
  const visit = (inner: AnyNode, parent: AnyNode) => {
    if (inner !== node && isFunction(inner) && isNamed(inner, parent)) {
      text += code.slice(from, inner.start);
      from = inner.end;
      return;
    }
    for (const child of childNodes(inner)) visit(child, inner);
  };
  visit(node, node);
  return (text + code.slice(from, node.end)).replace(/\/\/.*|\/\*[\s\S]*?\*\/|[\s;,]+/g, '');
}
