import { existsSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import type { Node, Parent } from 'unist';
import { visit } from 'unist-util-visit';
import { filesOf, type FrontMatter } from '../grading/cli/catalogue.ts';
import { root } from '../lib/node/repo-root.ts';
import { readText } from '../lib/node/read-text.ts';
import { runText, errorMessages } from '../systems/registry.ts';
import { hunts } from '../systems/raft/hunts/index.ts';
import { compileProgram } from '../grading/compiler/program.ts';
import { lessonPath } from '../features/course/catalogue.ts';
import { exerciseOf, quietDay } from '../features/cluster-lab/hunt.ts';
import type { ExerciseCardSource, LiveExampleSource } from '../features/exercise/page-data.ts';
import { readCard } from './exercise-sources.ts';
import { minutesOf, minutesOfLesson } from './reading-time.ts';
import { scenarioFolders, scenarioPath } from './scenario-files.ts';
import { numberOf } from './sidebar.ts';
import { readPreset } from './cluster-lab-presets.ts';

interface Element extends Parent {
  name: string | null;
  attributes: { type: string; name: string; value: unknown }[];
}

interface MdxFile {
  readonly path: string;
  readonly data: { readonly frontMatter?: FrontMatter };
  fail(message: string, node: Node): never;
}

/**
 * Puts the files that a lesson shows into its page: those that `<LiveExample files="…">` names, with their expected
 * output, the scenario of each figure, and the task of `<Exercise id="…">`. So all of it is in the HTML before any script runs.
 */
export default function remarkLessonFiles() {
  return (tree: Node, file: MdxFile) => {
    const titles = new Set<string>();
    const entries = new Set<string>();
    const page = relative(root, file.path).replaceAll('\\', '/');
    let toWrite = 0;
    const { term } = file.data.frontMatter ?? {};
    let { task } = file.data.frontMatter ?? {};
    visit(tree, ['mdxJsxFlowElement', 'mdxJsxTextElement'], (node) => {
      const element = node as Element;
      const valueOf = (name: string) =>
        element.attributes.find((attribute) => attribute.name === name)?.value;
      const read = (name: string) => {
        const value = valueOf(name);
        return typeof value === 'string' && value !== ''
          ? value
          : file.fail(`<${element.name}> needs ${name}="…".`, node);
      };
      const give = (source: object) => {
        element.attributes.push({ type: 'mdxJsxAttribute', name: 'source', value: JSON.stringify(source) });
      };
      const refuse = (message: string) => file.fail(message, node);
      if (element.name === 'LiveExample') {
        const title = read('title');
        if (titles.has(title)) refuse(`Two live examples are called "${title}". Give each its own title.`);
        titles.add(title);
        const example = liveExample(dirname(file.path), read('files'), refuse);
        const entry = example.entry.slice(1);
        if (entries.has(entry))
          refuse(
            `Two live examples run ${entry}. A reader's code is stored under that name: give each example its own file.`,
          );
        entries.add(entry);
        const text = task && example.files[`/${task.file}`];
        if (!task || text === undefined) return give(example);
        const { file: name, change, goal, prints } = task;
        if (text.split(change).length !== 2 || change.includes('\n'))
          refuse(`task: “${change}” must appear on exactly one line of ${name}.`);
        give({ ...example, task: { file: name, change, goal, prints } });
        task = undefined;
      }
      if (element.name === 'ScenarioFigure') {
        read('alt');
        const title = read('title');
        if (titles.has(title))
          refuse(`"${title}" occurs twice. Give each figure and live example its own title.`);
        titles.add(title);
        const value = scenario(read('scenario'), refuse);
        element.attributes.push({ type: 'mdxJsxAttribute', name: 'source', value });
      }
      if (element.name === 'ClusterLab') {
        element.attributes.push({
          type: 'mdxJsxAttribute',
          name: 'about',
          value: JSON.stringify(aboutPreset(read('preset'), refuse)),
        });
      }
      if (element.name === 'Exercise') {
        const card = exercise(read('id'), refuse);
        toWrite += card.minutes;
        give(card);
      }
      if (element.name === 'Lessons') give(minutesOf(lessonPath(page).slice(1)));
    });
    if (term) (tree as Parent).children.unshift(firstLine(numberOf(page), minutesOfLesson(page), toWrite));
    if (task) file.fail(`task: no live example shows ${task.file}.`, tree);
  };
}

function liveExample(folder: string, files: string, refuse: (message: string) => never): LiveExampleSource {
  const names = files.split(/[\s,]+/).filter(Boolean);
  const text = (name: string, remedy: string) => {
    const path = join(folder, name);
    return existsSync(path) ? readText(path) : refuse(`${name} is not in the lesson’s folder. ${remedy}`);
  };
  const entry = `/${names[0]}`;
  const sources = Object.fromEntries(
    names.map((name) => [`/${name}`, text(name, 'Write the file, or correct its name.')]),
  );
  return {
    entry,
    files: sources,
    program: compileProgram(sources, entry),
    expected: text(`${names[0]}.out`, 'Write it with: npm run maintain -- examples').trimEnd().split('\n'),
  };
}

/**
 * The text of a scenario, by its name. It is run once, so that the build fails if its figure cannot be drawn. The name
 * of a hunt stands for a quiet day in its cluster.
 */
function scenario(name: string, refuse: (message: string) => never): string {
  const hunt = hunts.find((hunt) => exerciseOf(hunt) === name);
  if (hunt) return quietDay(hunt);
  const path = scenarioPath(name);
  if (path === undefined)
    return refuse(
      `There is no scenario "${name}": no ${name}.scenario is in ${scenarioFolders.join(' or ')}.`,
    );
  const text = readText(`${root}/${path}`);
  try {
    runText(text);
  } catch (error) {
    refuse(`${path}: ${errorMessages(error).join(' ')}`);
  }
  return text;
}

/** The first line of a lesson. */
const firstLine = (number: string, toRead: number, toWrite: number): Node =>
  ({
    type: 'mdxJsxFlowElement',
    name: 'p',
    attributes: [{ type: 'mdxJsxAttribute', name: 'data-about', value: '' }],
    children: [
      {
        type: 'text',
        value: `Lesson ${number} · ${toRead} minutes to read${toWrite > 0 ? `, about ${toWrite} for the exercises` : ''}`,
      },
    ],
  }) as Node;

/** The description of a run in the cluster lab, shown until the lab has loaded, and without JavaScript. */
function aboutPreset(id: string, refuse: (message: string) => never) {
  try {
    const { title, watch } = readPreset(id);
    return { title, watch };
  } catch (error) {
    return refuse((error as Error).message);
  }
}

function exercise(id: string, refuse: (message: string) => never): ExerciseCardSource {
  const { solution, about } = filesOf(id, root);
  for (const path of [solution, about]) {
    if (!existsSync(path))
      refuse(`There is no exercise "${id}": ${path.slice(root.length + 1)} does not exist.`);
  }
  return readCard(id);
}
