import { exercisePath, type ChapterSummary, type ExerciseSummary } from './catalogue.ts';
import type { ExerciseProgress } from '../progress/read-progress.ts';

/** How far the learner has got with an exercise. One with a wrong answer is in progress, too. */
export type ExerciseState =
  | { readonly kind: 'not-started' }
  | { readonly kind: 'in-progress'; readonly passed: number; readonly total: number }
  | { readonly kind: 'solved' };

export interface ExerciseOnMap extends ExerciseSummary {
  readonly standing: ExerciseState;
  /** Milliseconds since 1970. */
  readonly touchedAt?: number;
}

export interface ChapterOnMap extends Omit<ChapterSummary, 'exercises'> {
  readonly exercises: readonly ExerciseOnMap[];
}

/** The lesson that was opened last. */
export interface OpenedLesson {
  readonly title: string;
  /** Below the base path, with a slash at both ends. */
  readonly path: string;
  /** Milliseconds since 1970. */
  readonly openedAt: number;
}

export type NextStep =
  | {
      readonly kind: 'begin' | 'resume' | 'next';
      readonly title: string;
      /** Of a lesson. */
      readonly path: string;
    }
  | { readonly kind: 'done' };

/** Every exercise of the course in order, with its status. */
export function drawMap(
  chapters: readonly ChapterSummary[],
  progress: readonly ExerciseProgress[],
): ChapterOnMap[] {
  const mine = new Map(progress.map((entry) => [entry.exercise, entry]));
  return chapters.map((chapter) => ({
    ...chapter,
    exercises: chapter.exercises.map((exercise) => {
      const entry = mine.get(exercise.id);
      return {
        ...exercise,
        standing: standingOf(exercise, entry),
        ...(entry && { touchedAt: entry.touchedAt }),
      };
    }),
  }));
}

function standingOf({ tests }: ExerciseSummary, entry: ExerciseProgress | undefined): ExerciseState {
  if (!entry) return { kind: 'not-started' };
  if (entry.outcome === 'solved') return { kind: 'solved' };
  // The learner typed something, but never checked it.
  if (entry.total === 0) return { kind: 'in-progress', passed: 0, total: tests };
  if (entry.outcome === 'not-started') return { kind: 'not-started' };
  return { kind: 'in-progress', passed: entry.passed, total: entry.total };
}

/** The combined status of several exercises, such as those of one lesson. */
export function together(exercises: readonly ExerciseOnMap[]): ExerciseState {
  if (exercises.every(({ standing }) => standing.kind === 'not-started')) return { kind: 'not-started' };
  if (exercises.every(({ standing }) => standing.kind === 'solved')) return { kind: 'solved' };
  const sum = (count: (exercise: ExerciseOnMap) => number) =>
    exercises.reduce((total, exercise) => total + count(exercise), 0);
  return {
    kind: 'in-progress',
    passed: sum(({ standing, tests }) =>
      standing.kind === 'solved' ? tests : standing.kind === 'in-progress' ? standing.passed : 0,
    ),
    total: sum(({ standing, tests }) => (standing.kind === 'in-progress' ? standing.total : tests)),
  };
}

export function standingInWords(standing: ExerciseState): string {
  switch (standing.kind) {
    case 'not-started':
      return 'not started';
    case 'in-progress':
      return `in progress, ${standing.passed} of ${standing.total} tests`;
    case 'solved':
      return 'solved';
  }
}

export const countSolved = (exercises: readonly ExerciseOnMap[]) =>
  exercises.filter(({ standing }) => standing.kind === 'solved').length;

export const solvedInWords = (exercises: readonly ExerciseOnMap[]) =>
  `${countSolved(exercises)} of ${exercises.length} ${exercises.length === 1 ? 'exercise' : 'exercises'} solved`;

/**
 * Where the learner continues: the lesson opened last or the exercise worked on last, whichever is later. After a
 * solved exercise, the next unsolved one. One that was solved far ahead of the others was only a look around.
 */
export function nextStep(map: readonly ChapterOnMap[], opened?: OpenedLesson): NextStep {
  const exercises = map.flatMap((chapter) => chapter.exercises);
  const touched = exercises
    .filter(({ touchedAt }) => touchedAt !== undefined)
    .sort((a, b) => b.touchedAt! - a.touchedAt!);
  const [latest] = touched;
  if (opened && opened.path !== latest?.lesson && opened.openedAt > (latest?.touchedAt ?? -Infinity))
    return { kind: 'resume', title: opened.title, path: opened.path };
  if (!latest) return begin(map);
  if (latest.standing.kind !== 'solved')
    return { kind: 'resume', title: latest.title, path: exercisePath(latest.id) };
  const isSolved = (exercise?: ExerciseOnMap) => exercise?.standing.kind === 'solved';
  const isOnWay = (exercise: ExerciseOnMap) => {
    const before = exercises.indexOf(exercise) - 1;
    return isSolved(exercise) && (before < 0 || isSolved(exercises[before]));
  };
  const at = exercises.indexOf(touched.find(isOnWay) ?? latest);
  const next = [...exercises.slice(at + 1), ...exercises.slice(0, at)].find(
    ({ standing }) => standing.kind !== 'solved',
  );
  return next ? { kind: 'next', title: next.title, path: next.lesson } : { kind: 'done' };
}

function begin([first]: readonly ChapterOnMap[]): NextStep {
  return first ? { kind: 'begin', title: first.title, path: `/${first.id}/` } : { kind: 'done' };
}
