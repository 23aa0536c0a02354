import frame from '@generated/lockstep-runtime/default/frame.lazy.json';
import { createRunner } from './create-runner.ts';
import { markRunning } from './unfinished-runs.ts';
import type { ProgramModule } from '../compiler/program.ts';

/**
 * The page runs and grades code through this module. src/plugins/sandbox-bundles.ts builds the scripts, which load when they
 * are first needed; the names of their chunks keep them out of every page (src/plugins/bundling.ts).
 */
const parts = {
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
  script: async (part) => ((await parts[part]()) as { default: string }).default,
  courseModule: async (name) => {
    const file = name.slice('#course/'.length);
    const { default: module } = (await import(
      /* webpackChunkName: "lockstep-[request]" */ `@generated/lockstep-runtime/default/course/${file}.lazy.json`
    )) as { default: ProgramModule };
    return module;
  },
});

export const { warmUp } = runner;

export const run: typeof runner.run = (request, onEvent) => {
  // A precompiled program is one of the course's own examples, unchanged.
  const onEnd = request.program ? undefined : markRunning();
  return runner.run(request, (event) => {
    if (event.kind === 'ended') onEnd?.();
    onEvent(event);
  });
};

export const grade: typeof runner.grade = (request) => {
  const onEnd = markRunning();
  const handle = runner.grade(request);
  handle.verdict.then(onEnd, onEnd);
  return handle;
};
