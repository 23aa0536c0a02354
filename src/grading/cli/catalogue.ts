import { existsSync, readdirSync } from 'node:fs';
import { load } from 'js-yaml';
import { answerFile, isScenario, solutionFile } from '../verdict/answer-file.ts';
import type { Hint } from '../verdict/hint.ts';
import { partSpecifier, type Imports } from '../verdict/dependencies.ts';
import { cutScenarioStub, cutStub, nameLesson } from '../verdict/stub.ts';
import type { ExerciseId } from '../verdict/verdict.ts';
import { readDifferences } from './patch-format.ts';
import { readText } from '../../lib/node/read-text.ts';

/** The files of an exercise: one folder contains all except the learner's own. */
export function filesOf(exercise: ExerciseId, root: string) {
  const folder = `${root}/test/exercises/${exercise}`;
  return {
    answer: `${root}/exercises/${answerFile(exercise)}`,
    suite: `${folder}/suite.test.ts`,
    play: `${folder}/play.ts`,
    about: `${folder}/about.json`,
    solution: `${folder}/${solutionFile(exercise)}`,
    system: `${folder}/system.ts`,
    orders: `${folder}/orders.ts`,
    mistakes: `${folder}/mistakes.diff`,
  };
}

export interface CatalogueExercise {
  readonly id: ExerciseId;
  readonly title: string;
  readonly summary: string;
  /** Full test name → hint; its keys are the names of all tests, in the suite's order. */
  readonly hints: Readonly<Record<string, Hint>>;
  /** Path of the lesson that contains it, from the root of the repository; undefined if no lesson does. */
  readonly lesson?: string;
}

export interface CatalogueChapter {
  readonly id: string;
  readonly title: string;
  readonly exercises: readonly CatalogueExercise[];
}

/** Each exercise that a lesson contains → the path of that lesson from the root, in the order of the lessons. */
export function lessonsOfExercises(root: string): ReadonlyMap<ExerciseId, string> {
  const found = new Map<ExerciseId, string>();
  for (const lesson of lessonFiles(root))
    for (const [, id] of readText(`${root}/${lesson}`).matchAll(/<Exercise\s+id="([^"]+)"/g))
      if (!found.has(id!)) found.set(id!, lesson);
  return found;
}

/** Read once for each course: `npm test` asks for every stub. */
const lessonsRead = new Map<string, ReadonlyMap<ExerciseId, string>>();
function lessonOf(exercise: ExerciseId, root: string): string | undefined {
  const lessons = lessonsRead.get(root) ?? lessonsOfExercises(root);
  lessonsRead.set(root, lessons);
  return lessons.get(exercise);
}

/** Reads the course from its files: chapters and exercises in the order of the lessons. */
export function readCatalogue(root: string): CatalogueChapter[] {
  const ids = exerciseIds(root);
  const order = lessonsOfExercises(root);
  const sorted = [...ids].sort((a, b) => rank(a) - rank(b) || a.localeCompare(b));
  function rank(id: ExerciseId) {
    const at = [...order.keys()].indexOf(id);
    return at < 0 ? Infinity : at;
  }
  const chapters = [...new Set(sorted.map((id) => id.split('/')[0]!))];
  return chapters.map((chapter) => ({
    id: chapter,
    title: chapterTitle(root, chapter),
    exercises: sorted
      .filter((id) => id.startsWith(`${chapter}/`))
      .map((id) => {
        const { title, summary, hints } = readAbout(id, root);
        return { id, title, summary, hints, ...(order.has(id) && { lesson: order.get(id)! }) };
      }),
  }));
}

/** What answers to the exercise may import, and what each part that they can reach may import. */
export const importsOf = (exercise: ExerciseId, root: string): Imports =>
  Object.fromEntries(
    [exercise, ...partsOf(exercise, root)].map((each) => {
      const { imports = [], parts = [] } = readAbout(each, root);
      return [each, [...imports, ...parts.map(partSpecifier)]];
    }),
  );

/** Exercises whose answers it can reach: those that it may import, those that these may import, and so on. */
export function partsOf(exercise: ExerciseId, root: string): readonly ExerciseId[] {
  const found = new Set([exercise]);
  for (const each of found) for (const part of readAbout(each, root).parts ?? []) found.add(part);
  return [...found].slice(1);
}

/** The content of an exercise's `about.json`. */
export interface About extends Pick<CatalogueExercise, 'title' | 'summary' | 'hints'> {
  /** For each point of the task, the beginnings of the names of the tests that prove it. A hunt has none. */
  readonly rules?: readonly (readonly string[])[];
  /** A call that the page offers to try, for a function that shows what the answer does. */
  readonly try?: string;
  /** Modules of the course that answers may import. */
  readonly imports?: readonly string[];
  /** Exercises whose answers they may import. */
  readonly parts?: readonly ExerciseId[];
  /** The variant from which the stub is cut, if it is not cut from the solution. */
  readonly start?: string;
  /** Whether the reference solution replaces a part that does not solve its own exercise. */
  readonly lends?: boolean;
  /** Whether the page shows the simulation only after the learner asks for it. By default it runs immediately. */
  readonly runsOnRequest?: boolean;
}

export const readAbout = (exercise: ExerciseId, root: string): About =>
  JSON.parse(readText(filesOf(exercise, root).about)) as About;

/** On disk, a solution imports other solutions. As an answer, it imports the learner's. */
export const readSolution = (exercise: ExerciseId, root: string): string =>
  readText(filesOf(exercise, root).solution).replaceAll(" from '#solution/", " from '#exercise/");

/** The right answer that the stub leads to: the solution, or the variant that `about.json` names. */
export function readWay(exercise: ExerciseId, root: string): string {
  const solution = readSolution(exercise, root);
  const { start } = readAbout(exercise, root);
  if (start === undefined) return solution;
  const variants = readDifferences(exercise, root, 'variants.diff', 'right because', solution);
  const found = variants.find(({ name }) => name === start);
  if (!found) throw new Error(`test/exercises/${exercise}/variants.diff has no variant ${start}.`);
  return found.text;
}

/** The file that the learner starts from. It names its lesson, for those who work in an editor. */
export function readStub(exercise: ExerciseId, root: string): string {
  const lesson = lessonOf(exercise, root);
  const stub = isScenario(exercise)
    ? cutScenarioStub(readSolution(exercise, root))
    : cutStub(readWay(exercise, root));
  return lesson === undefined ? stub : nameLesson(stub, lesson);
}

export function exerciseIds(root: string): ExerciseId[] {
  const ending = '/suite.test.ts';
  return filesUnder(`${root}/test/exercises`, ending).map((path) => path.slice(0, -ending.length));
}

/**
 * What exercises bring for their answers to run in: the page's bundler needs it as a list, and `npm run maintain -- stubs` writes it.
 */
export function listOfExercises(root: string): { readonly path: string; readonly text: string } {
  const bring = (name: 'system' | 'orders') =>
    exerciseIds(root).filter((id) => existsSync(filesOf(id, root)[name]));
  const nameOf = (id: ExerciseId, name: string) =>
    `${id.replace(/[/-](\w)/g, (_, letter: string) => letter.toUpperCase())}${name}`;
  const importsOf = (name: 'system' | 'orders', as: string) =>
    bring(name).map(
      (id) => `import { ${name} as ${nameOf(id, as)} } from '../../../test/exercises/${id}/${name}.ts';\n`,
    );
  const listOf = (name: 'system' | 'orders', as: string) =>
    `[\n${bring(name)
      .map((id) => `  { exercise: '${id}', ...${nameOf(id, as)} },\n`)
      .join('')}];`;
  const text = `// npm run maintain -- stubs writes this list of what exercises bring for their answers to run in.
import type { ModelCheckSpec } from './model-spec.ts';
import type { AnswerSystem } from './exercise-system.ts';
${[...importsOf('system', 'System'), ...importsOf('orders', 'Orders')].join('')}
export const systems: readonly AnswerSystem[] = ${listOf('system', 'System')}

export const everyOrder: readonly ModelCheckSpec[] = ${listOf('orders', 'Orders')}
`;
  return { path: `${root}/src/systems/harness/registry.generated.ts`, text };
}

/** Paths from the root, in reading order: the number prefixes sort them. */
export function lessonFiles(root: string): string[] {
  return filesUnder(`${root}/docs`, 'index.mdx').map((path) => `docs/${path}`);
}

/** Paths below `directory`, sorted, that end in `ending`. */
export function filesUnder(directory: string, ending: string): string[] {
  if (!existsSync(directory)) return [];
  return readdirSync(directory, { recursive: true, encoding: 'utf8' })
    .map((path) => path.replaceAll('\\', '/'))
    .filter((path) => path.endsWith(ending))
    .sort();
}

function chapterTitle(root: string, chapter: string): string {
  const folder = readdirSync(`${root}/docs`).find((name) => name.replace(/^\d+-/, '') === chapter);
  const page = folder && `${root}/docs/${folder}/index.mdx`;
  return page && existsSync(page) ? titleOf(page) : chapter;
}

/** A first task: one line of a live example to change. It is done when a run prints a certain line. */
export interface ExampleTask {
  /** The name of the file, without a folder. */
  readonly file: string;
  /** The line that is to change, or a part of it. It occurs once. */
  readonly change: string;
  readonly goal: string;
  /** How that line begins. Keep it short: a learner's saved files may print an earlier edition's wording. */
  readonly prints: string;
}

/** What a lesson says about itself above its text. */
export interface FrontMatter {
  readonly title: string;
  /** The standard terms for the lesson's subject, separated by commas. Used by the search and the checks, not displayed. */
  readonly term?: string;
  readonly description?: string;
  /** What else they look for when they need it. */
  readonly keywords?: readonly string[];
  /** The first task, with the right line and wrong ones: each takes the place of `change`. */
  readonly task?: ExampleTask & { readonly answer: string; readonly wrong: readonly string[] };
}

export const frontMatterIn = (text: string) =>
  load(/^---\n([\s\S]*?)\n---\n/.exec(text)?.[1] ?? '{}') as FrontMatter;

/** The title of a lesson, or of a chapter's page. */
export const titleOf = (page: string): string => frontMatterIn(readText(page)).title;
