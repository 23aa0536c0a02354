import { existsSync, statSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import type { Node, Parent } from 'unist';
import { visit } from 'unist-util-visit';
import { pageFields, pageUrl, exerciseIds } from '../../catalogue/catalogue.ts';
import { isInDisabledChapter, settingsFile } from '../../catalogue/course-settings.ts';
import type { WorkerPool } from '../../grading/sandbox/process/worker-pool.ts';
import { repoRoot } from '../../lib/node/repo-root.ts';
import { readText } from '../../lib/node/read-text.ts';
import { runRegisteredScenario, errorMessages } from '../../systems/registry.ts';
import { hunts } from '../../systems/raft/hunts/index.ts';
import { compileProgram } from '../../grading/compiler/compile-program.ts';
import { lessonPath } from '../../features/course/catalogue-types-and-paths.ts';
import { exercisesOnPath, isOptionalPage } from '../../features/course/course-path.ts';
import { huntExerciseId, faultFreeHuntScenarioText } from '../../features/cluster-lab/bug-hunt-scenarios.ts';
import type { ExerciseCardData, LiveExampleSource } from '../../features/exercise/page-data-types.ts';
import { readExerciseCard } from '../exercises/exercise-sources.ts';
import { figureFile, figureKindByTag } from '../figures/figure-files.ts';
import { chapterMinutesByItem, minutesOfLesson } from '../navigation/reading-time.ts';
import { scenarioFolders, scenarioPath } from '../figures/scenario-files.ts';
import { sectionNumberOf } from '../navigation/sidebar.ts';
import { readClusterLabPreset } from '../figures/cluster-lab-presets.ts';
import { describedSystems } from '../../systems/described-systems.ts';
import { formatConsoleOutput } from '../../grading/sandbox/format-console-output.ts';
import { ownComponents } from './own-components.ts';
import { addAttribute, attributeValue, jsxElement, type JsxElement, type MdxFile } from './jsx-nodes.ts';

/**
 * Inlines the files that a lesson refers to, so that they're in the static HTML: the sources and expected
 * output of each `<LiveExample files="…">`, the scenario of each figure, and the task of each `<Exercise
 * id="…">`.
 */
export default function remarkLessonFiles() {
  return async (tree: Node, file: MdxFile) => {
    const addOutputs: (() => Promise<void>)[] = [];
    const titles = new Set<string>();
    const entries = new Set<string>();
    const page = relative(repoRoot, file.path).replaceAll('\\', '/');
    const exercises: TimedExercise[] = [];
    const { term } = pageFields(page, repoRoot);
    let { task } = pageFields(page, repoRoot);
    const own = ownComponents(tree as Parent);
    function inline(node: Node): void {
      const element = node as JsxElement;
      if (own.includes(element.name)) return;
      const valueOf = (name: string) => attributeValue(element, name);
      const read = (name: string) => {
        const value = valueOf(name);
        return typeof value === 'string' && value !== ''
          ? value
          : file.fail(`<${element.name}> needs ${name}="…".`, node);
      };
      const setSource = (source: object) => addAttribute(element, 'source', JSON.stringify(source));
      const fail = (message: string) => file.fail(message, node);
      if (element.name === 'LiveExample') {
        const title = read('title');
        if (titles.has(title)) fail(`Two live examples are called "${title}". Give each its own title.`);
        titles.add(title);
        if (valueOf('system') !== undefined && !describedSystems.some((name) => name === read('system')))
          fail(
            `There is no system "${read('system')}". Use one of ${describedSystems.join(', ')}, or leave it out.`,
          );
        if (valueOf('from') !== undefined && !/^\d+$/.test(read('from')))
          fail(`from="${read('from')}" isn't a time. Write a number of milliseconds, such as from="400".`);
        const example = readLiveExample(dirname(file.path), read('files'), fail);
        const entry = example.entry.slice(1);
        if (entries.has(entry))
          fail(
            `Two live examples run ${entry}. A reader's code is stored under that name: give each example its own file.`,
          );
        entries.add(entry);
        const setExample = (source: object) =>
          void addOutputs.push(async () =>
            setSource({
              ...source,
              expected: (await outputOf(example, dirname(file.path))).trimEnd().split('\n'),
            }),
          );
        const text = task && example.files[`/${task.file}`];
        if (!task || text === undefined) return setExample(example);
        const { file: name, change, goal, prints } = task;
        if (text.split(change).length !== 2 || change.includes('\n'))
          fail(`task: “${change}” must appear on exactly one line of ${name}.`);
        setExample({ ...example, task: { file: name, change, goal, prints } });
        task = undefined;
      }
      if (element.name === 'ScenarioFigure') {
        read('alt');
        const title = read('title');
        if (titles.has(title))
          fail(`"${title}" occurs twice. Give each figure and live example its own title.`);
        titles.add(title);
        if (typeof valueOf('from') === 'string' && Number.isNaN(Number(read('from'))))
          fail(`from="${read('from')}" isn't a time. Write a number of milliseconds, such as from="400".`);
        addAttribute(element, 'source', readScenarioText(read('scenario'), fail));
      }
      for (const [tag, kind] of Object.entries(figureKindByTag)) {
        if (element.name !== tag) continue;
        const names = read('name').trim().split(/\s+/);
        try {
          for (const name of names) figureFile(kind, name);
        } catch (error) {
          fail((error as Error).message);
        }
      }
      if (element.name === 'ClusterLab')
        addAttribute(element, 'about', JSON.stringify(describePreset(read('preset'), fail)));
      if (element.name === 'Exercise') {
        const card = readCheckedCard(read('id'), fail);
        exercises.push({ id: read('id'), ...card });
        setSource(card);
      }
      if (element.name === 'Lessons') setSource(chapterMinutesByItem(lessonPath(page).slice(1)));
    }
    const errors: unknown[] = [];
    visit(tree, ['mdxJsxFlowElement', 'mdxJsxTextElement'], (node) => {
      try {
        inline(node);
      } catch (error) {
        errors.push(error);
      }
    });
    if (errors.length > 0)
      throw errors.length > 1 ? new AggregateError(errors, errors.join('\n')) : errors[0];
    for (const addOutput of addOutputs) await addOutput();
    if (term) (tree as Parent).children.unshift(lessonByline(page, exercises));
    if (task) file.fail(`task: no live example shows ${task.file}.`, tree);
  };
}

let workers: Promise<WorkerPool> | undefined;

/** A checkout writes an example and its recorded output at slightly different times. */
const checkoutToleranceMs = 2_000;

/** What an example prints. It's run if it has no recorded output, or was edited after that was recorded. */
async function outputOf(
  { files, entry }: Pick<LiveExampleSource, 'files' | 'entry'>,
  folder: string,
): Promise<string> {
  const modified = (name: string) => statSync(folder + name, { throwIfNoEntry: false })?.mtimeMs ?? -Infinity;
  if (Object.keys(files).every((name) => modified(name) <= modified(`${entry}.out`) + checkoutToleranceMs))
    return readText(`${folder}${entry}.out`);
  workers ??= import('../../grading/sandbox/process/worker-pool.ts').then(({ openWorkerPool }) =>
    openWorkerPool(),
  );
  return formatConsoleOutput(await (await workers).run(files, entry));
}

function readLiveExample(
  folder: string,
  files: string,
  fail: (message: string) => never,
): Omit<LiveExampleSource, 'expected'> {
  const names = files.split(/[\s,]+/).filter(Boolean);
  const text = (name: string, advice: string) => {
    const path = join(folder, name);
    return existsSync(path) ? readText(path) : fail(`${name} is not in the lesson’s folder. ${advice}`);
  };
  const entry = `/${names[0]}`;
  const sources = Object.fromEntries(
    names.map((name) => [`/${name}`, text(name, 'Write the file, or correct its name.')]),
  );
  return {
    entry,
    files: sources,
    program: compileProgram(sources, entry),
  };
}

/**
 * Reads a scenario by name, and runs it once so that an invalid one fails the build. A bug hunt's ID selects
 * a fault-free run of its cluster.
 */
function readScenarioText(name: string, fail: (message: string) => never): string {
  const hunt = hunts.find((hunt) => huntExerciseId(hunt) === name);
  if (hunt) return faultFreeHuntScenarioText(hunt);
  const path = scenarioPath(name);
  if (path === undefined)
    return fail(`There is no scenario "${name}": no ${name}.scenario is in ${scenarioFolders.join(' or ')}.`);
  const text = readText(`${repoRoot}/${path}`);
  try {
    runRegisteredScenario(text);
  } catch (error) {
    fail(`${path}: ${errorMessages(error).join(' ')}`);
  }
  return text;
}

type TimedExercise = { id: string; minutes: number; duration?: string };

/** The line at the top of a lesson, with its number and estimated times. CSS shows the active path's version. */
function lessonByline(page: string, exercises: readonly TimedExercise[]): Node {
  const text = (value: string) => ({ type: 'text', value });
  const timeFor = (counted: typeof exercises, noun: string) =>
    counted.length === 0
      ? ''
      : `, plus ${(counted.length === 1 && counted[0]!.duration) || counted.reduce((sum, { minutes }) => sum + minutes, 0)} for the ${noun}${counted.length > 1 ? 's' : ''}`;
  const required = exercisesOnPath('core', exercises);
  const inCore = isOptionalPage(pageUrl(page, repoRoot))
    ? `${timeFor(exercises, 'exercise')} · Optional`
    : timeFor(required, required.length < exercises.length ? 'required exercise' : 'exercise');
  return jsxElement('Flow', 'p', { 'data-about': '' }, [
    text(`${`Lesson ${sectionNumberOf(page)}`.trim()} · About ${minutesOfLesson(page)} minutes`),
    jsxElement('Text', 'span', { 'data-not-core': '' }, [
      text(pageFields(page, repoRoot).optional ? inCore : timeFor(exercises, 'exercise')),
    ]),
    jsxElement('Text', 'span', { 'data-core-only': '' }, [text(inCore)]),
  ]);
}

/** The description of a run in the cluster lab, shown until the lab has loaded, and without JavaScript. */
function describePreset(id: string, fail: (message: string) => never) {
  try {
    const { title, watch } = readClusterLabPreset(id);
    return { title, watch };
  } catch (error) {
    return fail((error as Error).message);
  }
}

function readCheckedCard(id: string, fail: (message: string) => never): ExerciseCardData {
  if (!exerciseIds(repoRoot).includes(id))
    fail(
      `There is no exercise "${id}". Correct the ID, or create it: npm run new -- exercise ${id.includes('/') ? id : '<chapter>/<name>'}`,
    );
  if (isInDisabledChapter(id))
    fail(
      `The exercise "${id}" is in a disabled chapter. Remove this tag, or enable the chapter in ${settingsFile}.`,
    );
  return readExerciseCard(id);
}
