/** Creates lessons and exercises that pass the checks as they are. Nothing here overwrites a file. */
import { existsSync, readdirSync } from 'node:fs';
import {
  chapterFolders,
  exerciseFilePaths,
  isChapterLesson,
  lessonFiles,
  lessonsOfExercises,
  titleFromName,
  withoutNumber,
} from '../../catalogue/catalogue.ts';
import { isInDisabledChapter } from '../../catalogue/course-settings.ts';
import { addLessonCommentToStub, generateStub } from '../../grading/verdict/generate-stub.ts';
import { isScenarioExercise } from '../../grading/verdict/solution-paths.ts';
import type { ExerciseId } from '../../grading/verdict/verdict.ts';
import { ContentError } from '../../lib/node/content-error.ts';
import { readText } from '../../lib/node/read-text.ts';
import { numberPrefix } from '../../lib/text/page-file-names.ts';
import { lessonPath } from '../course/catalogue-types-and-paths.ts';
import { replaceFilesAtomically } from './replace-files-atomically.ts';
import { parseInPlace, rangeOf, textOf } from '../../lib/node/parse-markdown.ts';

// Without the quotes, YAML wouldn't read a title such as Null as text.
const lessonTemplate = (name: string) => `---
title: "${titleFromName(name)}"
---

Write the lesson here, in Markdown.
`;

const solutionTemplate = `/**
 * Write \`deposit\`, which returns the balance after a deposit, in cents.
 *
 * - Add a positive amount to the balance.
 * - Ignore any other amount.
 */

export function deposit(balance: number, cents: number): number {
  // BEGIN SOLUTION: return the new balance
  return cents > 0 ? balance + cents : balance;
  // END SOLUTION
}
`;

const suiteTemplate = (
  id: ExerciseId,
) => `// After you change solution.ts, generate the starter code again: npm run reset -- ${id}
import { expect, it } from 'vitest';
import { deposit } from '#exercise/${id}';

// \`requirement\` is a position in the task's list, from 1. It and \`hint\` are optional.
it('adds a positive amount', { meta: { requirement: 1, hint: 'Return the sum.' } }, () => {
  expect(deposit(100, 50)).toBe(150);
});

it('ignores a negative amount', { meta: { requirement: 2, hint: 'Check the sign first.' } }, () => {
  expect(deposit(100, -50), 'A negative deposit must leave the balance as it is.').toBe(100);
});
`;

/**
 * Adds a page to the end of a chapter.
 *
 * @param fullName `chapter/name`
 * @returns the page's path, relative to the root
 * @throws ContentError if the name is invalid or taken
 */
export function createLesson(fullName: string, root: string): string {
  const { chapterFolder, name } = parseName(fullName, root);
  const existing = findLesson(chapterFolder, name, root);
  if (existing !== undefined) throw new ContentError(`${existing} already exists. Choose another name.`);
  const file = newLessonFile(chapterFolder, name, root);
  replaceFilesAtomically([{ path: `${root}/${file}`, text: lessonTemplate(name) }]);
  return file;
}

/** The paths are relative to the root. */
export interface CreatedExercise {
  readonly id: ExerciseId;
  readonly created: readonly string[];
  /** The existing lesson that got the exercise's tag, if any. */
  readonly changed?: string;
}

/**
 * Writes an exercise's solution, suite and stub, and adds its tag to a lesson unless one has it already.
 *
 * @param fullName `chapter/name`
 * @param lessonName a lesson of that chapter. The default has the exercise's name, and is created if necessary.
 * @throws ContentError if a name is invalid or taken, in which case nothing is written
 */
export function createExercise(fullName: string, root: string, lessonName?: string): CreatedExercise {
  const { chapterFolder, name } = parseName(fullName, root);
  const id = `${withoutNumber(chapterFolder)}/${name}`;
  if (isScenarioExercise(id))
    throw new ContentError(
      'That chapter’s exercises are scenarios. See “Hunts” in AUTHORING.md, or choose another.',
    );
  const { solution, suite, answer } = exerciseFilePaths(id, root);
  const relative = (path: string) => path.slice(root.length + 1);
  const existingPath = [solution, suite, answer].find((path) => existsSync(path));
  if (existingPath !== undefined)
    throw new ContentError(`${relative(existingPath)} already exists. Choose another name.`);

  const tagged = lessonsOfExercises(root).get(id);
  const existing = tagged ?? findLesson(chapterFolder, lessonName?.split('/').at(-1) ?? name, root);
  if (existing === undefined && lessonName !== undefined) {
    const names = lessonsIn(chapterFolder, root).map(nameOfLesson);
    throw new ContentError(
      `docs/${chapterFolder} has no lesson “${lessonName}”. Choose one of: ${names.join(', ')}.`,
    );
  }
  const lesson = existing ?? newLessonFile(chapterFolder, name, root);
  const text = existing === undefined ? lessonTemplate(name) : readText(`${root}/${lesson}`);
  const page = { path: `${root}/${lesson}`, text: withExerciseTag(text, id) };
  const files = [
    { path: solution, text: solutionTemplate },
    { path: suite, text: suiteTemplate(id) },
    { path: answer, text: addLessonCommentToStub(generateStub(solutionTemplate), lesson) },
  ];
  replaceFilesAtomically(tagged === undefined ? [...files, page] : files);
  const created = files.map(({ path }) => relative(path));
  if (existing === undefined) return { id, created: [...created, lesson] };
  return { id, created, ...(tagged === undefined && { changed: lesson }) };
}

/** Adds the tag before a lesson's closing sections, or else at its end. */
function withExerciseTag(page: string, id: ExerciseId): string {
  const closing = parseInPlace(page).children!.find((node) =>
    node.depth === 2
      ? textOf(node) === 'In your own system'
      : node.name === 'Recap' || node.name === 'Sources',
  );
  const end = closing ? rangeOf(closing)[0] : page.length;
  const parts = [page.slice(0, end).trimEnd(), `<Exercise id="${id}" />`, page.slice(end).trimEnd()];
  return `${parts.filter(Boolean).join('\n\n')}\n`;
}

function parseName(fullName: string, root: string): { chapterFolder: string; name: string } {
  const [, chapter, name] = /^([^/]+)\/([a-z][a-z0-9]*(?:-[a-z0-9]+)*)$/.exec(fullName) ?? [];
  if (chapter === undefined || name === undefined)
    throw new ContentError(
      `“${fullName}” isn’t a valid name. Write chapter/name, such as raft/our-cluster. The name begins with a letter, and has only lowercase letters, digits and hyphens.`,
    );
  const folders = chapterFolders(root).filter((folder) => !isInDisabledChapter(folder));
  const chapterFolder = folders.find((folder) => chapter === folder || chapter === withoutNumber(folder));
  if (chapterFolder !== undefined) return { chapterFolder, name };
  throw new ContentError(
    `No enabled chapter is called “${chapter}”. Choose one of: ${folders.map(withoutNumber).join(', ')}.`,
  );
}

const nameOfLesson = (file: string) => lessonPath(file).split('/').at(-2)!;

const lessonsIn = (chapterFolder: string, root: string) =>
  lessonFiles(root).filter((file) => file.startsWith(`docs/${chapterFolder}/`) && isChapterLesson(file));

const findLesson = (chapterFolder: string, name: string, root: string) =>
  lessonsIn(chapterFolder, root).find((file) => nameOfLesson(file) === withoutNumber(name));

function newLessonFile(chapterFolder: string, name: string, root: string): string {
  const numbers = readdirSync(`${root}/docs/${chapterFolder}`).map((each) =>
    Number(numberPrefix.exec(each)?.[1] ?? 0),
  );
  return `docs/${chapterFolder}/${String(Math.max(0, ...numbers) + 1).padStart(2, '0')}-${name}/index.mdx`;
}
