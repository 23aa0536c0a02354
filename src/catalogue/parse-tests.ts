/** Finds a suite's tests in its source. Running it instead would load the learner's solution and the simulator. */
import { format } from 'node:util';
import { getLineInfo, type AnyNode, type CallExpression } from 'acorn';
import { ContentError } from '../lib/node/content-error.ts';
import { childNodes } from '../grading/compiler/ast.ts';
import { CompileError, parseModule, stripTypes } from '../grading/compiler/compile.ts';
import {
  buggyClusterTest,
  correctClusterTest,
  type DeclaredTest,
  type ExerciseTestMeta,
} from '../grading/verdict/test-meta.ts';

const testFunctions = new Set(['describe', 'it', 'test', 'dependentTest']);

const example = "{ meta: { requirement: 1, hint: 'A sentence.' } }";

/**
 * Lists a suite's tests in Vitest's order. Besides the functions above, any helper that's called like `it`, with a
 * name first and a function last, counts as one test.
 *
 * @throws ContentError with the file, the line and the test, if a name or `meta` is invalid or isn't a literal
 */
export function parseTests(source: string, path: string, parsed = parseSource(source, path)): DeclaredTest[] {
  const { code, program } = parsed;
  const tests: DeclaredTest[] = [];
  visitBlock(program.body, undefined);
  return tests;

  function fail(node: AnyNode, test: string | undefined, problem: string): never {
    const { line } = getLineInfo(code, node.start);
    throw new ContentError(`${path}:${line}: ${test === undefined ? '' : `in “${test}”: `}${problem}`);
  }

  function visitBlock(statements: readonly AnyNode[], group: DeclaredTest | undefined): void {
    for (const statement of statements) {
      const call = statement.type === 'ExpressionStatement' ? statement.expression : undefined;
      if (call?.type === 'CallExpression' && definesTests(call)) visitCall(call, group);
      else if (!statement.type.endsWith('Declaration') && containsTests(statement))
        fail(
          statement,
          group?.name,
          'A test can’t be defined in a loop or a condition. Write out each test, or use `it.each`.',
        );
    }
  }

  function visitCall(call: CallExpression, group: DeclaredTest | undefined): void {
    const { name: callee, table } = calleeOf(call);
    const fullName = (name: string) => (group ? `${group.name} › ${name}` : name);
    const add = (test: DeclaredTest) => {
      if (tests.some(({ name }) => name === test.name))
        fail(call, test.name, 'An earlier test has the same name. Rename one of them.');
      tests.push(test);
    };

    if (callee === 'defineScenarioTests') {
      const own = readMeta(call.arguments[1], buggyClusterTest.name);
      add({ name: fullName(buggyClusterTest.name), meta: { ...group?.meta, ...own } });
      add({ name: fullName(correctClusterTest.name), meta: { ...group?.meta, ...correctClusterTest.meta } });
      return;
    }

    // A trailing number is a timeout.
    const [title = call, ...rest] = call.arguments.filter((each) => typeof literalValue(each) !== 'number');
    const template = literalValue(title);
    if (typeof template !== 'string') fail(title, group?.name, 'Write the test’s name as a string literal.');
    const meta = { ...group?.meta, ...readMeta(rest.length > 1 ? rest[0] : undefined, fullName(template)) };
    const body = rest.at(-1);
    for (const name of (table ? namesOfRows(template, table) : [template]).map(fullName)) {
      if (callee !== 'describe') add({ name, meta });
      else if (isFunction(body))
        visitBlock(
          body.body.type === 'BlockStatement'
            ? body.body.body
            : [{ ...body.body, type: 'ExpressionStatement', expression: body.body }],
          { name, meta },
        );
      else fail(call, name, 'Write the function of this `describe` block inline.');
    }
  }

  function readMeta(options: AnyNode | undefined, test: string): ExerciseTestMeta {
    if (options === undefined) return {};
    const properties = (node: AnyNode) =>
      propertiesOf(node) ?? fail(node, test, `Write the options inline, for example ${example}.`);
    const meta: ExerciseTestMeta = {};
    for (const [option, node] of properties(options)) {
      if (option === 'hint' || option === 'requirement')
        fail(node, test, `Move \`${option}\` into \`meta\`, for example ${example}.`);
      if (option !== 'meta') continue;
      for (const [key, field] of properties(node)) {
        const value = literalValue(field);
        if (key === 'requirement') {
          if (typeof value !== 'number' || !Number.isInteger(value) || value < 1)
            fail(field, test, 'Write `requirement` as its position in the task’s list, starting at 1.');
          meta.requirement = value;
        } else if (key === 'hint') {
          if (![value].flat().every((hint) => typeof hint === 'string' && hint.trim() !== ''))
            fail(field, test, 'Write `hint` as a string literal that isn’t empty, or as a list of them.');
          meta.hint = value as string | string[];
        } else fail(field, test, `\`meta\` has no field \`${key}\`. Use \`requirement\` or \`hint\`.`);
      }
    }
    return meta;
  }

  /** The names that `it.each(table)(template)` generates. Values that aren't in the name can be any expression. */
  function namesOfRows(template: string, table: AnyNode): readonly string[] {
    const unsupported = (node: AnyNode) =>
      fail(
        node,
        template,
        'Write the table of `each` as an inline array, and put only literals in the name, with %s, %d or %i.',
      );
    if (table.type !== 'ArrayExpression') return unsupported(table);
    return table.elements.map((row) => {
      if (row === null || row.type === 'SpreadElement') return unsupported(table);
      const cells = row.type === 'ArrayExpression' ? [...row.elements] : [row];
      return template.replace(/%[a-zA-Z%#$]|\$\w/g, (placeholder) => {
        const value = literalValue(cells.shift());
        const isSupported = /%[sdi]/.test(placeholder) && value !== undefined && !Array.isArray(value);
        return isSupported ? format(placeholder, value) : unsupported(row);
      });
    });
  }
}

/** @throws ContentError with the file and the line of a syntax error */
export function parseSource(source: string, path: string) {
  try {
    const code = stripTypes(source, path);
    return { code, program: parseModule(code, path, source) };
  } catch (error) {
    if (!(error instanceof CompileError)) throw error;
    throw new ContentError(`${path}:${error.line}: ${error.message}`);
  }
}

/** The function at the start of a chain such as `it.skipIf(…).each(table)(…)`, and the table if it has one. */
function calleeOf({ callee }: CallExpression): { readonly name: string; readonly table?: AnyNode } {
  let node: AnyNode = callee;
  let table: AnyNode | undefined;
  for (;;) {
    if (node.type === 'MemberExpression') node = node.object;
    else if (node.type === 'TaggedTemplateExpression') [table, node] = [node.quasi, node.tag];
    else if (node.type === 'CallExpression') {
      const method = node.callee.type === 'MemberExpression' ? node.callee.property : undefined;
      if (method?.type === 'Identifier' && ['each', 'for'].includes(method.name)) table = node.arguments[0];
      node = node.callee;
    } else return { name: node.type === 'Identifier' ? node.name : '', table };
  }
}

function definesTests(call: CallExpression): boolean {
  const { name } = calleeOf(call);
  return (
    testFunctions.has(name) ||
    name === 'defineScenarioTests' ||
    (call.callee.type === 'Identifier' &&
      typeof literalValue(call.arguments[0]) === 'string' &&
      isFunction(call.arguments.at(-1)))
  );
}

const containsTests = (node: AnyNode): boolean =>
  (node.type === 'CallExpression' && testFunctions.has(calleeOf(node).name)) ||
  childNodes(node as never).some((child) => containsTests(child as never));

const isFunction = (node: AnyNode | undefined) =>
  node?.type === 'ArrowFunctionExpression' || node?.type === 'FunctionExpression';

/** The value of a literal or an array of literals. Undefined for any other expression. */
function literalValue(node: AnyNode | null | undefined): unknown {
  if (node?.type === 'Literal') return node.value;
  if (node?.type === 'TemplateLiteral' && node.expressions.length === 0) return node.quasis[0]!.value.cooked;
  if (node?.type === 'ArrayExpression') return node.elements.map(literalValue);
  if (node?.type !== 'UnaryExpression' || node.operator !== '-') return undefined;
  const value = literalValue(node.argument);
  return typeof value === 'number' ? -value : undefined;
}

/** The names and values of an object literal. Undefined for any other expression, or if a name isn't known. */
function propertiesOf(node: AnyNode): readonly (readonly [string, AnyNode])[] | undefined {
  if (node.type !== 'ObjectExpression') return undefined;
  const properties: [string, AnyNode][] = [];
  for (const each of node.properties) {
    if (each.type !== 'Property' || each.computed) return undefined;
    const { key, value } = each;
    properties.push([key.type === 'Identifier' ? key.name : String(literalValue(key)), value]);
  }
  return properties;
}
