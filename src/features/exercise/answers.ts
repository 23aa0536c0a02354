import { editorPath } from '../../grading/verdict/answer-file.ts';
import type { Difference, ExerciseId, Failure } from '../../grading/verdict/verdict.ts';
import type { Files, RunEvent, RunHandle, RunRequest } from '../../grading/sandbox/runner.ts';
import * as v from 'valibot';
import { changesBetween } from '../../lib/data/diff.ts';
import { showBriefly } from '../../grading/compiler/print.ts';
import { readTrace, type Trace } from '../../sim/index.ts';

/** A learner's current answers, by exercise: one, and those that it imports. */
export type Answers = Readonly<Record<ExerciseId, string>>;

/**
 * An answer and all answers that it imports, or undefined if it has not been started. @param read returns an answer if
 * there is one
 */
export function collectAnswers(
  exercise: ExerciseId,
  read: (exercise: ExerciseId) => string | undefined,
): Answers | undefined {
  const found: Record<ExerciseId, string> = {};
  const collect = (exercise: ExerciseId) => {
    const text = Object.hasOwn(found, exercise) ? undefined : read(exercise);
    if (text === undefined) return;
    found[exercise] = text;
    for (const [, , part] of text.matchAll(partsImported)) collect(part!);
  };
  collect(exercise);
  return Object.hasOwn(found, exercise) ? found : undefined;
}

const partsImported = /(['"])#exercise\/([\w-]+\/[\w-]+)\1/g;

/** The fields of a result. */
export type Told = Readonly<Record<string, unknown>>;

export type RunProgram = (request: RunRequest, onEvent: (event: RunEvent) => void) => RunHandle;

/** The page’s own file, which runs the answers. */
const mainFile = '/lab.ts';

/**
 * Runs answers in a worker, which is stopped if it hangs.
 *
 * @param main the text of the file that imports them, and passes its results to `tell` of `#course/page`
 * @param onTold gets each result. Check it: the answers run in the same worker, and may have changed it
 * @param onEnd gets a sentence and its failure if the program has failed. It is not called after a stop
 * @returns a function that stops the run
 */
export function runAnswers(
  answers: Answers,
  main: string,
  run: RunProgram,
  onTold: (result: Told) => void,
  onEnd: (sentence?: string, failure?: Failure) => void,
): () => void {
  const handle = run({ files: { ...filesOf(answers), [mainFile]: main }, entry: mainFile }, (event) => {
    if (event.kind === 'told') onTold((event.value ?? {}) as Told);
    if (event.kind !== 'ended') return;
    if (event.end.how === 'failed') onEnd(sentenceOn(event.end.failure), event.end.failure);
    if (event.end.how === 'finished') onEnd();
  });
  return () => handle.stop();
}

/** Lines of such a file: they collect what the answers export in `own`. The exercise itself comes last, and so it wins. */
export function importAnswers(exercise: ExerciseId, answers: Answers): string {
  const all = [...Object.keys(answers).filter((each) => each !== exercise), exercise];
  return `${all.map((each, nth) => `import * as own${nth} from '.${editorPath(each)}';`).join('\n')}
const own = { ${all.map((_, nth) => `...own${nth}`).join(', ')} };`;
}

/** Undefined if there is no run, or none that can be drawn. */
export function readRun(trace: unknown): Trace | undefined {
  try {
    return trace === undefined ? undefined : readTrace(trace);
  } catch {
    return undefined;
  }
}

/** Where the first wrong call of a run went wrong, with the two values. */
export interface WrongPlace extends Difference {
  /** The name of the function. */
  readonly of: string;
}

const call = v.object({ name: v.string(), result: v.any(), expected: v.any() });

/** @param told what `firstWrongCall` returned */
export function readWrong(told: unknown): WrongPlace | undefined {
  if (!v.is(call, told)) return undefined;
  const { name, result, expected } = told;
  const [first] = changesBetween(expected, result);
  const show = (value: unknown) => (value === undefined ? {} : { value: showBriefly(value) });
  if (!first) return undefined;
  const [was, is] = [show(first.before), show(first.after)];
  return {
    of: name,
    at: first.path,
    ...('value' in was && { expected: was.value }),
    ...('value' in is && { received: is.value }),
  };
}

export const endedWithoutRun = 'Your code exited before the simulation produced a run. Try again.';

/** Puts all files into one folder, so that they can import each other. Every line keeps its number. */
const filesOf = (answers: Answers): Files =>
  Object.fromEntries(
    Object.entries(answers).map(([exercise, text]) => [
      editorPath(exercise),
      text.replace(partsImported, (_, _quote, part: ExerciseId) => `'.${editorPath(part)}'`),
    ]),
  );

/** Why the answers did not run, and in which line. */
function sentenceOn({ message, line, file }: Failure & { readonly file?: string }): string {
  const where =
    file === undefined || file === mainFile || line === undefined ? '' : ` (${file.slice(1)}, line ${line})`;
  return `${message}${where}`;
}
