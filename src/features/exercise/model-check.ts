import * as v from 'valibot';
import type { CounterexamplePath, Counterexample, ModelCheckResult } from '../../systems/harness/index.ts';
import { boundedArraySchema, truncatedStringSchema } from '../../grading/sandbox/parse-message.ts';
import type { ExerciseId, Failure } from '../../grading/verdict/verdict.ts';
import { readTrace, type Trace } from '../../sim/index.ts';
import {
  parseTrace,
  programSource,
  runInSandbox,
  type SolutionSources,
  type SandboxProgramRunner,
  type UnvalidatedSandboxOutput,
} from './run-in-sandbox.ts';

/** A model checker result, with the details that the page shows. */
export interface ModelCheckReport extends Omit<ModelCheckResult, 'counterexample'> {
  readonly counterexample?: Counterexample & {
    /** The same interleaving with the reference solution. */
    readonly referenceTrace?: Trace;
  };
  /** An earlier counterexample, replayed with this solution, which passes it. */
  readonly passingReplay?: Trace;
}

const count = v.pipe(v.number(), v.safeInteger());

/** The learner's code runs in the same worker, so the result is untrusted. */
const resultSchema = v.object({
  subject: v.string(),
  bounds: v.string(),
  stateCount: count,
  isComplete: v.boolean(),
  fallbacks: boundedArraySchema(truncatedStringSchema, 100),
  counterexample: v.optional(
    v.object({
      message: v.string(),
      interleavings: v.optional(v.object({ all: count, violating: count })),
      counterexamplePath: v.object({ modelIndex: count, script: v.array(v.any()), until: count }),
      trace: v.pipe(v.unknown(), v.transform(readTrace)),
    }),
  ),
}) satisfies v.GenericSchema<unknown, ModelCheckResult>;

/**
 * Runs the explicit-state model checker on the learner's solution in the sandbox.
 *
 * @param onResult receives the result, or a message that says why there is none and the program's failure, if
 * any
 * @param previous an earlier counterexample, replayed if the search finds none
 * @returns a function that stops the search
 */
export function startModelCheck(
  exercise: ExerciseId,
  solutions: SolutionSources,
  run: SandboxProgramRunner,
  onResult: (report: ModelCheckReport | string, failure?: Failure) => void,
  previous?: CounterexamplePath,
): () => void {
  let hasResult = false;
  const onValue = (value: UnvalidatedSandboxOutput) => {
    const report = parseReport(value);
    if (!report || hasResult) return;
    hasResult = true;
    onResult(report);
  };
  return runInSandbox(
    solutions,
    programSource('modelCheckProgram', { exercise, previous }, exercise, solutions),
    run,
    onValue,
    (message, failure) => {
      if (!hasResult)
        onResult(
          message ?? 'Your code exited before the model checker finished. Click Check to try again.',
          failure,
        );
    },
  );
}

function parseReport(value: UnvalidatedSandboxOutput): ModelCheckReport | undefined {
  const read = v.safeParse(resultSchema, value);
  if (!read.success) return undefined;
  const { counterexample, ...report } = read.output;
  const passingReplay = parseTrace(value['passingReplay']);
  if (!counterexample) return { ...report, ...(passingReplay && { passingReplay }) };
  const referenceTrace = parseTrace(value['referenceTrace']);
  return { ...report, counterexample: { ...counterexample, ...(referenceTrace && { referenceTrace }) } };
}
