import { vitestConfig, provideTestContext, setCurrentTestFile } from './vitest-state.ts';
import { startTests } from '@vitest/runner';
import * as vitest from 'vitest';
import { createGradingRunner } from '../../verdict/vitest-runner.ts';
import { timeLimitsMs } from '../../verdict/time-limits.ts';
import { installPlainCopyMatchers } from '../../verdict/plain-copy-matchers.ts';
import { parseDependencySpecifier } from '../../verdict/exercise-dependencies.ts';
import { compiledSolutionPath } from '../../verdict/solution-paths.ts';
import * as suite from '../../verdict/suite.ts';
import { toModuleExports, createModuleLoader, type BuiltinModules } from './module-loader.ts';
import type { GradeJob } from './serve-job.ts';
import { createSuiteContext } from './suite-context.ts';
import { captureTestOutput } from './test-output.ts';

installPlainCopyMatchers();

/** The modules that a suite may import besides those of the course. */
export const testSuiteBuiltinModules: BuiltinModules = {
  '#suite': () => toModuleExports(suite),
  vitest: () => toModuleExports(vitest),
};

/** Grades one solution with Vitest's own runner and matchers, and the unmodified suite. */
export const grade: GradeJob = async (
  { exercise, program, fieldNames, seed, isFull = false, isDebugging },
  send,
  guard,
  builtins,
) => {
  const learnerCode = Object.entries(program.modules)
    .flatMap(([path, { body }]) => (/\.(answer|dependency)\.js$/.test(path) ? [body] : []))
    .join('\n');
  const { recorder, provided } = createSuiteContext(guard, { learnerCode, fieldNames });
  const modules = createModuleLoader(program, builtins, guard, (exports, specifier) =>
    parseDependencySpecifier(specifier) === undefined ? exports : recorder.watch(exports),
  );
  // The runner itself limits the time of tests.
  Object.assign(vitestConfig, { testTimeout: 0, hookTimeout: isDebugging ? 0 : timeLimitsMs.test });
  setCurrentTestFile(program.entry);
  const reloadSolution = () => recorder.watch(modules.reload(compiledSolutionPath(exercise)));
  provideTestContext({ seed, reloadSolution, printsTrace: isFull && seed !== undefined, ...provided });
  const endOutput = captureTestOutput(
    isFull,
    (lines) => send({ type: 'test-event', entry: { type: 'printed', lines } }),
    guard.reportProgress,
  );
  const Runner = createGradingRunner({
    guard,
    recorder,
    load: () => modules.load(program.entry),
    write(entry) {
      if (entry.type !== 'start') endOutput(entry.type === 'end' && entry.result.state === 'pass');
      send({ type: 'test-event', entry });
    },
  });
  class PageRunner extends Runner {
    override onCollectStart(file: Parameters<InstanceType<typeof Runner>['onCollectStart']>[0]) {
      setCurrentTestFile(file.filepath);
      super.onCollectStart(file);
    }
  }
  type Config = ConstructorParameters<typeof Runner>[0];
  const runner = new PageRunner(vitestConfig as unknown as Config);
  // Without Node there is no tracing, so each span only runs its callback.
  const runWithoutTracing = (_name: string, second: unknown, third?: () => unknown) =>
    ((typeof second === 'function' ? second : third) as () => unknown)();
  runner.__setTraces({ $: runWithoutTracing } as unknown as Parameters<typeof runner.__setTraces>[0]);
  try {
    await startTests([program.entry], runner as unknown as Parameters<typeof startTests>[1]);
    if (runner.crash) throw runner.crash;
  } catch (error) {
    if (!runner.isTampered) throw error;
  }
};
