/** Adds pages and exercises to a tiny course, as a company would. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { inspect } from 'node:util';
import { compile } from '@mdx-js/mdx';
import { beforeEach, describe, expect, it } from 'vitest';
import { grade } from '../../scripts/grade.ts';
import { createExercise, createLesson } from '../../src/features/cli/create-content.ts';
import { exportProgressFromDisk } from '../../src/features/cli/disk-progress.ts';
import { replaceFilesAtomically } from '../../src/features/cli/replace-files-atomically.ts';
import { lessonPath } from '../../src/features/course/catalogue-types-and-paths.ts';
import {
  pageUrl,
  filesUnder,
  isChapterLesson,
  lessonFiles,
  readCatalogue,
  readExerciseMetadata,
  readFrontMatter,
  readReferenceSolution,
  readStub,
} from '../../src/catalogue/catalogue.ts';
import {
  describeExercisesWithoutLesson,
  findBrokenExercises,
} from '../../src/catalogue/exercise-problems.ts';
import { gradeSubmissions } from '../../src/grading/cli/grade.ts';
import { parseSettings } from '../../src/catalogue/parse-settings.ts';
import { readText } from '../../src/lib/node/read-text.ts';
import { escapeMarkup } from '../../src/lib/text/escape-markup.ts';
import { sectionNumberOf } from '../../src/plugins/navigation/sidebar.ts';
import { checkPages } from '../../src/plugins/markdown/front-matter.ts';
import { findExerciseProblems } from '../../src/features/cli/check-exercises.ts';

let root: string;
const write = (path: string, text: string) => replaceFilesAtomically([{ path: `${root}/${path}`, text }]);
const read = (path: string) => readText(`${root}/${path}`);
const page = (title: string, body = '') => `---\ntitle: ${title}\n---\n${body}`;
const lesson = 'docs/03-raft/01-basics/index.mdx';

beforeEach(() => {
  root = mkdtempSync(`${tmpdir()}/lockstep-authoring-`);
  write('docs/03-raft/index.mdx', page('Raft'));
  write(lesson, page('Basics', '\nText.\n\n<Recap>\n\n- One.\n\n</Recap>\n'));
  return () => rmSync(root, { recursive: true });
});

describe('a page', () => {
  it('follows sidebar_position, slug and id', () => {
    write('docs/03-raft/a.md', page('A\nsidebar_position: 3\nslug: /first'));
    write('docs/03-raft/b.md', page('B\nsidebar_position: 0.5\nid: second'));
    write('docs/03-raft/c/d.md', page('D\nslug: ../third'));
    write('docs/03-raft/c/_category_.yml', 'position: 2');
    expect(lessonFiles(root).map((file) => pageUrl(file, root))).toEqual([
      '/raft/',
      '/raft/second/',
      '/raft/basics/',
      '/raft/third/',
      '/first/',
    ]);
  });

  it('is reported together with all others that have an unsupported field', () => {
    write('docs/03-raft/index.mdx', page('Raft\nslug: /other'));
    write('docs/03-raft/a.md', page('A\ndraft: true', '<Exercise id="raft/a" />'));
    write('docs/03-raft/b.md', page('B\nslug: basics'));
    expect(() => checkPages(root)).toThrow(/index.mdx: "slug".*\n.*a.md: "draft".*\n.*b.md: its URL/);
  });

  it('is reported if the router can’t match its URL', () => {
    write('docs/03-raft/Fees (old).md', page('Fees'));
    expect(() => checkPages(root)).toThrow('has parentheses');
  });

  it('can be a file or a folder, with or without a number', () => {
    const names = [
      'a.md',
      'b/index.mdx',
      '10-c.mdx',
      '2-d/README.md',
      'e/e.md',
      '_part.mdx',
      '_x/y.md',
      'f.ts',
    ];
    for (const name of names) write(`docs/03-raft/${name}`, page('Ours'));
    expect(lessonFiles(root).filter(isChapterLesson).map(lessonPath)).toEqual(
      ['basics', 'd', 'c', 'a', 'b', 'e'].map((name) => `/raft/${name}/`),
    );
    expect(lessonFiles(root).map(sectionNumberOf)).toEqual(['3', '3.1', '3.2', '3.10', '', '', '']);
  });

  it.each([
    '# Our ledger\n\nText.\n',
    'import A from "a";\n\n<!-- Note -->\n\n# Our *ledger* {#top}\n',
    'Our `ledger`\n===\n',
    page('Our ledger\nteam: a\ntopics: [a]\ntask: PAY-1'),
    '---\nterm: ledger\n---\n\n# Our ledger\n',
    '---\ntitle: Our ledger\n---',
    '\uFEFF--- \r\ntitle: Our ledger\r\n--- \r\n',
  ])('has its title in %j', (text) => {
    write(lesson, text);
    expect(readFrontMatter(`${root}/${lesson}`).title).toBe('Our ledger');
  });

  it.each([
    [page('Raft: the basics'), ':2: the front matter isn’t valid YAML'],
    [page('A\n...\nterm: b'), ':2: the front matter isn’t valid YAML'],
    [page('A\nkeywords: raft'), ': "keywords" must be a list'],
    [page('A\ntask:\n  file: a.ts'), ': "task.change" is missing'],
  ])('is rejected for %j', (text, message) => {
    write(lesson, text);
    expect(() => readFrontMatter(`${root}/${lesson}`)).toThrow(lesson + message);
  });
});

it('a title stays literal in generated MDX', async () => {
  const title = 'R&D: <Ledger> {v2} *a* [b] $&';
  expect(String(await compile(`## ${escapeMarkup(title)}`))).toContain(JSON.stringify(title));
});

it('Docusaurus prints a mistake without a stack trace', () => {
  const { id } = createExercise('raft/bad', root);
  write(`test/exercises/${id}/solution.ts`, '// END SOLUTION\n');
  expect.assertions(2);
  try {
    readStub(id, root);
  } catch (error) {
    expect(inspect(error)).toContain('solution.ts: Line 1');
    expect(inspect(error)).not.toMatch(/^\s+at /m);
  }
});

describe('an exercise', () => {
  it('has the same starter code if its solution has a byte order mark and CRLF', () => {
    const { id } = createExercise('raft/ours', root);
    const solution = `test/exercises/${id}/solution.ts`;
    write(solution, `\uFEFF${read(solution).replaceAll('\n', '\r\n')}`);
    expect(readStub(id, root)).toBe(read(`exercises/${id}.ts`));
  });

  it('is found in a tag of any form', () => {
    createExercise('raft/ours', root, 'basics');
    write(lesson, page('Basics', "<Exercise\n  key='a'\n  id = 'raft/ours'\n></Exercise>"));
    expect(describeExercisesWithoutLesson(root)).toEqual([]);
  });

  it('can be looked up without its chapter, so that the page can report the tag', () => {
    expect(readExerciseMetadata('our-rule', root).title).toBe('Our rule');
  });

  it('can’t be enabled without the chapter of its lesson', () => {
    write('docs/20-ours/ledger.md', page('Ledger', '<Exercise id="raft/limit" />'));
    createExercise('raft/limit', root);
    createExercise('raft/rule', root, 'basics');
    const lessons = [{ id: 'raft/basics', subject: 'A', exercises: ['raft/rule'] }];
    const settings = { title: 'A', chapters: ['raft'], corePath: [{ title: 'A', outcome: 'A', lessons }] };
    expect(() => parseSettings(JSON.stringify(settings), 'course.json', root)).toThrow(
      'course.json: chapters enables the exercise raft/limit, which depends on ours/ledger. Add “ours”',
    );
  });
});

describe('npm run new', () => {
  it('adds a lesson to the end of its chapter', () => {
    expect(createLesson('raft/our-cluster', root)).toBe('docs/03-raft/02-our-cluster/index.mdx');
    expect(readFrontMatter(`${root}/${lessonFiles(root).at(-1)}`).title).toBe('Our cluster');
  });

  it('creates an exercise and its lesson, whose solution passes and whose stub doesn’t', async () => {
    const { id } = createExercise('03-raft/our-rule', root);
    expect(readCatalogue(root)[0]!.exercises).toMatchObject([
      {
        id: 'raft/our-rule',
        title: 'Our rule',
        summary: 'Write `deposit`, which returns the balance after a deposit, in cents.',
        lesson: 'docs/03-raft/02-our-rule/index.mdx',
      },
    ]);
    expect(read(`exercises/${id}.ts`)).toBe(readStub(id, root));
    const texts = [readStub(id, root), readReferenceSolution(id, root)];
    const graded = await gradeSubmissions(
      texts.map((text) => ({ exercise: id, text })),
      root,
    );
    expect(graded.map(({ verdict }) => verdict.outcome)).toEqual(['not-started', 'solved']);
    expect(graded.flatMap(({ verdict }) => verdict.typeWarnings ?? [])).toEqual([]);
  });

  it('adds the tag to a named lesson, before its recap', () => {
    expect(createExercise('raft/our-rule', root, 'basics').changed).toBe(lesson);
    expect(read(lesson)).toContain('Text.\n\n<Exercise id="raft/our-rule" />\n\n<Recap>\n\n- One.');
  });

  it.each([
    [() => createLesson('raft/basics', root), `${lesson} already exists`],
    [() => createExercise('raft/mine', root), 'exercises/raft/mine.ts already exists'],
    [() => createExercise('raft/ours', root, 'missing'), 'has no lesson “missing”. Choose one of: basics.'],
    [() => createExercise('paxos/ours', root), 'No enabled chapter is called “paxos”. Choose one of: raft.'],
    [() => createExercise('raft/../ours', root), 'isn’t a valid name'],
    [() => createLesson('raft/Our Page', root), 'isn’t a valid name'],
    [() => createLesson('ours', root), 'isn’t a valid name'],
  ])('changes nothing, and says why (%#)', (create, message) => {
    write('exercises/raft/mine.ts', '// My code\n');
    const files = () => filesUnder(root, '').map((path) => [path, path.includes('.') && read(path)]);
    const before = files();
    expect(create).toThrow(message);
    expect(files()).toEqual(before);
  });
});

describe('a mistake in an exercise', () => {
  const folder = 'test/exercises/raft/bad';
  beforeEach(() => void createExercise('raft/bad', root));

  it.each([
    ['about.json', '{ "title": "A", }', 'isn’t valid JSON'],
    ['about.json', 'null', 'must be a group of fields'],
    ['about.json', '{ "hints": {} }', 'there is no field "hints"'],
    ['about.json', '{ "minutes": "5" }', '"minutes" must be a number, such as 15, not "5".'],
    ['about.json', '{ "imports": ["lodash"] }', '"imports.0" must be one of #course/sim'],
    ['about.json', '{ "dependencies": ["raft/gone"] }', '"dependencies" names raft/gone'],
    ['about.json', '{ "dependencies": ["raft"] }', '"dependencies" names raft,'],
    ['about.json', '{ "start": "typo" }', 'isn’t in mistakes.diff'],
    ['solution.ts', null, 'is missing'],
    ['solution.ts', 'export const a = 1;\n', 'leaves nothing to do'],
    ['solution.ts', '// BEGIN SOLUTION: a\n', 'Line 1: BEGIN SOLUTION is never closed'],
    ['solution.ts', '// BEGIN SOLUTION: a\nexport const = ;\n// END SOLUTION\n', ':2: '],
    ['suite.test.ts', null, 'is missing'],
    ['suite.test.ts', '', 'has no tests'],
    ['suite.test.ts', "it('a', { meta: { hint: 1 } }, () => {});", 'Write `hint` as a string'],
    [
      'suite.test.ts',
      "// import '#exercise/raft/bad';\nit('a', () => {});",
      'doesn’t test the learner’s code',
    ],
    ['suite.test.ts', "import './solution.ts';\nit('a', () => {});", "Import it from '#exercise/raft/bad'"],
    [
      'suite.test.ts',
      "import '#exercise/raft/bad'\nimport {\n  a,\n} from './helper.ts'\nit('a', () => a);",
      "can’t import './helper.ts'",
    ],
    [
      'solution.ts',
      'import a from "lodash";\n// BEGIN SOLUTION: a\na();\n// END SOLUTION\n',
      "can’t import 'lodash'",
    ],
    ['mistakes.diff', '## a\n+b\n', 'must begin with “caught by: ”'],
  ])('is reported with its file: %s, %j', (file, text, message) => {
    if (text === null) rmSync(`${root}/${folder}/${file}`);
    else write(`${folder}/${file}`, text);
    const problem = findBrokenExercises(root, { thorough: true }).get('raft/bad');
    expect(problem).toContain(`${folder}/${file}`);
    expect(problem).toContain(message);
  });

  it('can be a tag that is missing, or that is only quoted', () => {
    write('docs/03-raft/02-bad/index.mdx', page('Bad', 'Write `<Exercise id="raft/bad" />`.'));
    expect(describeExercisesWithoutLesson(root)).toEqual([
      expect.stringContaining(`${folder} isn’t in any lesson`),
    ]);
  });

  it('doesn’t stop the learner from grading the others, or from exporting their code', async () => {
    const { id } = createExercise('raft/good', root);
    write(`exercises/${id}.ts`, readReferenceSolution(id, root));
    write('exercises/raft/bad.ts', '// My code\n');
    write(`${folder}/about.json`, '{');
    expect(await grade({}, root)).toMatchObject({
      code: 0,
      verdicts: [{ exercise: id, outcome: 'solved' }],
      problems: [expect.stringContaining(`raft/bad can’t be graded. ${folder}/about.json`)],
    });
    expect((await grade({ strict: true }, root)).code).toBe(1);
    expect(JSON.stringify(exportProgressFromDisk(root))).toContain('// My code');
  });
});

it.each([
  ['a wrong solution', 'solution.ts', 'balance + cents', 'balance - cents', 'the solution doesn’t pass'],
  ['outdated starter code', 'solution.ts', 'Write', 'Implement', 'npm run reset -- raft/our-rule'],
  [
    'a suite that tests nothing',
    'suite.test.ts',
    /^it\([^]*/m,
    "it('exists', () => void deposit);",
    'the starter code passes',
  ],
])('the content check reports %s', async (_, file, before, after, problem) => {
  const path = `test/exercises/${createExercise('raft/our-rule', root).id}/${file}`;
  write(path, read(path).replace(before, after));
  expect(await findExerciseProblems(root)).toEqual([expect.stringContaining(problem)]);
});

it.each([
  ['a class’s field', 'export class Card {\nBEGIN\nlimit = 1;\nEND\n}', true],
  [
    'a helper that the rest calls',
    'export const a = () => b();\nBEGIN\n// GIVEN\nconst b = () => 1;\nEND',
    true,
  ],
  ['a field after GIVEN', 'export class Card {\nBEGIN\n// GIVEN\nlimit = 1;\nEND\n}', false],
])('the content check compiles starter code without %s', async (_, code, isReported) => {
  const path = `test/exercises/${createExercise('raft/our-rule', root).id}/solution.ts`;
  write(
    path,
    read(path) + code.replace('BEGIN', '// BEGIN SOLUTION: add it').replace('END', '// END SOLUTION'),
  );
  const problems = (await findExerciseProblems(root)).join();
  expect(/line \d+ of the starter code doesn’t compile/.test(problems)).toBe(isReported);
});

it('the content check reports every mistake in a suite', async () => {
  const path = `test/exercises/${createExercise('raft/our-rule', root).id}/suite.test.ts`;
  const tests = `it.todo('a'); it.skip('b', () => {}); it('c', { meta: { requirement: 3 } }, () => { throw 1; });`;
  write(path, read(path) + tests);
  expect((await findExerciseProblems(root)).join()).toMatch(
    /pass “c”.*“a” never runs.*“b” never runs.*“c” names requirement 3, but the task lists 2/,
  );
});
