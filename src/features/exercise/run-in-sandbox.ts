import { solutionPathInEditor } from '../../grading/verdict/solution-paths.ts';
import type { ExerciseId, Failure } from '../../grading/verdict/verdict.ts';
import type { SourceFiles, RunEvent, RunHandle, RunRequest } from '../../grading/sandbox/runner-types.ts';
import { readTrace, type Trace } from '../../sim/index.ts';
import type * as programs from '../../systems/harness/programs.ts';

/** Source code by exercise ID: one solution, and the solutions that it imports. */
export type SolutionSources = Readonly<Record<ExerciseId, string>>;

/**
 * Collects a solution and its transitive `#exercise/…` imports.
 *
 * @param read returns an exercise's code, or undefined if it hasn't been started
 * @returns undefined if `exercise` itself hasn't been started
 */
export function collectSolutions(
  exercise: ExerciseId,
  read: (exercise: ExerciseId) => string | undefined,
): SolutionSources | undefined {
  const found: Record<ExerciseId, string> = {};
  const collect = (exercise: ExerciseId) => {
    const text = Object.hasOwn(found, exercise) ? undefined : read(exercise);
    if (text === undefined) return;
    found[exercise] = text;
    for (const [, , part] of text.matchAll(exerciseImportPattern)) collect(part!);
  };
  collect(exercise);
  return Object.hasOwn(found, exercise) ? found : undefined;
}

const exerciseImportPattern = /(['"])#exercise\/([\w-]+\/[\w-]+)\1/g;

/** An unvalidated result that a program in the sandbox passed to `postResult`. */
export type UnvalidatedSandboxOutput = Readonly<Record<string, unknown>>;

export type SandboxProgramRunner = (request: RunRequest, onEvent: (event: RunEvent) => void) => RunHandle;

/** The generated entry file, which imports the solutions. */
const mainFile = '/lab.ts';

/** Nothing shows a simulation's console output, and formatting it can take longer than the run. */
const muteConsole = 'for (const method in console) console[method] = () => {};';

/**
 * Runs solutions in the sandbox, which stops them if they hang.
 *
 * @param main the source of the entry file, which passes its results to `postResult` from `#course/page`
 * @param onResult receives each result. Validate it: the solutions run in the same worker and can tamper with
 * it
 * @param onEnd receives a message and the failure if the program failed, and only a message if the runner didn't
 * start. It isn't called after a stop
 * @returns a function that stops the run
 */
export function runInSandbox(
  solutions: SolutionSources,
  main: string,
  run: SandboxProgramRunner,
  onResult: (result: UnvalidatedSandboxOutput) => void,
  onEnd: (message?: string, failure?: Failure) => void,
): () => void {
  const files = { ...filesOf(solutions), [mainFile]: `${muteConsole}${main}` };
  const handle = run({ files, entry: mainFile }, (event) => {
    if (event.kind === 'result') onResult((event.value ?? {}) as UnvalidatedSandboxOutput);
    if (event.kind !== 'ended') return;
    if (event.end.status === 'failed') onEnd(formatFailure(event.end.failure), event.end.failure);
    if (event.end.status === 'unavailable') onEnd(event.end.message);
    if (event.end.status === 'finished') onEnd();
  });
  return () => handle.stop();
}

type Programs = typeof programs;

/**
 * Generates an entry file that calls one of the harness's programs. Keep logic out of this string, where the
 * type checker can't see it.
 *
 * @param request must be JSON
 */
export const programSource = <Name extends keyof Programs>(
  name: Name,
  request: Parameters<Programs[Name]>[1],
  exercise: ExerciseId,
  solutions: SolutionSources = {},
): string => `
import { postResults } from '#course/page';
import { ${name} } from '#course/harness';
${generateSolutionImports(exercise, solutions)}
await postResults(${name}(solution, ${JSON.stringify(request)}));
`;

/**
 * Generates the lines of an entry file that merge all the solutions' exports into `solution`. The exports of
 * `exercise` take precedence.
 */
export function generateSolutionImports(exercise: ExerciseId, solutions: SolutionSources = {}): string {
  const all = [...Object.keys(solutions).filter((each) => each !== exercise), exercise];
  return `${all.map((each, index) => `import * as exports${index} from '.${solutionPathInEditor(each)}';`).join('\n')}
const solution = { ${all.map((_, index) => `...exports${index}`).join(', ')} };`;
}

/** Validates a trace from the sandbox. Returns undefined if it's missing or malformed. */
export function parseTrace(trace: unknown): Trace | undefined {
  try {
    return trace === undefined ? undefined : readTrace(trace);
  } catch {
    return undefined;
  }
}

export const exitedEarlyMessage = 'Your code exited before the simulation produced a run. Try again.';

/** Puts all files in one folder and rewrites their imports. Line numbers don't change. */
const filesOf = (solutions: SolutionSources): SourceFiles =>
  Object.fromEntries(
    Object.entries(solutions).map(([exercise, text]) => [
      solutionPathInEditor(exercise),
      text.replace(
        exerciseImportPattern,
        (_, _quote, part: ExerciseId) => `'.${solutionPathInEditor(part)}'`,
      ),
    ]),
  );

/** Formats a failure's message with its file and line. */
function formatFailure({ message, line, file }: Failure & { readonly file?: string }): string {
  const where =
    file === undefined || file === mainFile || line === undefined ? '' : ` (${file.slice(1)}, line ${line})`;
  return `${message}${where}`;
}
