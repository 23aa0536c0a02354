import type { Plugin } from '@docusaurus/types';
import { exerciseIds, readExerciseMetadata } from '../grading/cli/catalogue.ts';
import { root } from '../lib/node/repo-root.ts';
import type { MeetingCourseData } from '../features/team/meeting-plan.ts';
import { lazyDataHooks, lazyDataPlaceholder } from './lazy-assets.ts';
import { readPredictionQuestions } from './prediction-questions.ts';

const readCourse = async (): Promise<MeetingCourseData> => ({
  questions: await readPredictionQuestions(),
  tests: Object.fromEntries(
    exerciseIds(root).map((id) => [id, Object.keys(readExerciseMetadata(id, root).hints)]),
  ),
});

/** The questions and tests of the whole course, which only `/team/` loads. */
export default function teamPlugin(): Plugin {
  return {
    name: 'lockstep-team',
    ...lazyDataHooks('lockstep-team', 'docs', async () => JSON.stringify(await readCourse())),
    contentLoaded: async ({ actions }) =>
      void (await actions.createData('course.lazy.json', lazyDataPlaceholder('course'))),
  };
}
