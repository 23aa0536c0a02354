import { describe, expect, it } from 'vitest';
import { generateBuggyStub, generateScenarioStub, generateStub } from './generate-stub.ts';

it('replaces the solution with an unfinished part, and adds the import that it needs', () => {
  const solution = `/** Adds. */
import type { Sum } from './sum.ts';

export function add(a: number): Sum {
  // BEGIN SOLUTION: add one, don't subtract
  return a + 1;
  // END SOLUTION
}
`;
  expect(generateStub(solution)).toBe(`/** Adds. */
import { unfinished } from '#course/unfinished';
import type { Sum } from './sum.ts';

export function add(a: number): Sum {
  unfinished('add one, don\\'t subtract');
}
`);
});

it('keeps what is given in a solution', () => {
  const solution = `/** Adds. */
import { add } from './add.ts';

function sum(a: number, b: number): number {
  // BEGIN SOLUTION: add them
  return add(a, b);
  // GIVEN
  // END SOLUTION
}
`;
  expect(generateStub(solution)).toBe(`/** Adds. */
import { add } from './add.ts';

function sum(a: number, b: number): number {
  return add(a, b);
}
`);
});

it('leaves a comment in a scenario that says what to do', () => {
  const solution = `# The task.
system hunt-ferry

# BEGIN SOLUTION: write what happens
crash n1
# END SOLUTION
until 1s
`;
  expect(generateScenarioStub(solution)).toBe(`# The task.
system hunt-ferry

# To do: write what happens
until 1s
`);
});

it.each([
  ['never closed', '// BEGIN SOLUTION: x\n1', /Line 1: BEGIN SOLUTION is never closed/],
  ['never opened', '1\n// END SOLUTION', /Line 2: END SOLUTION without/],
  ['opened twice', '// BEGIN SOLUTION: x\n// BEGIN SOLUTION: y\n', /Line 2: .* line 1/],
  ['without a description', '// BEGIN SOLUTION\n// END SOLUTION', /Line 1: .*has no description/],
])('rejects a marker that is %s, and names the line', (_name, solution, message) => {
  expect(() => generateStub(solution)).toThrow(message);
});

describe('starter code with a bug', () => {
  const block = (name: string, code: string) =>
    `function ${name}() {\n  // BEGIN SOLUTION: write ${name}\n${code}\n  // END SOLUTION\n}\n`;
  const solution = block('f', '  // This explains the fix.\n  save();\n  reply();');
  const buggy = block('f', '  // This explains the fix.\n  // Reply early.\n  reply();\n  save();');
  const stub = 'function f() {\n  // Reply early.\n  reply();\n  save();\n}\n';

  it('keeps the buggy block and its own comments, and imports nothing', () => {
    expect(generateBuggyStub(solution, buggy)).toBe(stub);
  });

  it('leaves the other blocks to do', () => {
    const other = block('g', '  return 1;');
    expect(generateBuggyStub(solution + other, buggy + other)).toBe(
      `import { unfinished } from '#course/unfinished';\n\n${stub}function g() {\n  unfinished('write g');\n}\n`,
    );
  });

  it('rejects a bug that is outside the blocks, or that removes a marker', () => {
    expect(() => generateBuggyStub(solution, `bug();\n${solution}`)).toThrow(/must change code between/);
    expect(() => generateBuggyStub(solution + solution, buggy + stub)).toThrow(/keep those markers/);
  });
});
