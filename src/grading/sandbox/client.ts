import frame from '@generated/lockstep-runtime/default/frame.lazy.json';
import { createRunner } from './create-runner.ts';
import { markPageAsRunningCode } from './crash-marker.ts';
import type { ProgramModule } from '../compiler/compile-program.ts';

/**
 * The page's API for running and grading code. src/plugins/editor/sandbox-bundles.ts builds the scripts, which load
 * lazily. Their chunk names keep them out of the pages' initial bundles (src/plugins/bundler/bundler-config.ts).
 */
const scriptLoaders = {
  frame: async () => ({ default: frame }),
  compiler: () =>
    import(
      /* webpackChunkName: "lockstep-compiler" */ '@generated/lockstep-runtime/default/compiler.lazy.json'
    ),
  core: () =>
    import(/* webpackChunkName: "lockstep-core" */ '@generated/lockstep-runtime/default/core.lazy.json'),
  full: () =>
    import(/* webpackChunkName: "lockstep-full" */ '@generated/lockstep-runtime/default/full.lazy.json'),
};

const runner = createRunner({
  script: async (part) => ((await scriptLoaders[part]()) as { default: string }).default,
  courseModule: async (name) => {
    const file = name.slice('#course/'.length);
    const { default: module } = (await import(
      /* webpackChunkName: "lockstep-[request]" */ `@generated/lockstep-runtime/default/course/${file}.lazy.json`
    )) as { default: ProgramModule };
    return module;
  },
});

export const { warmUp, isDebugging, problem, subscribeToProblem } = runner;

export const runProgram: typeof runner.run = (request, onEvent) => {
  // A precompiled program is one of the course's own examples, unchanged.
  const onEnd = request.program ? undefined : markPageAsRunningCode();
  return runner.run(request, (event) => {
    if (event.kind === 'ended') onEnd?.();
    onEvent(event);
  });
};

export const grade: typeof runner.grade = (request) => {
  const onEnd = markPageAsRunningCode();
  const handle = runner.grade(request);
  handle.verdict.then(onEnd, onEnd);
  return handle;
};
