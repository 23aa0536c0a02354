import { config, provide, setFile } from './vitest-state.ts';
import { startTests } from '@vitest/runner';
import * as vitest from 'vitest';
import { answerPath } from '../../verdict/answer-file.ts';
import { journallingRunner } from '../../verdict/vitest-runner.ts';
import { limits } from '../../verdict/limits.ts';
import { comparePlainCopies } from '../../verdict/matchers.ts';
import { partOf, playPath, rightPath } from '../../verdict/dependencies.ts';
import * as suite from '../../verdict/suite.ts';
import { asModule, createModules, type Builtins } from './modules.ts';
import type { Grade } from './serve.ts';
import { createSuiteContext } from './suite-context.ts';

comparePlainCopies();

/** The modules that a suite may import besides those of the course. */
export const testBuiltins: Builtins = {
  '#suite': () => asModule(suite),
  vitest: () => asModule(vitest),
};

/** Grades one answer with Vitest's own runner and expectations, and the unmodified suite. */
export const grade: Grade = async ({ exercise, program, right, seed, isDebugging }, say, guard, builtins) => {
  const codeOf = (isWanted: (path: string) => boolean) =>
    Object.entries(program.modules)
      .flatMap(([path, { body }]) => (isWanted(path) ? [body] : []))
      .join('\n');
  const { recorder, loadRight, provided } = createSuiteContext(guard, {
    answer: () => modules.load(answerPath(exercise)),
    restartedAnswer: () => createModules(program, builtins, guard).load(answerPath(exercise)),
    right: Array.from({ length: right }, (_, nth) => () => modules.load(rightPath(nth))),
    play: Object.hasOwn(program.modules, playPath) ? () => modules.load(playPath) : undefined,
    learnerCode: codeOf((path) => /\.(answer|part)\.js$/.test(path)),
    specificationCode: codeOf((path) => path === program.entry || path === rightPath(0)),
    solutionsCode: codeOf((path) => path !== program.entry && path !== playPath),
  });
  const modules: ReturnType<typeof createModules> = createModules(
    program,
    builtins,
    guard,
    (exports, specifier) => (partOf(specifier) === undefined ? exports : recorder.watch(exports)),
  );
  // The runner itself limits the time of tests.
  Object.assign(config, { testTimeout: 0, hookTimeout: isDebugging ? 0 : limits.test });
  setFile(program.entry);
  provide({ seed, ...provided });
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
