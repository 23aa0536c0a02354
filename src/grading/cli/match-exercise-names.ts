import { editDistance } from '../../lib/text/did-you-mean.ts';
import type { ExerciseId } from '../verdict/verdict.ts';

/**
 * Resolves command-line arguments to exercises. Each argument is an ID, part of an ID, or a file path.
 * Matching ignores case.
 *
 * @throws Error that suggests the closest matches for each unknown argument
 */
export function findExercises(
  words: readonly string[],
  ids: readonly ExerciseId[],
  noun = 'exercise',
): readonly ExerciseId[] {
  const unknown = words.filter((arg) => matchesOf(arg, ids).length === 0);
  if (unknown.length > 0)
    throw new Error(
      unknown
        .map((arg) => `There is no ${noun} “${arg}”. The closest matches are:\n${list(nearestTo(arg, ids))}`)
        .join('\n'),
    );
  const found = new Set(words.flatMap((arg) => matchesOf(arg, ids)));
  return ids.filter((id) => found.has(id));
}

/**
 * Like `findExercises`, for a command that must not modify several exercises by accident.
 *
 * @throws Error if an argument matches more than one
 */
export function findUnambiguousExercises(
  words: readonly string[],
  ids: readonly ExerciseId[],
  noun = 'exercise',
): readonly ExerciseId[] {
  for (const arg of words) {
    const found = findExercises([arg], ids, noun);
    if (found.length > 1)
      throw new Error(`“${arg}” matches ${found.length} ${noun}s. Choose one:\n${list(found)}`);
  }
  return findExercises(words, ids, noun);
}

export function matchesOf(arg: string, ids: readonly ExerciseId[]): readonly ExerciseId[] {
  const exact = exercisesMatchingExactly(arg, ids);
  return exact.length > 0 ? exact : ids.filter((id) => id.includes(nameIn(arg)));
}

/** The exercises with exactly this ID, name or chapter. */
export const exercisesMatchingExactly = (arg: string, ids: readonly ExerciseId[]): readonly ExerciseId[] =>
  ids.filter((id) => `/${id}/`.includes(`/${nameIn(arg)}/`));

/** Extracts `chapter/exercise`, or a part of it, from an argument that can be a path or a URL. */
const nameIn = (arg: string): string =>
  arg
    .toLowerCase()
    .replaceAll('\\', '/')
    .replace(/^(.*\/)?exercises(\/|$)/, '')
    .replace(/^(\.{0,2}\/|\.+$)+/, '')
    .split('/')
    .slice(0, 2)
    .join('/')
    .replace(/(?<=\w)\..*|\/$/, '');

/**
 * The three closest IDs by edit distance. The argument can be a misspelled part of an ID, so every run of
 * words is compared.
 */
function nearestTo(arg: string, ids: readonly ExerciseId[]): readonly ExerciseId[] {
  const name = splitIntoWords(nameIn(arg));
  const distanceTo = (id: ExerciseId) => {
    const words = splitIntoWords(id);
    const parts = words.flatMap((_, from) =>
      words.slice(from).map((_, to) => words.slice(from, from + to + 1)),
    );
    return Math.min(...parts.map((part) => editDistance(name.join('-'), part.join('-'))));
  };
  return ids
    .map((id) => ({ id, far: distanceTo(id) }))
    .sort((one, other) => one.far - other.far)
    .slice(0, 3)
    .map(({ id }) => id);
}

const splitIntoWords = (name: string): readonly string[] => name.split(/[^a-z\d]+/);

/** Keeps the list short enough that the message above it stays on the screen. */
const maxListed = 12;

function list(ids: readonly ExerciseId[]): string {
  const more = ids.length - maxListed;
  return [
    ...ids.slice(0, maxListed).map((id) => `  ${id}`),
    ...(more > 0 ? [`  … and ${more} more`] : []),
  ].join('\n');
}
