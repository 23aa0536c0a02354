import type { ExerciseId } from './verdict.ts';

/**
 * The current answers to other exercises that an answer can import, by exercise: `import { isUpToDate } from
 * '#exercise/raft/grant-vote'`. Such a part may import further parts.
 */
export type Parts = Readonly<Record<ExerciseId, string>>;

/**
 * What the answers to these exercises may import in addition to `#course/unfinished`: modules of the course, and
 * parts.
 */
export type Imports = Readonly<Record<ExerciseId, readonly string[]>>;

export const partSpecifier = (part: ExerciseId): string => `#exercise/${part}`;
export const partOf = (specifier: string): ExerciseId | undefined => /^#exercise\/(.+)$/.exec(specifier)?.[1];

/**
 * The path of a compiled part in stack traces, so that its lines are not taken for those of the answer (see
 * `answerPath`).
 */
export const partPath = (part: ExerciseId): string => `/exercises/${part}.part.js`;

/** The path of a part's source beside an answer, for the type checker and the runner. */
export const partFile = (part: ExerciseId): string => `/${part}.ts`;

export const partFiles = (parts: Parts): Readonly<Record<string, string>> =>
  Object.fromEntries(Object.entries(parts).map(([part, text]) => [partFile(part), text]));

/** Replaces `#course/unfinished` in a part, so that the message names the exercise that is still to do. */
export const unfinishedPath = (part: ExerciseId): string => `${partPath(part)}.unfinished.js`;
export const unfinishedIn = (part: ExerciseId): string =>
  `import { unfinished as toDo } from '#course/unfinished';
export const unfinished = (what) => toDo(${JSON.stringify(`${part}: `)} + what);`;

/** The paths of what judges an answer: the right answers, the reference solution first, and the exercise's `play.ts`. */
export const rightPath = (nth: number): string => `/right/${nth}.js`;
export const playPath = '/right/play.js';
