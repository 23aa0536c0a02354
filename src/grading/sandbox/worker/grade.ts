import { vitestConfig, provideTestContext, setCurrentTestFile } from './vitest-state.ts';
import { startTests } from '@vitest/runner';
import * as vitest from 'vitest';
import { createGradingRunner } from '../../verdict/vitest-runner.ts';
import { timeLimitsMs } from '../../verdict/time-limits.ts';
import { installPlainCopyMatchers } from '../../verdict/plain-copy-matchers.ts';
import { parseDependencySpecifier, referenceModulePath } from '../../verdict/exercise-dependencies.ts';
import * as suite from '../../verdict/suite.ts';
import { toModuleExports, createModuleLoader, type BuiltinModules } from './module-loader.ts';
import type { GradeJob } from './serve-job.ts';
import { createSuiteContext } from './suite-context.ts';

installPlainCopyMatchers();

/** The modules that a suite may import besides those of the course. */
export const testSuiteBuiltinModules: BuiltinModules = {
  '#suite': () => toModuleExports(suite),
  vitest: () => toModuleExports(vitest),
};

/** Grades one solution with Vitest's own runner and matchers, and the unmodified suite. */
export const grade: GradeJob = async (
  { program, referenceCount, seed, isDebugging },
  send,
  guard,
  builtins,
) => {
  const codeOf = (isWanted: (path: string) => boolean) =>
    Object.entries(program.modules)
      .flatMap(([path, { body }]) => (isWanted(path) ? [body] : []))
      .join('\n');
  const { recorder, provided } = createSuiteContext(guard, {
    learnerCode: codeOf((path) => /\.(answer|dependency)\.js$/.test(path)),
    specificationCode: codeOf((path) => path === program.entry || path === referenceModulePath(0)),
  });
  const modules = createModuleLoader(program, builtins, guard, (exports, specifier) =>
    parseDependencySpecifier(specifier) === undefined ? exports : recorder.watch(exports),
  );
  /** Only a failure needs the correct solutions. A scenario has none. */
  const loadReferences = async () => {
    if (referenceCount === 0 || recorder.canCompare) return;
    const [reference, ...variants] = await Promise.all(
      Array.from({ length: referenceCount }, (_, index) => modules.load(referenceModulePath(index))),
    );
    recorder.compareWith({ reference: reference!, variants });
  };
  // The runner itself limits the time of tests.
  Object.assign(vitestConfig, { testTimeout: 0, hookTimeout: isDebugging ? 0 : timeLimitsMs.test });
  setCurrentTestFile(program.entry);
  provideTestContext({ seed, ...provided });
  const Runner = createGradingRunner({
    guard,
    recorder,
    load: () => modules.load(program.entry),
    loadReferences,
    write: (entry) => send({ type: 'test-event', entry }),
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
  } catch (error) {
    if (!runner.isTampered) throw error;
  }
};
