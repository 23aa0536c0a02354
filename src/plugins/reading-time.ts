import { dirname } from 'node:path';
import { isScenario } from '../grading/verdict/answer-file.ts';
import type { ExerciseId } from '../grading/verdict/verdict.ts';
import { exerciseIds, lessonFiles, readAbout, readStub, readWay } from '../grading/cli/catalogue.ts';
import { root } from '../lib/node/repo-root.ts';
import { readText } from '../lib/node/read-text.ts';
import { lessonPath } from '../features/course/catalogue.ts';
import { coreExercises, coreLessons } from '../features/course/core.ts';
import { corePath } from '../features/course/core-page.ts';
import { shownLines } from '../features/course/shown-lines.ts';
import { plainLesson } from './plain-lessons.ts';

interface Work {
  readonly words?: number;
  readonly linesToRead?: number;
  readonly linesToWrite?: number;
  /** Predictions, demos, scenes, runs, and what is to be recalled. */
  readonly questions?: number;
}

/** How long a reader needs, who thinks while reading. */
const minutes = ({ words = 0, linesToRead = 0, linesToWrite = 0, questions = 0 }: Work) =>
  Math.ceil(words / 200 + linesToRead / 15 + linesToWrite / 2 + questions / 2);

const wordsIn = (text: string) => text.match(/\S+/g)?.length ?? 0;

/** How long a lesson takes without its exercises. @param file from the root of the repository */
export function minutesOfLesson(file: string): number {
  const text = readText(`${root}/${file}`).replace(/^<Exercise\s.*$/gm, '');
  const fences = text.match(/^```[\s\S]*?^```/gm) ?? [];
  const programs = [...text.matchAll(/<LiveExample\s[^>]*?files="([^\s,"]+)/g)].map(([, entry]) =>
    readText(`${root}/${dirname(file)}/${entry}`),
  );
  const { parts } = plainLesson(text, (id) => readAbout(id, root));
  return minutes({
    words: wordsIn(parts.map(({ title, text }) => `${title} ${text}`).join(' ')),
    linesToRead: [...fences, ...programs].reduce((lines, code) => lines + shownLines(code), 0),
    questions: text.match(/<(Predict|Demo|Scene|LiveExample|details)\b/g)?.length ?? 0,
  });
}

export function minutesOfExercise(id: ExerciseId): number {
  const parts = [...readWay(id, root).matchAll(/BEGIN SOLUTION.*\n([\s\S]*?)\n.*END SOLUTION/g)];
  const written = parts.map(([, code]) => code!.replace(/^[\s\S]*\/\/ GIVEN.*/, ''));
  const lines = written.flatMap((code) => code.split('\n').filter((line) => line.trim() !== ''));
  // A hunt asks for few lines, and each of them is a discovery.
  const linesToWrite = lines.length * (isScenario(id) ? 6 : 1);
  return 5 * Math.ceil(minutes({ words: wordsIn(readStub(id, root)), linesToWrite }) / 5);
}

/** Each lesson, by its path, and each exercise, by its id. Both are below the path of their chapter. */
export const minutesOf = (chapter: string): Readonly<Record<string, number>> =>
  Object.fromEntries(
    [
      ...lessonFiles(root)
        .filter((file) => !file.includes('-hunts/'))
        .map((file) => [lessonPath(file), () => minutesOfLesson(file)] as const),
      ...exerciseIds(root).map((id) => [id, () => minutesOfExercise(id)] as const),
    ].flatMap(([name, minutes]) => (name.replace(/^\//, '').startsWith(chapter) ? [[name, minutes()]] : [])),
  );

/** The core module's page and lessons, by their paths, and its exercises, by their IDs. */
export const minutesOfCore = (): Readonly<Record<string, number>> =>
  Object.fromEntries([
    ...lessonFiles(root)
      .filter((file) => lessonPath(file) === corePath || coreLessons.includes(lessonPath(file).slice(1, -1)))
      .map((file) => [lessonPath(file), minutesOfLesson(file)]),
    ...coreExercises.map((id) => [id, minutesOfExercise(id)]),
  ]);
