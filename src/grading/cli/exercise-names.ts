import { distance } from '../../lib/text/did-you-mean.ts';
import type { ExerciseId } from '../verdict/verdict.ts';

/**
 * The exercises that the learner has named, each by its id, by a part of it, or by the path of its file. Capital letters
 * do not matter.
 *
 * @throws Error with a sentence for each word that names none
 */
export function findExercises(
  words: readonly string[],
  ids: readonly ExerciseId[],
  what = 'exercise',
): readonly ExerciseId[] {
  const unknown = words.filter((word) => namedBy(word, ids).length === 0);
  if (unknown.length > 0)
    throw new Error(
      unknown
        .map(
          (word) => `There is no ${what} “${word}”. The closest matches are:\n${list(nearestTo(word, ids))}`,
        )
        .join('\n'),
    );
  const found = new Set(words.flatMap((word) => namedBy(word, ids)));
  return ids.filter((id) => found.has(id));
}

/** The same, for a command that should not change several exercises by accident. @throws Error if a word names more than one */
export function findOneByOne(
  words: readonly string[],
  ids: readonly ExerciseId[],
  what = 'exercise',
): readonly ExerciseId[] {
  for (const word of words) {
    const found = findExercises([word], ids, what);
    if (found.length > 1)
      throw new Error(`“${word}” matches ${found.length} ${what}s. Choose one:\n${list(found)}`);
  }
  return findExercises(words, ids, what);
}

function namedBy(word: string, ids: readonly ExerciseId[]): readonly ExerciseId[] {
  const whole = namedInFull(word, ids);
  return whole.length > 0 ? whole : ids.filter((id) => id.includes(nameIn(word)));
}

/** The exercises with this id or name, or in the chapter with this name. */
export const namedInFull = (word: string, ids: readonly ExerciseId[]): readonly ExerciseId[] =>
  ids.filter((id) => `/${id}/`.includes(`/${nameIn(word)}/`));

/** `chapter/exercise` or a part of it, without the folders before it and everything after it. */
const nameIn = (word: string): string =>
  word
    .toLowerCase()
    .replaceAll('\\', '/')
    .replace(/^(.*\/)?exercises(\/|$)/, '')
    .replace(/^(\.{0,2}\/|\.+$)+/, '')
    .split('/')
    .slice(0, 2)
    .join('/')
    .replace(/(?<=\w)\..*|\/$/, '');

/** A learner may have misspelt a part of a name, so the word is compared with all parts of each. */
function nearestTo(word: string, ids: readonly ExerciseId[]): readonly ExerciseId[] {
  const name = inWords(nameIn(word));
  const far = (id: ExerciseId) => {
    const words = inWords(id);
    const parts = words.flatMap((_, from) =>
      words.slice(from).map((_, to) => words.slice(from, from + to + 1)),
    );
    return Math.min(...parts.map((part) => distance(name.join('-'), part.join('-'))));
  };
  return ids
    .map((id) => ({ id, far: far(id) }))
    .sort((one, other) => one.far - other.far)
    .slice(0, 3)
    .map(({ id }) => id);
}

const inWords = (name: string): readonly string[] => name.split(/[^a-z\d]+/);

/** So short that the sentence above it stays on the screen. */
const most = 12;

function list(ids: readonly ExerciseId[]): string {
  const more = ids.length - most;
  return [...ids.slice(0, most).map((id) => `  ${id}`), ...(more > 0 ? [`  … and ${more} more`] : [])].join(
    '\n',
  );
}
