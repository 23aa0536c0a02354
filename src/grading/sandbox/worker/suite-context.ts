import type { Guard } from '../../compiler/loop-guard.ts';
import { createRecorder, isRestart } from '../../differential/call-recorder.ts';
import { fuzzCalls } from '../../differential/fuzz-calls.ts';
import type { Exports } from '../../differential/oracle.ts';
import { callsOfGame, runStatefulTests, type StatefulTest } from '../../differential/stateful-test.ts';
import { classResultConverter } from '../../verdict/class-results.ts';
import { silently } from '../../verdict/vitest-runner.ts';

type Load = () => Promise<Exports>;

/** The modules of one exercise. Each loader evaluates its module only once. */
export interface ExerciseModules {
  readonly answer: Load;
  /** A second instance of the learner's module, which shares no variables with the first. */
  readonly restartedAnswer: Load;
  /** The reference solution, then its variants. Empty for a scenario. */
  readonly right: readonly Load[];
  /** The exercise's `play.ts`, if it has one. */
  readonly play: Load | undefined;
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
export function createSuiteContext(guard: Guard, modules: ExerciseModules) {
  const recorder = createRecorder(
    guard,
    classResultConverter(modules.learnerCode, modules.specificationCode),
  );
  const loadPlay = async () => ((await modules.play?.())?.['play'] ?? {}) as StatefulTest<Exports>;
  /** Most solutions pass, so the correct ones are loaded only for a failure, and for the last test. */
  const loadRight = async () => {
    if (modules.right.length === 0 || recorder.canCompare) return;
    const [reference, ...variants] = await Promise.all(modules.right.map((load) => load()));
    const { seen = {}, mayAskAgain = false } = await loadPlay();
    recorder.compareWith({ reference: reference!, variants, seen, mayAskAgain });
  };
  const play = async () => {
    await loadRight();
    const exports = await modules.answer();
    const answer = recorder.watch(exports);
    // What a process remembers only in its memory is gone after a restart.
    if (Object.keys(exports).some(isRestart)) recorder.restartWith(await silently(modules.restartedAnswer));
    const reference = await modules.right[0]!();
    const table = { answer, reference, recorder, guard, pause };
    const play = await loadPlay();
    await fuzzCalls({
      ...table,
      examples: recorder.examples,
      triesOrders: play.triesOrders,
      played: await callsOfGame(play, reference, table),
      code: modules.solutionsCode,
    });
    if (play.begin) await runStatefulTests(play, table);
  };
  return {
    recorder,
    loadRight,
    /** What the helpers in `#suite` get from `inject`. */
    provided: { blame: guard.enter, note: recorder.note, withoutExamples: recorder.withoutExamples, play },
  };
}
