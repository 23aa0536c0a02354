import { config, provide, setFile } from './vitest-state.ts';
import { startTests } from '@vitest/runner';
import * as vitest from 'vitest';
import { answerPath } from '../../verdict/answer-file.ts';
import type { Exports } from '../../differential/oracle.ts';
import { callsOfGame, runStatefulTests, type StatefulTest } from '../../differential/stateful-test.ts';
import { journallingRunner, silently } from '../../verdict/vitest-runner.ts';
import { limits } from '../../verdict/limits.ts';
import { comparePlainCopies } from '../../verdict/matchers.ts';
import { fuzzCalls } from '../../differential/fuzz-calls.ts';
import { partOf, playPath, rightPath } from '../../verdict/dependencies.ts';
import { createRecorder, isRestart } from '../../differential/call-recorder.ts';
import * as suite from '../../verdict/suite.ts';
import { asModule, createModules, type Builtins } from './modules.ts';
import type { Grade } from './serve.ts';

comparePlainCopies();

const { setTimeout } = globalThis;
const pause = () => new Promise((resolve) => setTimeout(resolve));

/** The modules that a suite may import besides those of the course. */
export const testBuiltins: Builtins = {
  '#suite': () => asModule(suite),
  vitest: () => asModule(vitest),
};

/** Grades one answer with Vitest's own runner and expectations, and the unmodified suite. */
export const grade: Grade = async ({ exercise, program, right, seed }, say, guard, builtins) => {
  const recorder = createRecorder(guard);
  const modules = createModules(program, builtins, guard, (exports, specifier) =>
    partOf(specifier) === undefined ? exports : recorder.watch(exports),
  );
  const hasPlay = Object.hasOwn(program.modules, playPath);
  const loadPlay = async () =>
    (hasPlay ? (await modules.load(playPath))['play'] : {}) as StatefulTest<Exports>;
  /** Most answers pass, so the right ones are loaded only for a failure, and for the last test. */
  const loadRight = async () => {
    if (right === 0 || recorder.canCompare) return;
    const [reference, ...variants] = await Promise.all(
      Array.from({ length: right }, (_, nth) => modules.load(rightPath(nth))),
    );
    const { seen = {}, mayAskAgain = false } = await loadPlay();
    recorder.compareWith({ reference: reference!, variants, seen, mayAskAgain });
  };
  const play = async () => {
    await loadRight();
    const exports = await modules.load(answerPath(exercise));
    const answer = recorder.watch(exports);
    // What a process remembers only in its memory is gone after a restart.
    if (Object.keys(exports).some(isRestart))
      recorder.restartWith(
        await silently(() => createModules(program, builtins, guard).load(answerPath(exercise))),
      );
    const reference = await modules.load(rightPath(0));
    const table = { answer, reference, recorder, guard, pause };
    const answers = Object.entries(program.modules).filter(
      ([path]) => path !== program.entry && path !== playPath,
    );
    const play = await loadPlay();
    await fuzzCalls({
      ...table,
      examples: recorder.examples,
      triesOrders: play.triesOrders,
      played: await callsOfGame(play, reference, table),
      code: answers.map(([, { body }]) => body).join('\n'),
    });
    if (play.begin) await runStatefulTests(play, table);
  };
  Object.assign(config, { testTimeout: 0, hookTimeout: limits.test }); // the runner itself limits the time of tests
  setFile(program.entry);
  provide({ seed, blame: guard.enter, note: recorder.note, play });
  const Runner = journallingRunner({
    guard,
    recorder,
    load: () => modules.load(program.entry),
    loadRight,
    write: (entry) => say({ say: 'journal', entry }),
  });
  class PageRunner extends Runner {
    override onCollectStart(file: Parameters<InstanceType<typeof Runner>['onCollectStart']>[0]) {
      setFile(file.filepath);
      super.onCollectStart(file);
    }
  }
  type Config = ConstructorParameters<typeof Runner>[0];
  const runner = new PageRunner(config as unknown as Config);
  // Without Node there is no tracing, so each span only runs its callback.
  const plainly = (_name: string, second: unknown, third?: () => unknown) =>
    ((typeof second === 'function' ? second : third) as () => unknown)();
  runner.__setTraces({ $: plainly } as unknown as Parameters<typeof runner.__setTraces>[0]);
  try {
    await startTests([program.entry], runner as unknown as Parameters<typeof startTests>[1]);
  } catch (error) {
    if (!runner.isTampered) throw error;
  }
};
