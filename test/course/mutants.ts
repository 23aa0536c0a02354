/**
 * Mutation testing: generates copies of a reference solution with one small change each, to find gaps in an
 * exercise's tests.
 */
import ts from 'typescript';
import { exerciseIds, exerciseFilePaths } from '../../src/catalogue/catalogue.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { isScenarioExercise } from '../../src/grading/verdict/solution-paths.ts';
import { learnerCompilerOptions } from '../../src/grading/typecheck/compiler-options.ts';

/** A reference solution with one mutation. */
export interface Mutant {
  readonly text: string;
  /** The 1-based line of the mutation. `from` and `to` are the old and new code, shortened to one line. */
  readonly line: number;
  readonly from: string;
  readonly to: string;
}

interface Mutation {
  readonly node: ts.Node;
  readonly text: string;
}

let program: ts.Program | undefined;

/** The IDs of the exercises that are solved with TypeScript rather than a scenario. */
export const codeExercises = exerciseIds(repoRoot).filter((id) => !isScenarioExercise(id));

/** Every mutant of the part of the reference solution that the learner writes. */
export function mutantsOf(exercise: string): Mutant[] {
  program ??= ts.createProgram({
    rootNames: codeExercises.map((id) => exerciseFilePaths(id, repoRoot).solution),
    options: { ...learnerCompilerOptions, noEmit: true },
  });
  const source = program.getSourceFile(exerciseFilePaths(exercise, repoRoot).solution)!;
  const checker = program.getTypeChecker();
  const solution = source.text;
  const isInSolutionRegion = solutionRegionTest(solution);
  const mutants = new Map<string, Mutant>();
  const visit = (node: ts.Node): void => {
    if (isInSolutionRegion(node.getStart(source), node.getEnd())) {
      for (const { node: at, text } of [
        ...syntaxMutations(node, source),
        ...fieldMutations(node, source, checker),
      ]) {
        const [start, end] = [at.getStart(source), at.getEnd()];
        const whole = solution.slice(0, start) + text + solution.slice(end);
        const line = source.getLineAndCharacterOfPosition(start).line + 1;
        mutants.set(whole, { text: whole, line, from: abbreviate(at.getText(source)), to: abbreviate(text) });
      }
    }
    ts.forEachChild(node, visit);
  };
  visit(source);
  mutants.delete(solution);
  return [...mutants.values()];
}

const replacements: Readonly<Record<string, readonly string[]>> = {
  '<': ['<=', '>='],
  '<=': ['<', '>'],
  '>': ['>=', '<='],
  '>=': ['>', '<'],
  '===': ['!=='],
  '!==': ['==='],
  '&&': ['||'],
  '||': ['&&'],
  '??': ['&&'],
  '+': ['-'],
  '-': ['+'],
  '*': ['+'],
  min: ['max'],
  max: ['min'],
  some: ['every'],
  every: ['some'],
  find: ['findLast'],
  findLast: ['find'],
  findIndex: ['findLastIndex'],
  findLastIndex: ['findIndex'],
};

/**
 * Standard mutations: swaps operators, changes literals, forces branches, and removes statements or chained
 * calls.
 */
function* syntaxMutations(node: ts.Node, source: ts.SourceFile): Iterable<Mutation> {
  const textOf = (part: ts.Node) => part.getText(source);
  if (ts.isBinaryExpression(node)) {
    const operator = textOf(node.operatorToken);
    const joinsText = operator === '+' && /['"`]/.test(textOf(node));
    if (!joinsText) for (const text of replacements[operator] ?? []) yield { node: node.operatorToken, text };
  }
  if (ts.isNumericLiteral(node)) {
    yield { node, text: String(Number(node.text) + 1) };
    if (Number(node.text) > 0) yield { node, text: String(Number(node.text) - 1) };
  }
  if (node.kind === ts.SyntaxKind.TrueKeyword) yield { node, text: 'false' };
  if (node.kind === ts.SyntaxKind.FalseKeyword) yield { node, text: 'true' };
  if (ts.isIfStatement(node)) {
    yield { node: node.expression, text: `!(${textOf(node.expression)})` };
    yield { node: node.expression, text: 'false' };
  }
  if (ts.isConditionalExpression(node)) {
    yield { node, text: `(${textOf(node.whenTrue)})` };
    yield { node, text: `(${textOf(node.whenFalse)})` };
  }
  if (ts.isExpressionStatement(node)) yield { node, text: ';' };
  if (ts.isSpreadElement(node) && ts.isArrayLiteralExpression(node.parent)) yield { node, text: '...[]' };
  if (ts.isCallExpression(node) && ts.isPropertyAccessExpression(node.expression)) {
    const { name, expression } = node.expression;
    for (const text of replacements[name.text] ?? []) yield { node: name, text };
    if (/^(filter|slice|sort|toSorted|reverse|toReversed)$/.test(name.text))
      yield { node, text: textOf(expression) };
  }
}

/**
 * Mutations that clear or change one field of a returned object. They find tests that check a reply but not
 * the new state.
 */
function* fieldMutations(node: ts.Node, source: ts.SourceFile, checker: ts.TypeChecker): Iterable<Mutation> {
  if (!(ts.isIdentifier(node) || ts.isPropertyAccessExpression(node)) || !isResultValue(node)) return;
  const name = node.getText(source);
  const type = ts.isShorthandPropertyAssignment(node.parent)
    ? checker.getTypeOfSymbol(checker.getShorthandAssignmentValueSymbol(node.parent)!)
    : checker.getTypeAtLocation(node);
  if (type.isUnion() || checker.isArrayLikeType(type) || type.getCallSignatures().length > 0) return;
  if (!(type.flags & ts.TypeFlags.Object)) return;
  const replaced = ts.isSpreadAssignment(node.parent) ? fieldsAfter(node.parent) : [];
  for (const field of type.getProperties()) {
    if (replaced.includes(field.name)) continue;
    const lost = corruptedValue(
      checker.getTypeOfSymbolAtLocation(field, node),
      `${name}.${field.name}`,
      checker,
    );
    if (lost === undefined) continue;
    const whole = `{ ...${name}, ${field.name}: ${lost} }`;
    yield { node, text: ts.isShorthandPropertyAssignment(node.parent) ? `${name}: ${whole}` : whole };
  }
}

function isResultValue(node: ts.Node): boolean {
  const { parent } = node;
  if (ts.isPropertyAssignment(parent)) return parent.initializer === node;
  if (ts.isConditionalExpression(parent)) return parent.condition !== node;
  if (ts.isArrowFunction(parent)) return parent.body === node;
  return (
    ts.isShorthandPropertyAssignment(parent) || ts.isSpreadAssignment(parent) || ts.isReturnStatement(parent)
  );
}

const fieldsAfter = (spread: ts.SpreadAssignment): string[] => {
  const { properties } = spread.parent;
  return properties
    .slice(properties.indexOf(spread) + 1)
    .flatMap((property) => (property.name ? [property.name.getText()] : []));
};

function corruptedValue(type: ts.Type, name: string, checker: ts.TypeChecker): string | undefined {
  if (checker.isArrayLikeType(type)) return '[]';
  if (type.flags & ts.TypeFlags.Number) return `${name} + 1`;
  if (type.flags & (ts.TypeFlags.Boolean | ts.TypeFlags.BooleanLiteral)) return `!${name}`;
  if (type.isUnion() && type.types.some(({ flags }) => flags & ts.TypeFlags.Null)) return 'null';
  if (checker.getIndexInfosOfType(type).length > 0) return '{}';
  return undefined;
}

function solutionRegionTest(solution: string): (start: number, end: number) => boolean {
  const spans = [...solution.matchAll(/\/\/ BEGIN SOLUTION[\s\S]*?\/\/ END SOLUTION/g)].map(
    ({ index, 0: { length } }) => [index, index + length] as const,
  );
  return (start, end) => spans.some(([from, to]) => start > from && end < to);
}

const abbreviate = (code: string) => code.replace(/\s+/g, ' ').slice(0, 80);
