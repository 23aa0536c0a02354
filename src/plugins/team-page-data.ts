import type { Plugin } from '@docusaurus/types';
import { exerciseIds, readExerciseMetadata } from '../grading/cli/catalogue.ts';
import { repoRoot } from '../lib/node/repo-root.ts';
import type { MeetingCourseData } from '../features/team/meeting-plan.ts';
import { lazyJsonPluginHooks, lazyDataPlaceholder } from './lazy-assets.ts';
import { readPredictionQuestions } from './prediction-questions.ts';

const readCourse = async (): Promise<MeetingCourseData> => ({
  questions: await readPredictionQuestions(),
  tests: Object.fromEntries(
    exerciseIds(repoRoot).map((id) => [id, Object.keys(readExerciseMetadata(id, repoRoot).hints)]),
  ),
});

/** The questions and tests of the whole course, which only `/team/` loads. */
export default function teamPlugin(): Plugin {
  return {
    name: 'lockstep-team',
    ...lazyJsonPluginHooks('lockstep-team', 'docs', async () => JSON.stringify(await readCourse())),
    contentLoaded: async ({ actions }) =>
      void (await actions.createData('course.lazy.json', lazyDataPlaceholder('course'))),
  };
}
