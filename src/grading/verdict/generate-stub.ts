/**
 * Generates the starter code from the reference solution, so that the two always match. The learner's part is
 * between `// BEGIN SOLUTION: what to do` and `// END SOLUTION` (nbgrader's convention). A line `// GIVEN`
 * between them keeps the lines before it, and leaves nothing to do.
 *
 * @throws Error with the line number, if a marker is unmatched or has no description
 */
export const generateStub = (solution: string): string =>
  insertImport(replaceSolutions(solution, '//', (todo) => `unfinished('${todo.replaceAll("'", "\\'")}');`));

/**
 * Generates starter code that has a bug to fix. Each marked block in which `buggy` differs from the solution is kept,
 * without the solution's comments, which would explain the fix. The other blocks are left to do, as in `generateStub`.
 *
 * @throws Error if `buggy` changes no block, or has lost a marker
 */
export function generateBuggyStub(solution: string, buggy: string): string {
  const blockPattern = /^ *\/\/ BEGIN SOLUTION.*\n([\s\S]*?)^ *\/\/ END SOLUTION.*\n/gm;
  const correctBlocks = [...solution.matchAll(blockPattern)].map(([, code]) => code!);
  let index = 0;
  const source = buggy.replace(blockPattern, (block, code: string) => {
    const correct = correctBlocks[index++] ?? '';
    return code === correct
      ? block
      : code.replace(/^ *\/\/.*\n/gm, (line) => (correct.includes(line) ? '' : line));
  });
  if (source === buggy || index !== correctBlocks.length)
    throw new Error(
      'The bug must change code between BEGIN SOLUTION and END SOLUTION, and keep those markers.',
    );
  return source.includes('// BEGIN SOLUTION') ? generateStub(source) : source;
}

/**
 * Like `generateStub`, for a scenario, whose comments start with `#`. Its tests look for the “To do” line.
 */
export const generateScenarioStub = (solution: string): string =>
  replaceSolutions(solution, '#', (todo) => `# To do: ${todo}`);

/** Inserts a `Lesson:` comment after the stub's first comment, which describes the task. */
export const addLessonCommentToStub = (stub: string, lesson: string): string =>
  stub.startsWith('#')
    ? stub.replace(/^(#.*\n)+/, `$&\n# Lesson: ${lesson}\n`)
    : stub.replace(/^\/\*\*[\s\S]*?\*\/\n/, `$&// Lesson: ${lesson}\n`);

/** Removes the stub markers from a reference solution, for display. */
export const withoutStubMarkers = (solution: string): string =>
  solution.replace(/^\s*(\/\/|#) (BEGIN SOLUTION|END SOLUTION|GIVEN).*\n/gm, '');

function replaceSolutions(solution: string, comment: string, unfinished: (todo: string) => string): string {
  const out: string[] = [];
  let openedAt: number | undefined;
  /** The stub's replacement for the open block, and the block's lines so far. */
  let replacement: readonly string[] = [];
  let block: string[] = [];
  const begins = new RegExp(`^(\\s*)${comment} BEGIN SOLUTION:?\\s*(.*)$`);
  const givenMarker = new RegExp(`^\\s*${comment} GIVEN$`);
  const ends = new RegExp(`^\\s*${comment} END SOLUTION\\s*$`);
  solution.split('\n').forEach((text, index) => {
    const begin = begins.exec(text);
    const given = givenMarker.test(text);
    const end = ends.test(text);
    const fail = (problem: string) => {
      throw new Error(`Line ${index + 1}: ${problem}`);
    };
    if (begin) {
      if (openedAt !== undefined)
        fail(`BEGIN SOLUTION inside the one opened on line ${openedAt}. Close that first.`);
      if (!begin[2])
        fail(
          `BEGIN SOLUTION has no description. Write what the learner has to do: \`${comment} BEGIN SOLUTION: reject …\`.`,
        );
      replacement = [`${begin[1]}${unfinished(begin[2]!)}`];
      block = [];
      openedAt = index + 1;
    } else if (end) {
      if (openedAt === undefined) fail('END SOLUTION without a BEGIN SOLUTION.');
      out.push(...replacement);
      openedAt = undefined;
    } else if (openedAt === undefined) out.push(text);
    else if (given) replacement = [...block];
    else block.push(text);
  });
  if (openedAt !== undefined)
    throw new Error(`Line ${openedAt}: BEGIN SOLUTION is never closed. Write ${comment} END SOLUTION.`);
  return out.join('\n');
}

function insertImport(stub: string): string {
  if (!stub.includes('unfinished(')) return stub;
  const leadingComment = /^\s*\/\*\*[\s\S]*?\*\/\n/.exec(stub)?.[0] ?? '';
  const rest = stub.slice(leadingComment.length).replace(/^\n+/, '');
  const line = "import { unfinished } from '#course/unfinished';\n";
  return `${leadingComment}${line}${rest.startsWith('import ') ? '' : '\n'}${rest}`;
}
