import type { LoopGuard } from '../../compiler/loop-guard.ts';
import { createCallRecorder } from '../../verdict/call-recorder.ts';
import { createInstanceConverter } from '../../verdict/instances-to-plain-data.ts';

export interface ExerciseCode {
  /** The text of the learner's solution and of the solutions that it imports. */
  readonly learnerCode: string;
  /** The names of the fields that the suite and the reference solution use. */
  readonly fieldNames: readonly string[];
}

/** Sets up the call recorder for one run of a suite, in the sandbox or under plain Vitest. */
export function createSuiteContext(guard: LoopGuard, { learnerCode, fieldNames }: ExerciseCode) {
  const recorder = createCallRecorder(guard, createInstanceConverter(learnerCode, fieldNames));
  return {
    recorder,
    /** What the helpers in `#suite` get from `inject`. */
    provided: {
      reportLine: recorder.reportLine,
      recordStep: recorder.note,
      nameLastStep: recorder.nameLastStep,
      reportProgress: guard.reportProgress,
      clearSteps: recorder.clearSteps,
    },
  };
}
