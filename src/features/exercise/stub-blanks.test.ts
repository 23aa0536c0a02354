import { describe, expect, it } from 'vitest';
import { findStubBlanks, extractFunctionSource, findFunctionLine, countTaskLines } from './stub-blanks.ts';

const stub = `/**
 * Write it.
 */
import { unfinished } from '#course/unfinished';

export type Term = number;

/** Given. */
export const isNew = (term: Term) => term > 0;

/** Compares two logs. */
export function compare(
  one: Term,
  { other }: { other: Term },
): boolean {
  unfinished('compare the logs\\' ends');
}

export class Service {
  count = 0;

  onStart(): void {
    const isNew = (count: number) => ({
      count,
    });
    if (this.count > 0) return;
    unfinished('begin');
  }
}
`;

describe('the functions to write in a stub', () => {
  it('are those that call unfinished, each with its description', () => {
    expect(findStubBlanks(stub)).toEqual([
      { name: 'compare', todo: "compare the logs' ends" },
      { name: 'onStart', todo: 'begin' },
    ]);
  });

  it('are found again in the learner’s code', () => {
    expect(findFunctionLine(stub, 'compare')).toBe(12);
    expect(findFunctionLine(stub, 'isNew')).toBe(9);
    expect(findFunctionLine(stub, 'gone')).toBeUndefined();
  });

  it('can be read one by one, and methods lose the indent of their class', () => {
    expect(extractFunctionSource(stub, 'compare')).toMatch(/^export function compare\([\s\S]*\n\}$/);
    expect(extractFunctionSource(stub, 'onStart')).toMatch(/^onStart\(\): void \{\n {2}const [\s\S]*\n\}$/);
  });
});

it.each([
  ['/**\n * A task.\n */\n// Lesson: a.mdx\n/** A type. */\n', 4],
  ['# A task.\n# More.\n\n# A comment.\n', 2],
  ['const x = 1;\n/** Not a task. */\n', 0],
])('counts the lines of the task in %j', (code, lines) => expect(countTaskLines(code)).toBe(lines));
