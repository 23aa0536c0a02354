import type { CatalogueChapter } from '../../catalogue/catalogue.ts';
import { learnerSolutionPath } from '../../grading/verdict/solution-paths.ts';
import type { ExerciseId, Verdict } from '../../grading/verdict/verdict.ts';
import { wordWrap } from '../../lib/text/word-wrap.ts';
import { coreExercises } from '../course/core-module.ts';
import { exercisesOnPath, nextUnsolved } from '../course/course-path.ts';
import { formatCoreStatus } from './core-path-status.ts';
import { progressBar } from './progress-bar.ts';
import { readSavedPath } from './saved-path.ts';

/** The output of `npm run progress`: a bar for each chapter, the core module and the course, and what to do next. */
export function progressSummary(
  chapters: readonly CatalogueChapter[],
  verdicts: readonly Verdict[],
  solvedIds: ReadonlySet<ExerciseId>,
  columns: number,
  root: string,
): string {
  const outcomes = new Map(verdicts.map(({ exercise, outcome }) => [exercise, outcome]));
  const isSolved = (id: ExerciseId) => solvedIds.has(id);
  const isStarted = (id: ExerciseId) =>
    !isSolved(id) && ['failed', 'in-progress'].includes(outcomes.get(id)!);
  const titleWidth = Math.max('Whole course'.length, ...chapters.map(({ title }) => title.length));
  const barWidth = Math.min(20, columns - titleWidth - '    00 of 00 solved, 00 started'.length);

  const row = (title: string, ids: readonly ExerciseId[]) => {
    const solved = ids.filter(isSolved).length;
    const started = ids.filter(isStarted).length;
    const count = `${String(solved).padStart(2)} of ${String(ids.length).padStart(2)} solved`;
    return [
      title.padEnd(titleWidth),
      ...(barWidth >= 5 ? [progressBar(solved, ids.length, barWidth)] : []),
      started > 0 ? `${count}, ${started} started` : count,
    ].join('  ');
  };

  const idsOf = ({ exercises }: CatalogueChapter) => exercisesOnPath('full', exercises).map(({ id }) => id);
  const all = chapters.flatMap(idsOf);
  const optional = chapters.flatMap(({ exercises }) =>
    exercises.filter(({ isOptional }) => isOptional).map(({ id }) => id),
  );
  const isCore = readSavedPath(root) === 'core';
  const onPath = isCore ? coreExercises : all;
  const next = onPath.find(isStarted) ?? nextUnsolved(onPath, undefined, isSolved);
  const lines = [
    ...chapters
      .filter((chapter) => idsOf(chapter).length > 0)
      .map((chapter) => row(chapter.title, idsOf(chapter))),
    '',
    row('Core module', coreExercises),
    row('Whole course', all),
    ...(optional.length > 0 ? [row('Optional', optional)] : []),
    '',
    next === undefined
      ? `You’ve solved every ${isCore ? 'core' : 'required'} exercise.`
      : `Next: exercises/${learnerSolutionPath(next)}`,
    ...(isCore ? formatCoreStatus(next, root) : []),
    'To export or import your progress: npm run progress -- --help',
  ];
  return wordWrap(lines.join('\n'), columns);
}
