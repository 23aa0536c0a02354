/** The rules of AUTHORING.md for writing an exercise, as far as a program can check them. */
import { getLineInfo, type AnyNode } from 'acorn';
import { describe, expect, it } from 'vitest';
import { splitTaskAtRequirements } from '../../src/features/course/task-requirements.ts';
import {
  exerciseFilePaths,
  exerciseIds,
  readExerciseMetadata,
  readStub,
} from '../../src/grading/cli/catalogue.ts';
import { renderTaskHtml } from '../../src/grading/cli/render-task.ts';
import { childNodes } from '../../src/grading/compiler/ast.ts';
import { parseModule, stripTypes } from '../../src/grading/compiler/compile.ts';
import { isScenarioExercise } from '../../src/grading/verdict/solution-paths.ts';
import { readText } from '../../src/lib/node/read-text.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';

/** Each is one indivisible rule of a paper, so it can have a fifth requirement. */
const rulesFromPapers = ['raft/request-vote', 'raft/append-entries'];

/** The lines of the calls to `expect` and `assert` that have no second argument. */
function linesOfAssertionsWithoutMessage(source: string, path: string): number[] {
  const code = stripTypes(source, path);
  const visit = (node: AnyNode): number[] => [
    ...(node.type === 'CallExpression' &&
    node.callee.type === 'Identifier' &&
    ['expect', 'assert'].includes(node.callee.name) &&
    node.arguments.length < 2
      ? [getLineInfo(code, node.start).line]
      : []),
    ...childNodes(node as never).flatMap((child) => visit(child as never)),
  ];
  return visit(parseModule(code, path, source));
}

describe.each(exerciseIds(repoRoot).filter((id) => !isScenarioExercise(id)))('%s', (id) => {
  const stub = readStub(id, repoRoot);
  const task = renderTaskHtml(stub);
  const { suite } = exerciseFilePaths(id, repoRoot);

  it('has a stub of at most 100 lines', () => {
    expect(
      stub.trimEnd().split('\n').length,
      'Split the exercise into steps, or give the learner a part of it',
    ).toBeLessThanOrEqual(100);
  });

  it('has at most four requirements', () => {
    expect(
      splitTaskAtRequirements(task).points.length,
      'Teach one idea. Move the others to a later exercise',
    ).toBeLessThanOrEqual(rulesFromPapers.includes(id) ? 5 : 4);
  });

  it('has an example in its task', () => {
    expect(task, 'Show one example in a ```text block, before the requirements').toContain('<pre');
  });

  it('has an estimated time', () => {
    expect(
      readExerciseMetadata(id, repoRoot).minutes ?? 0,
      `Write "minutes" in test/exercises/${id}/about.json`,
    ).toBeGreaterThan(0);
  });

  it('has a message for every assertion', () => {
    expect(
      linesOfAssertionsWithoutMessage(readText(suite), suite),
      `State the consequence, as in assert(isOk, 'Order 7 was shipped twice.'), in these lines of ${suite}`,
    ).toEqual([]);
  });

  it('doesn’t test keys that every JavaScript object inherits', () => {
    expect(readText(suite), `${suite} tests the language, not the subject`).not.toMatch(
      /['"`](constructor|__proto__|toString)['"`]/,
    );
  });
});
