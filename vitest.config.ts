import { resolve } from 'node:path';
import { defineConfig } from 'vitest/config';
import { disabledChapters } from './src/catalogue/course-settings.ts';
import { exercisesPlugin } from './src/grading/vitest/plugin.ts';

/** The learner's files. The course's tests point this at a copy. */
const folder = resolve(import.meta.dirname, process.env['LOCKSTEP_EXERCISES'] ?? 'exercises');

/**
 * Runs the exercises' suites against your files. Unlike `npm test`, this has no sandbox
 * and records no progress.
 */
export default defineConfig({
  plugins: [exercisesPlugin(folder.replaceAll('\\', '/'))],
  test: {
    include: ['test/exercises/*/*/suite.test.ts'],
    exclude: disabledChapters.map((chapter) => `test/exercises/${chapter}/**`),
    runner: './src/grading/vitest/runner.ts',
    // The suites share the simulator and the models. Loading those once per suite would take most of the time.
    isolate: false,
    // The simulations take long on a busy machine. The runner stops endless loops much sooner.
    testTimeout: 120_000,
    hookTimeout: 120_000,
  },
});
