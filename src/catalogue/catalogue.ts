/** Reads the list of chapters and exercises, and each exercise's files, from disk. */
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, statSync } from 'node:fs';
import { posix } from 'node:path';
import { load } from 'js-yaml';
import {
  learnerSolutionPath,
  isScenarioExercise,
  referenceSolutionFile,
} from '../grading/verdict/solution-paths.ts';
import type { Hint } from '../grading/verdict/hint.ts';
import {
  dependencySpecifier,
  type AllowedImports,
  type DependencySources,
} from '../grading/verdict/exercise-dependencies.ts';
import {
  generateBuggyStub,
  generateScenarioStub,
  generateStub,
  addLessonCommentToStub,
} from '../grading/verdict/generate-stub.ts';
import type { ExerciseId } from '../grading/verdict/verdict.ts';
import type { DeclaredTest } from '../grading/verdict/test-meta.ts';
import {
  parsePageFields,
  parseAboutFile,
  parseFrontMatter,
  type AboutFile,
  type FrontMatter,
} from './metadata.ts';
import { parseSource, parseTests } from './parse-tests.ts';
import { readPatchedSolutions, type PatchedSolution } from './patch-format.ts';
import { readCached, writeCached } from '../lib/node/cache-file.ts';
import { ContentError } from '../lib/node/content-error.ts';
import { numberPrefix, withoutPageFileName } from '../lib/text/page-file-names.ts';
import { readText } from '../lib/node/read-text.ts';
import { repoRoot } from '../lib/node/repo-root.ts';
import { scanTags } from '../lib/text/scan-tags.ts';
import { importsOf } from '../grading/compiler/ast.ts';

/**
 * The absolute paths of an exercise's files. `answer` is the learner's file, and the others are in the
 * exercise's test folder. Not all of them need to exist.
 */
export function exerciseFilePaths(exercise: ExerciseId, root: string) {
  const folder = `${root}/test/exercises/${exercise}`;
  return {
    answer: `${root}/exercises/${learnerSolutionPath(exercise)}`,
    suite: `${folder}/suite.test.ts`,
    about: `${folder}/about.json`,
    solution: `${folder}/${referenceSolutionFile(exercise)}`,
    system: `${folder}/system.ts`,
    modelCheck: `${folder}/model-check.ts`,
    debrief: `${folder}/debrief.md`,
    mistakes: `${folder}/mistakes.diff`,
  };
}

export interface CatalogueExercise {
  readonly id: ExerciseId;
  readonly title: string;
  readonly summary: string;
  /** See `readHints`. */
  readonly hints: Readonly<Record<string, Hint>>;
  /** The path of its lesson, relative to the repository's root. Undefined if no lesson contains it. */
  readonly lesson?: string;
  /** Set if its lesson's front matter has `optional: true`. */
  readonly isOptional?: boolean;
}

export interface CatalogueChapter {
  readonly id: string;
  readonly title: string;
  readonly exercises: readonly CatalogueExercise[];
}

/** Maps each exercise to the path of the first lesson that contains it, in reading order. */
export function lessonsOfExercises(root: string): ReadonlyMap<ExerciseId, string> {
  const found = new Map<ExerciseId, string>();
  for (const lesson of lessonFiles(root))
    for (const id of exercisesInPage(readText(`${root}/${lesson}`)))
      if (!found.has(id)) found.set(id, lesson);
  lessonCache.set(root, found);
  return found;
}

/** The IDs in a page's `<Exercise>` tags. A tag in code or in a comment doesn't count. */
export const exercisesInPage = (page: string): ExerciseId[] =>
  scanTags(page, 'Exercise').flatMap(({ attributes }) => attributes['id'] ?? []);

/** Cached per root directory, because `npm test` looks up the lesson of every stub. */
const lessonCache = new Map<string, ReadonlyMap<ExerciseId, string>>();
function lessonOf(exercise: ExerciseId, root: string): string | undefined {
  return lessonCache.get(root)?.get(exercise) ?? lessonsOfExercises(root).get(exercise);
}

/** The URLs of the lessons with `optional: true`, as `pageUrl` gives them. */
export const optionalLessonUrls = (root: string): string[] =>
  lessonFiles(root)
    .filter((file) => pageFields(file, root).optional)
    .map((file) => pageUrl(file, root));

export function isOptionalExercise(exercise: ExerciseId, root: string): boolean {
  const lesson = lessonOf(exercise, root);
  return lesson !== undefined && pageFields(lesson, root).optional === true;
}

/**
 * Reads the course from its files: chapters and exercises in the order of the lessons.
 *
 * @param broken the exercises to leave out, from `findBrokenExercises`
 * @throws ContentError if another exercise is invalid
 */
export function readCatalogue(root: string, broken?: ReadonlyMap<ExerciseId, string>): CatalogueChapter[] {
  const ids = exerciseIds(root).filter((id) => !broken?.has(id));
  const order = lessonsOfExercises(root);
  const inLessons = [...order.keys()].filter((id) => ids.includes(id));
  const sorted = [...inLessons, ...ids.filter((id) => !order.has(id)).sort((a, b) => a.localeCompare(b))];
  const chapters = [...new Set(sorted.map((id) => id.split('/')[0]!))];
  return chapters.map((chapter) => ({
    id: chapter,
    title: chapterTitle(root, chapter),
    exercises: sorted
      .filter((id) => id.startsWith(`${chapter}/`))
      .map((id) => {
        const { title, summary } = readExerciseMetadata(id, root);
        const hints = readHints(id, root);
        const lesson = order.get(id);
        const isOptional = isOptionalExercise(id, root);
        return { id, title, summary, hints, ...(lesson && { lesson }), ...(isOptional && { isOptional }) };
      }),
  }));
}

/** The allowed imports of an exercise's solution and of each transitive dependency. */
export const allowedImportsOf = (exercise: ExerciseId, root: string): AllowedImports =>
  Object.fromEntries(
    [exercise, ...transitiveExerciseDependencies(exercise, root)].map((each) => {
      const { imports = [], dependencies = [] } = readExerciseMetadata(each, root);
      return [each, [...imports, ...dependencies.map(dependencySpecifier)]];
    }),
  );

/** The exercises that this one depends on, directly or indirectly. */
export function transitiveExerciseDependencies(exercise: ExerciseId, root: string): readonly ExerciseId[] {
  const found = new Set([exercise]);
  for (const each of found)
    for (const dependency of readExerciseMetadata(each, root).dependencies ?? []) found.add(dependency);
  return [...found].slice(1);
}

/** The source code of an exercise's transitive dependencies. By default, these are the reference solutions. */
export const readDependencySources = (
  exercise: ExerciseId,
  root: string,
  read = readReferenceSolution,
): DependencySources =>
  Object.fromEntries(transitiveExerciseDependencies(exercise, root).map((id) => [id, read(id, root)]));

export type ExerciseMetadata = AboutFile & Pick<CatalogueExercise, 'title' | 'summary'>;

/**
 * Reads `about.json`, which is optional, and adds the default title and summary.
 *
 * @throws ContentError with the file and the field
 */
export function readExerciseMetadata(exercise: ExerciseId, root: string): ExerciseMetadata {
  const { about, solution } = exerciseFilePaths(exercise, root);
  const file = `test/exercises/${exercise}/about.json`;
  const fields = existsSync(about) ? parseAboutFile(readText(about), file) : {};
  const unknown = fields.dependencies?.find(
    (id) => !/^[^/]+\/[^/]+$/.test(id) || !existsSync(`${root}/test/exercises/${id}`),
  );
  if (unknown !== undefined)
    throw new ContentError(
      `${file}: "dependencies" names ${unknown}, which isn’t an exercise. Write its ID, such as raft/request-vote.`,
    );
  return {
    ...fields,
    title: fields.title ?? titleFromName(exercise.split('/').at(-1)!),
    summary: fields.summary ?? (existsSync(solution) ? firstParagraphOfTask(readText(solution)) : ''),
  };
}

/** `daily-limit` → `Daily limit`. */
export const titleFromName = (name: string): string =>
  name.replace(/^./, (letter) => letter.toUpperCase()).replaceAll('-', ' ');

function firstParagraphOfTask(solution: string): string {
  const task = /\/\*\*([\s\S]*?)\*\//.exec(solution)?.[1] ?? '';
  const [paragraph] = task
    .replace(/^ *\* ?/gm, '')
    .trim()
    .split(/\n(?:\n|- |```)/);
  return paragraph!.replace(/\s+/g, ' ');
}

type SuiteOutline = { readonly tests: readonly DeclaredTest[]; readonly imports: readonly string[] };

/** The code that a cached list of tests depends on. */
const testParserFiles = ['src/catalogue/parse-tests.ts', 'src/grading/verdict/test-meta.ts'];

/**
 * Lists a suite's tests and the modules that it imports at run time, without running it. The result is cached,
 * because every command reads all suites, and parsing them takes about half a second.
 */
export function readSuiteOutline(exercise: ExerciseId, root: string): SuiteOutline {
  const source = readText(exerciseFilePaths(exercise, root).suite);
  const hash = createHash('sha256').update(source);
  for (const file of testParserFiles) hash.update(readText(`${repoRoot}/${file}`));
  const key = hash.digest('hex');
  const path = `${repoRoot}/.lockstep/built/tests/${exercise}.json`;
  const cached = JSON.parse(readCached(path) ?? 'null') as { key: string; outline: SuiteOutline } | null;
  if (cached?.key === key) return cached.outline;
  const file = `test/exercises/${exercise}/suite.test.ts`;
  const parsed = parseSource(source, file);
  const imports = importsOf(parsed.program).map(({ from }) => from);
  const outline = { tests: parseTests(source, file, parsed), imports };
  writeCached(path, JSON.stringify({ key, outline }));
  return outline;
}

export const readTests = (exercise: ExerciseId, root: string) => readSuiteOutline(exercise, root).tests;

/** The hints by full test name. It has every test, in the suite's order: one without a hint has an empty list. */
export const readHints = (exercise: ExerciseId, root: string): Readonly<Record<string, Hint>> =>
  Object.fromEntries(readTests(exercise, root).map(({ name, meta }) => [name, meta.hint ?? []]));

/**
 * Reads the reference solution. Its `#solution/` imports become `#exercise/`, so that it works as a learner's
 * file.
 *
 * @throws ContentError if there is none
 */
export function readReferenceSolution(exercise: ExerciseId, root: string): string {
  const { solution } = exerciseFilePaths(exercise, root);
  if (!existsSync(solution))
    throw new ContentError(
      `${solution.slice(root.length + 1)} is missing. Write the exercise’s solution there.`,
    );
  return readText(solution).replaceAll(" from '#solution/", " from '#exercise/");
}

/** The mistake that the learner has to fix, if `start` in `about.json` names one. */
export function readStarterBug(exercise: ExerciseId, root: string): PatchedSolution | undefined {
  const { start } = readExerciseMetadata(exercise, root);
  if (start === undefined) return undefined;
  const solution = readReferenceSolution(exercise, root);
  const mistakes = readPatchedSolutions(exercise, root, 'mistakes.diff', solution);
  const found = mistakes.find(({ name }) => name === start);
  if (found) return found;
  throw new ContentError(
    `"start" in test/exercises/${exercise}/about.json is ${start}, which isn’t in mistakes.diff. Name one of its entries.`,
  );
}

/** The starter code with all of the learner's part left to do, even where the real one has a bug to fix. */
export const readBlankStub = (exercise: ExerciseId, root: string): string =>
  isScenarioExercise(exercise)
    ? generateScenarioStub(readReferenceSolution(exercise, root))
    : generateStub(readReferenceSolution(exercise, root));

/**
 * Generates the starter code. It names its lesson, for learners who work in their own editor.
 *
 * @throws ContentError if the exercise's files are invalid
 */
export function readStub(exercise: ExerciseId, root: string): string {
  const lesson = lessonOf(exercise, root);
  const bug = readStarterBug(exercise, root);
  const solution = readReferenceSolution(exercise, root);
  try {
    const stub = bug ? generateBuggyStub(solution, bug.text) : readBlankStub(exercise, root);
    return lesson === undefined ? stub : addLessonCommentToStub(stub, lesson);
  } catch (error) {
    const file = `test/exercises/${exercise}/${referenceSolutionFile(exercise)}`;
    throw new ContentError(`${file}: ${(error as Error).message}`);
  }
}

/** Whether a learner's file exists and is still the starter code. */
export const isUntouchedStub = (
  exercise: ExerciseId,
  root: string,
  path = exerciseFilePaths(exercise, root).answer,
): boolean => existsSync(path) && readText(path) === readStub(exercise, root);

/** The ID of every folder `test/exercises/<chapter>/<name>` that isn't empty, even if it lacks its suite. */
export function exerciseFolders(root: string): ExerciseId[] {
  const files = filesUnder(`${root}/test/exercises`, '');
  return [...new Set(files.flatMap((path) => /^[^/]+\/[^/]+(?=\/[^.])/.exec(path) ?? []))];
}

export const exerciseIds = (root: string): ExerciseId[] =>
  exerciseFolders(root).filter((id) => existsSync(exerciseFilePaths(id, root).suite));

/**
 * Generates the registry of the exercises' simulated systems and model-checking specs, because the bundler
 * needs static imports. `npm run maintain -- generate stubs` writes it.
 */
export function generateExerciseRegistry(root: string): { readonly path: string; readonly text: string } {
  const entriesFor = (file: 'system' | 'modelCheck', exportName: string, suffix: string) => {
    const lines = { imports: '', items: '' };
    for (const id of exerciseIds(root)) {
      const path = exerciseFilePaths(id, root)[file];
      if (!existsSync(path)) continue;
      const alias = `${id.replace(/[/-](\w)/g, (_, letter: string) => letter.toUpperCase())}${suffix}`;
      lines.imports += `import { ${exportName} as ${alias} } from '../../..${path.slice(root.length)}';\n`;
      lines.items += `  { exercise: '${id}', ...${alias} },\n`;
    }
    return lines;
  };
  const systems = entriesFor('system', 'system', 'System');
  const specs = entriesFor('modelCheck', 'modelCheckSpec', 'Spec');
  const text = `// Generated by \`npm run maintain -- generate stubs\` from each exercise's system.ts and model-check.ts. Don't edit.
import type { ModelCheckSpec } from './model-spec.ts';
import type { RegisteredSystem } from './exercise-system.ts';
${systems.imports}${specs.imports}
export const systems: readonly RegisteredSystem[] = [
${systems.items}];

export const modelCheckSpecs: readonly ModelCheckSpec[] = [
${specs.items}];
`;
  return { path: `${root}/src/systems/harness/registry.generated.ts`, text };
}

/**
 * The paths of all pages relative to the root, in the sidebar's order: by position or number prefix, and then those without one
 * by name. As in Docusaurus, a name that begins with `_` or `.` isn't a page.
 */
export function lessonFiles(root: string): string[] {
  const files = filesUnder(`${root}/docs`, '')
    .map((path) => `docs/${path}`)
    .filter((file) => /\.mdx?$/.test(file) && !/\/[_.]/.test(file));
  const pages = new Map(files.map((file) => [withoutPageFileName(file), file]));
  const positions = new Map<string, number>();
  function positionOf(path: string): number {
    if (!positions.has(path)) {
      const page = pages.get(path);
      // A chapter's place is always its folder's number.
      const chosen = isChapterLesson(path)
        ? (readCategory(path, root).position ??
          (page === undefined ? undefined : pageFields(page, root).sidebar_position))
        : undefined;
      positions.set(path, chosen ?? Number(numberPrefix.exec(posix.basename(path))?.[1] ?? Infinity));
    }
    return positions.get(path)!;
  }
  return files.sort((...pair) => {
    const [a, b] = pair.map((file) => withoutPageFileName(file).split('/')) as [string[], string[]];
    const depth = a.findIndex((name, index) => name !== b[index]);
    if (depth < 0 || depth === b.length) return a.length - b.length;
    const [first, second] = [a, b].map((names) => names.slice(0, depth + 1).join('/')) as [string, string];
    return positionOf(first) - positionOf(second) || (first < second ? -1 : 1);
  });
}

const fieldsCache = new Map<string, { readonly stamp: string; readonly fields: Partial<FrontMatter> }>();

/** A page's front matter, or no fields if it's missing or invalid. `readFrontMatter` reports that. */
export function pageFields(file: string, root: string): Partial<FrontMatter> {
  const path = `${root}/${file}`;
  const stats = statSync(path, { throwIfNoEntry: false });
  if (!stats?.isFile()) return {};
  const stamp = `${stats.ino} ${stats.size} ${stats.mtimeMs}`;
  try {
    if (fieldsCache.get(path)?.stamp !== stamp)
      fieldsCache.set(path, { stamp, fields: parsePageFields(readText(path), file) });
    return fieldsCache.get(path)!.fields;
  } catch (error) {
    if (error instanceof ContentError) return {};
    throw error;
  }
}

/** A folder's `_category_` file, or no fields if it's missing or invalid. Docusaurus reports that. */
function readCategory(folder: string, root: string): { label?: string; position?: number } {
  const path = ['json', 'yml', 'yaml'].map((type) => `${root}/${folder}/_category_.${type}`).find(existsSync);
  try {
    return (path && load(readText(path))) || {};
  } catch {
    return {};
  }
}

/** A page's URL below the base URL, with a slash at both ends. Unlike `lessonPath`, it follows `slug` and `id`. */
export function pageUrl(file: string, root: string): string {
  const { slug, id, parse_number_prefixes = true } = pageFields(file, root);
  const urlOf = (path: string) =>
    path
      .slice('docs'.length)
      .replace(/[^/]+/g, (name) => (parse_number_prefixes ? withoutNumber(name) : name));
  const [path, folder] = [withoutPageFileName(file), posix.dirname(file)];
  return posix
    .resolve('/', urlOf(folder), slug ?? (path === folder ? '.' : (id ?? urlOf(path))))
    .replace(/\/?$/, '/');
}

/** Whether a page is left out of the course's lists and its search. */
export function isHiddenPage(file: string, root: string): boolean {
  const { draft, unlisted } = pageFields(file, root);
  return Boolean(draft || unlisted);
}

/** Whether a page is in a numbered chapter, as opposed to a chapter's own page or one outside the chapters. */
export const isChapterLesson = (file: string): boolean =>
  /^docs\/\d+-[^/]+\/./.test(withoutPageFileName(file));

/** Paths below `directory`, sorted, that end in `ending`. */
export function filesUnder(directory: string, ending: string): string[] {
  if (!existsSync(directory)) return [];
  return readdirSync(directory, { recursive: true, encoding: 'utf8' })
    .map((path) => path.replaceAll('\\', '/'))
    .filter((path) => path.endsWith(ending))
    .sort();
}

/** The numbered folders of `docs` in order, such as `03-raft`. */
export const chapterFolders = (root: string): string[] =>
  readdirSync(`${root}/docs`)
    .filter((name) => /^\d+-[^.]+$/.test(name))
    .sort((a, b) => parseInt(a) - parseInt(b));

/** The ID of a chapter's or lesson's folder: `03-raft` → `raft`. */
export const withoutNumber = (folder: string): string => folder.replace(numberPrefix, '');

function chapterTitle(root: string, chapter: string): string {
  const folder = chapterFolders(root).find((name) => withoutNumber(name) === chapter);
  return folder === undefined ? chapter : readChapterFrontMatter(folder, root).title;
}

/** The front matter of a chapter's page. Without a page, it has only a title. @param folder such as `03-raft` */
export function readChapterFrontMatter(folder: string, root: string): FrontMatter {
  const path = `docs/${folder}`;
  const page = readdirSync(`${root}/${path}`).find((name) => withoutPageFileName(`${path}/${name}`) === path);
  return page
    ? readFrontMatter(`${root}/${path}/${page}`)
    : { title: readCategory(path, root).label ?? withoutNumber(folder) };
}

/**
 * @param page an absolute path
 * @throws ContentError with the file and the field
 */
export const readFrontMatter = (page: string): FrontMatter =>
  parseFrontMatter(readText(page), page.slice(page.lastIndexOf('/docs/') + 1));

/** The title of a lesson, or of a chapter's page. */
export const readPageTitle = (page: string): string => readFrontMatter(page).title;
