import type { Program } from 'acorn';
import { formatList } from '../../lib/text/format-list.ts';
import { nearest } from '../../lib/text/did-you-mean.ts';
import { asCompileError, parseModule, stripTypes } from '../compiler/compile.ts';
import { courseModules } from '../compiler/course-modules.ts';
import { exportedNames, nameOf } from '../compiler/ast.ts';
import { answerPath, isScenario } from './answer-file.ts';
import { partOf, type Imports, type Parts } from './dependencies.ts';
import type { ExerciseId, Failure } from './verdict.ts';

export { exportedNames };

/**
 * The modules that an answer may import: only those that its exercise lists. The course's own modules contain what
 * some exercises ask for: `#course/machines` exports a voter, which would reduce the exercise on voting to a single
 * line.
 */
export const answerModules = (listed: readonly string[]): readonly string[] => [
  '#course/unfinished',
  ...listed,
];

/** What an exercise requires of an answer's imports and exports. */
export interface Contract {
  /** Names that the suite imports from the answer. */
  readonly wanted: readonly string[];
  /** What the answer may import, and what each part that it can reach may import. */
  readonly mayImport: Imports;
}

export const contractOf = (exercise: ExerciseId, suite: string, mayImport: Imports): Contract => ({
  wanted: importedNames(parseModule(stripTypes(suite, 'suite'), 'suite'), `#exercise/${exercise}`),
  mayImport,
});

/**
 * Finds problems without running anything: the file is empty, does not compile, imports something that does not exist
 * or is not allowed, imports a part with one of these problems, or does not export what the tests import. A scenario is
 * read by its tests.
 */
export function precheck(
  exercise: ExerciseId,
  answer: string,
  { wanted, mayImport }: Contract,
  parts: Parts = {},
  importers: readonly ExerciseId[] = [],
): Failure | undefined {
  if (isScenario(exercise)) return undefined;
  const fail = (message: string, line?: number): Failure => ({
    kind: 'does-not-compile',
    name: 'SyntaxError',
    message,
    ...(line !== undefined && { line }),
  });
  if (answer.trim() === '') return fail('This file is empty. Reset restores the starter code.');

  let program: Program;
  const path = answerPath(exercise);
  try {
    program = parseModule(stripTypes(answer, path), path, answer);
  } catch (error) {
    const { message, line, column, frame } = asCompileError(error, answer, path);
    return { kind: 'does-not-compile', name: 'SyntaxError', message, line, column, frame };
  }

  // Removing the types leaves every statement on its line.
  const lineOf = (offset: number) => stripTypes(answer, exercise).slice(0, offset).split('\n').length;
  const allowed = answerModules(mayImport[exercise] ?? []);
  for (const { from, offset } of imports(program)) {
    if (!allowed.includes(from)) return fail(refusedImport(from, allowed), lineOf(offset));
    const part = partOf(from);
    if (part === undefined) continue;
    const chain = [...importers, exercise];
    if (chain.includes(part)) return fail(circle([...chain, part]), lineOf(offset));
    const broken = precheck(part, parts[part] ?? '', { wanted: [], mayImport }, parts, chain);
    if (broken) return fail(brokenPart(part, broken), lineOf(offset));
  }

  const exported = exportedNames(program);
  const missing = wanted.filter((name) => !exported.has(name) && !exported.has('*'));
  if (missing.length === 0) return undefined;
  const others = [...exported].filter((name) => !wanted.includes(name));
  return fail(
    `This file does not export ${formatList(missing.map((name) => `\`${name}\``))}, which the tests import. ` +
      whatToExport(missing, others),
  );
}

function whatToExport(missing: readonly string[], others: readonly string[]): string {
  const renamed = missing.map((name) => [nearest(name, others), name] as const);
  if (renamed.every(([other]) => other !== undefined))
    return `Rename ${formatList(renamed.map(([other, name]) => `\`${other}\` to \`${name}\``))}.`;
  return `Add \`export\` to ${missing.length === 1 ? 'its declaration' : 'their declarations'}. If your starter code didn’t have it, the exercise has changed: Reset gives you the new starter code and keeps your solution in the history.`;
}

/** @param chain each one imports the next, and the last one occurs twice */
const circle = (chain: readonly ExerciseId[]): string =>
  `These solutions have a circular import: ${chain.slice(chain.indexOf(chain.at(-1)!)).join(' → ')}. Remove one of the imports.`;

const brokenPart = (part: ExerciseId, { line, message }: Failure): string =>
  `This file imports your solution to ${part}, which has an error. ${line === undefined ? '' : `Line ${line} there: `}${message}`;

function refusedImport(from: string, allowed: readonly string[]): string {
  if (from === 'vitest') return `This file imports '${from}', which is only available to the tests.`;
  if ((courseModules as readonly string[]).includes(from))
    return `This file imports '${from}', which is only available in live examples. This exercise can import ${formatList(allowed)}.`;
  if (/^(node:.+|fs|path|os|crypto|util|events|assert|http)$/.test(from))
    return `This file imports '${from}', a Node module. Solutions also run in the browser, so this one can only import ${formatList(allowed)}.`;
  return `This file imports '${from}', which does not exist. An exercise is a single file, and this one can import ${formatList(allowed)}.`;
}

export function* imports(program: Program): Iterable<{ from: string; offset: number }> {
  for (const node of program.body) {
    if (
      node.type === 'ImportDeclaration' ||
      node.type === 'ExportAllDeclaration' ||
      node.type === 'ExportNamedDeclaration'
    ) {
      if (node.source) yield { from: String(node.source.value), offset: node.start };
    }
  }
}

function importedNames(program: Program, from: string): string[] {
  return program.body.flatMap((node) =>
    node.type === 'ImportDeclaration' && node.source.value === from
      ? node.specifiers.flatMap((specifier) =>
          specifier.type === 'ImportSpecifier'
            ? [nameOf(specifier.imported)]
            : specifier.type === 'ImportDefaultSpecifier'
              ? ['default']
              : [],
        )
      : [],
  );
}
