import type { LoopGuard } from '../../compiler/loop-guard.ts';
import { createCallRecorder, isRestartFunction } from '../../differential/call-recorder.ts';
import { fuzzCalls } from '../../differential/fuzz-calls.ts';
import type { ExportedValues } from '../../differential/oracle.ts';
import { createInstanceConverter } from '../../verdict/instances-to-plain-data.ts';
import { withoutConsoleOutput } from '../../verdict/vitest-runner.ts';

type Load = () => Promise<ExportedValues>;

/** The modules of one exercise. Each loader evaluates its module only once. */
export interface ExerciseModuleLoaders {
  readonly solution: Load;
  /** A second instance of the learner's module, which shares no variables with the first. */
  readonly restartedSolution: Load;
  /** The reference solution, then its variants. Empty for a scenario. */
  readonly references: readonly Load[];
  /** The text of the learner's solution and of the solutions that it imports. */
  readonly learnerCode: string;
  /** The text of the suite and the reference solution. */
  readonly specificationCode: string;
  /** The text of the learner's solution, the reference solution and its variants. The fuzzer tries their literals. */
  readonly solutionsCode: string;
}

const { setTimeout } = globalThis;
const pause = () => new Promise((resolve) => setTimeout(resolve));

/** Sets up differential testing for one run of a suite, in the sandbox or under plain Vitest. */
export function createSuiteContext(guard: LoopGuard, modules: ExerciseModuleLoaders) {
  const recorder = createCallRecorder(
    guard,
    createInstanceConverter(modules.learnerCode, modules.specificationCode),
  );
  /** Loads the correct solutions lazily: only a failure and the randomized test need them. */
  const loadReferences = async () => {
    if (modules.references.length === 0 || recorder.canCompare) return;
    const [reference, ...variants] = await Promise.all(modules.references.map((load) => load()));
    recorder.compareWith({ reference: reference!, variants });
  };
  const runRandomizedTest = async () => {
    await loadReferences();
    const exports = await modules.solution();
    const solution = recorder.watch(exports);
    // A restart must lose whatever the solution keeps in module variables.
    if (Object.keys(exports).some(isRestartFunction))
      recorder.restartWith(await withoutConsoleOutput(modules.restartedSolution));
    const reference = await modules.references[0]!();
    const { examples } = recorder;
    await fuzzCalls({ solution, reference, recorder, guard, pause, examples, code: modules.solutionsCode });
  };
  return {
    recorder,
    loadReferences,
    /** What the helpers in `#suite` get from `inject`. */
    provided: {
      reportLine: recorder.reportLine,
      recordStep: recorder.note,
      reportProgress: guard.progress,
      clearSteps: recorder.clearSteps,
      withoutExamples: recorder.withoutExamples,
      runRandomizedTest,
    },
  };
}
