import type { LoadContext, Plugin } from '@docusaurus/types';
import { readCatalogue } from '../grading/cli/catalogue.ts';
import { root } from '../lib/node/repo-root.ts';
import { exercisePath, lessonPath, type ChapterSummary } from '../features/course/catalogue.ts';
import type { ExerciseSource } from '../features/exercise/page-data.ts';
import { minutesOfCourse, readHours, readLessons } from './durations.ts';
import { minutesOfCore } from './reading-time.ts';
import { lateData, lateKey } from './lazy-assets.ts';
import { readExerciseFiles, readExerciseSources } from './exercise-sources.ts';

/**
 * Creates a page for each exercise. Suites, hints and solutions are in a separate chunk for each exercise, which
 * loads on the first Check; the names of chapters and exercises are available to the pages that list them.
 */
export default function exercisesPlugin({ baseUrl }: LoadContext): Plugin<readonly ExerciseSource[]> {
  return {
    name: 'lockstep-exercises',
    ...lateData('lockstep-exercises', 'test/exercises', (id) => JSON.stringify(readExerciseFiles(id, root))),
    loadContent: async () => readExerciseSources(),
    async contentLoaded({ content, actions }) {
      for (const exercise of content) {
        const { id } = exercise;
        await actions.createData(`${flat(id)}.late.json`, lateKey(id));
        actions.addRoute({
          path: baseUrl + exercisePath(id).slice(1),
          component: '@site/src/components/exercise/WorkbenchPage.tsx',
          modules: { exercise: await actions.createData(`${flat(id)}.page.json`, JSON.stringify(exercise)) },
          exact: true,
        });
      }
      const loader = ({ id }: { id: string }) =>
        `  ${JSON.stringify(id)}: () => import(/* webpackChunkName: "lockstep-exercise-${flat(id)}" */ './${flat(id)}.late.json'),`;
      await actions.createData(
        'loaders.js',
        `export const loaders = {\n${content.map(loader).join('\n')}\n};\n`,
      );
      const minutes = minutesOfCourse();
      await actions.createData('hours.json', JSON.stringify(readHours(minutes)));
      await actions.createData('lessons.json', JSON.stringify(readLessons(minutes)));
      await actions.createData('core-minutes.json', JSON.stringify(minutesOfCore()));
      actions.setGlobalData({ chapters: summaries() });
    },
    getPathsToWatch: () => [`${root}/test/exercises/**/*`],
  };
}

/** The lists of the course. An exercise without a lesson can be solved only on the command line. */
const summaries = (): readonly ChapterSummary[] =>
  readCatalogue(root)
    .map(({ id, title, exercises }) => ({
      id,
      title,
      exercises: exercises.flatMap(({ id, title, hints, lesson }) =>
        lesson === undefined
          ? []
          : [{ id, title, tests: Object.keys(hints).length, lesson: lessonPath(lesson) }],
      ),
    }))
    .filter(({ exercises }) => exercises.length > 0);

const flat = (id: string) => id.replaceAll('/', '--');
