/** docs/course.json, and what follows it. `.ci/adapted` also builds the site with reduced settings. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { cp } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { compile } from '@mdx-js/mdx';
import { afterAll, describe, expect, it, vi } from 'vitest';
import { chapterFolders, withoutNumber } from '../../src/catalogue/catalogue.ts';
import { parseSettings, type CourseSettings } from '../../src/catalogue/parse-settings.ts';
import { emptyProgress } from '../../src/features/progress/progress-file.ts';
import { readText } from '../../src/lib/node/read-text.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import defaults from './default-settings.json' with { type: 'json' };
import { isRenamed, isStockCourse } from './house-style.ts';

const folder = mkdtempSync(`${tmpdir()}/lockstep-settings-`);
afterAll(() => rmSync(folder, { recursive: true }));

function save(name: string, settings: object): string {
  writeFileSync(`${folder}/${name}.json`, JSON.stringify(settings));
  return `${folder}/${name}.json`;
}

const lesson = (id: string, ...exercises: string[]) => ({ id, subject: 'A subject', exercises });
const pathOf = (...lessons: object[]) => [{ title: 'A part', outcome: 'You can.', lessons }];
const account = lesson('state-machines/what-is-a-state-machine', 'state-machines/bank-account');
const election = lesson('raft/leader-election', 'raft/request-vote');

/** Chapters 1 to 5 without 4, so that there's also a gap. */
const chapters = ['state-machines', 'total-ordering', 'raft', 'events'];
const reduced: CourseSettings = {
  title: 'Acme Academy',
  chapters,
  corePath: defaults.corePath.map((part) => ({
    ...part,
    lessons: part.lessons.filter(({ id }) => !id.startsWith('aeron-cluster/')),
  })),
};
const reducedFile = save('reduced', reduced);
const disabledName = /(?<![\w-])(aeron-cluster|beyond-the-log|operations|payments|capstone|hunts)\//;

it('docs/course.json is valid', () => {
  expect(() =>
    parseSettings(readText(`${repoRoot}/docs/course.json`), 'docs/course.json', repoRoot),
  ).not.toThrow();
});

it.runIf(process.env['LOCKSTEP_UPSTREAM'] && !isRenamed)(
  'a release has the settings that its tests use',
  () => {
    const released: unknown = JSON.parse(readText(`${repoRoot}/docs/course.json`));
    expect(released, 'In a company’s fork, change the title in docs/course.json').toEqual({
      ...defaults,
      chapters: chapterFolders(repoRoot).map(withoutNumber),
    });
  },
);

it('the example in “Adapting this course” is valid', () => {
  const [, example] = /```json\n([^`]+)/.exec(readText(`${repoRoot}/docs/adapting/index.mdx`))!;
  expect(() => parseSettings(example!, 'the example', repoRoot)).not.toThrow();
});

describe('an error names the file and the field', () => {
  const valid = { title: 'Ours', chapters, corePath: pathOf(account) };
  const parse = (json: string) => () => parseSettings(json, 'course.json', repoRoot);

  it.each([
    [
      { titel: 'Ours' },
      'titel isn’t a setting. Remove it, or use one of the fields title, tagline, repository, chapters',
    ],
    [{ title: undefined }, 'title is missing'],
    [
      { corePath: pathOf(account, lesson('raft/from-scratch')) },
      'corePath[0].lessons[1].id is “raft/from-scratch”, which is optional',
    ],
    [{ title: ' ' }, 'title is empty'],
    [{ chapters: [] }, 'chapters is empty'],
    [{ chapters: 'raft' }, 'chapters must be a list'],
    [{ chapters: [1] }, 'chapters[0] must be text'],
    [
      { chapters: ['raft', '05-events'] },
      'chapters[1] is “05-events”, which isn’t a chapter. Use one of state',
    ],
    [{ chapters: ['raft', 'raft'] }, 'chapters[1] is “raft”, which is listed twice'],
    [
      { chapters: ['state-machines', 'capstone'] },
      'chapters enables the exercise capstone/fault-injection, which depends on raft/',
    ],
    [{ corePath: [] }, 'corePath is empty'],
    [{ corePath: pathOf() }, 'corePath[0].lessons is empty'],
    [{ corePath: pathOf(lesson(account.id)) }, 'corePath has no exercise'],
  ])('%j', (change, message) => {
    expect(parse(JSON.stringify({ ...valid, ...change }))).toThrow(`course.json: ${message}`);
  });

  it.each([
    ['raft/safety', ' must be an object with the fields id, subject, exercises'],
    [lesson('raft/nothing'), '.id is “raft/nothing”, which isn’t a lesson'],
    [lesson('payments/holds'), '.id is “payments/holds”, whose chapter is disabled'],
    [election, '.id is “raft/leader-election”, which is listed twice'],
    [account, `.id is “${account.id}”, which comes before “raft/leader-election”`],
    [lesson('raft/safety', 'raft/nothing'), '.exercises[0] is “raft/nothing”, which isn’t an exercise'],
    [
      lesson('raft/safety', 'raft/request-vote'),
      '.exercises[0] is “raft/request-vote”, which is listed twice',
    ],
    [
      lesson('raft/safety', 'raft/pre-vote'),
      '.exercises[0] is “raft/pre-vote”, which is in the lesson “raft/pre-vote”',
    ],
  ])('the core lesson %j', (second, message) => {
    const json = JSON.stringify({ ...valid, corePath: pathOf(election, second as object) });
    expect(parse(json)).toThrow(`course.json: corePath[0].lessons[1]${message}`);
  });

  it.each([
    ['{\n"chapters": ["raft",\n]}', 'line 2 has a comma after the last item'],
    ['{\n"title": "Ours"\n"chapters": []}', 'line 3 isn’t valid JSON'],
    ['', 'this isn’t valid JSON'],
    ['null', 'the content must be an object'],
  ])('the text %j', (json, message) => expect(parse(json)).toThrow(`course.json: ${message}`));
});

function run(command: string, settings: string) {
  const { status, stdout, stderr } = spawnSync(process.execPath, command.split(' '), {
    cwd: repoRoot,
    encoding: 'utf8',
    env: { ...process.env, LOCKSTEP_SETTINGS: settings, NO_COLOR: '1' },
  });
  return { status, stdout, output: (stdout + stderr).replace(/\s+/g, ' ') };
}

it.each([
  'node_modules/@docusaurus/core/bin/docusaurus.mjs build',
  'node_modules/vitest/vitest.mjs run',
  '--import tsx scripts/grade.ts',
  '--import tsx scripts/maintain.ts check',
])('%s reports invalid settings without a stack trace', (command) => {
  const { status, output } = run(command, save('invalid', { ...reduced, chapters: [] }));
  expect(status).toBe(2);
  expect(output).toMatch(/invalid\.json: chapters is empty\. List at least one chapter\. $/);
});

// A company's content can depend on a chapter that these tests disable, or be named like one.
describe.runIf(isStockCourse)('with disabled chapters, the command line', { tags: 'sampled' }, () => {
  it.each([
    ['--import tsx scripts/grade.ts --json', 'raft/request-vote', disabledName],
    ['node_modules/vitest/vitest.mjs list --filesOnly', 'raft/request-vote', disabledName],
    ['--import tsx scripts/example.ts', 'safety/figure-8', /\bsagas\//],
  ])('leaves them out of %s', (command, present, absent) => {
    const { stdout } = run(command, reducedFile);
    expect(stdout).toContain(present);
    expect(stdout).not.toMatch(absent);
  });

  it('says why one of their exercises can’t be graded', () => {
    const { status, output } = run('--import tsx scripts/grade.ts payments/holds', reducedFile);
    expect([status, output]).toEqual([2, expect.stringContaining('its chapter is disabled')]);
  });
});

/** Makes later imports evaluate their modules again, with these settings. */
function loadSettings(file: string): void {
  vi.stubEnv('LOCKSTEP_SETTINGS', file);
  vi.resetModules();
}

describe.runIf(isStockCourse)('with disabled chapters, the site', () => {
  async function compilePage(text: string, file: string): Promise<string> {
    const { remarkDisabledLinks } = await import('../../src/plugins/navigation/disabled-pages.ts');
    const value = text.replace(/^---\n[\s\S]*?\n---\n/, '');
    return String(
      await compile({ value, path: `${repoRoot}/${file}` }, { remarkPlugins: [remarkDisabledLinks] }),
    );
  }
  const linksIn = (code: string) =>
    [...code.matchAll(/\b(?:href|to): "(?!http)([^"]+)"/g)].map(([, url]) => url!);

  it.each([
    '[the holds](../../08-payments/02-holds/index.mdx#recap)',
    '[the holds](08-payments/index.mdx)',
    '[the holds](/payments/holds)',
    '[the holds](../../payments/holds/)',
    '[the holds](/exercises/payments/holds/)',
    '[the holds][holds]\n\n[holds]: /payments/holds/',
    '<Link to="/payments/">the holds</Link>',
  ])('turns %j into text', async (link) => {
    loadSettings(reducedFile);
    const code = await compilePage(link, 'docs/03-raft/05-safety/index.mdx');
    expect([linksIn(code), code]).toEqual([[], expect.stringContaining('the holds')]);
  });

  it.each(['../../08-payments/09-nothing/index.mdx', '/payments/nothing/', '/raft/'])(
    'leaves the link to %s for Docusaurus to check',
    async (url) => {
      loadSettings(reducedFile);
      expect(linksIn(await compilePage(`[a link](${url})`, 'docs/03-raft/05-safety/index.mdx'))).toEqual([
        url,
      ]);
    },
  );

  it('has no link to them, and no search result or review card from them', async () => {
    loadSettings(reducedFile);
    const { enabledLessonFiles } = await import('../../src/catalogue/course-settings.ts');
    const { preprocessMarkdown } = await import('../../src/plugins/index.ts');
    const { readSearchEntries } = await import('../../src/plugins/search/search-index.ts');
    const { readDecks } = await import('../../src/features/review/read-cards.ts');
    const { coreReviewCards } = await import('../../src/features/course/core-review.ts');
    const links: string[] = [];
    for (const file of enabledLessonFiles(repoRoot)) {
      const filePath = `${repoRoot}/${file}`;
      const text = preprocessMarkdown({ filePath, fileContent: readText(filePath) });
      links.push(...linksIn(await compilePage(text, file)));
    }
    const results = readSearchEntries().map(({ path }) => path);
    for (const names of [
      links,
      results,
      readDecks(repoRoot).map(({ exercise }) => exercise),
      coreReviewCards,
    ]) {
      expect(names.join()).toContain('raft/');
      expect(names.filter((name) => disabledName.test(name))).toEqual([]);
    }
    expect(results).toContain('/glossary/#quorum');
    expect(results).not.toContain('/glossary/#saga');
  });

  it.each([
    [['raft'], true],
    [['hunts'], true],
    [['events'], false],
  ])('with %j, has the cluster lab and links to it: %s', async (more, hasLab) => {
    loadSettings(
      save('lab', { title: 'Ours', chapters: ['state-machines', ...more], corePath: pathOf(account) }),
    );
    const { excludedPages } = await import('../../src/plugins/navigation/disabled-pages.ts');
    expect(excludedPages.includes('lab.tsx')).toBe(!hasLab);
    const links = linksIn(await compilePage('[the lab](/lab/)', 'docs/guide/index.mdx'));
    expect(links).toEqual(hasLab ? ['/lab/'] : []);
  });

  it('still says that the hunts need Raft', async () => {
    const { omitDisabledLines } = await import('../../src/plugins/navigation/disabled-pages.ts');
    const page = omitDisabledLines(
      readText(`${repoRoot}/docs/10-hunts/index.mdx`),
      (name) => name === 'raft',
    );
    expect(page).toMatch(/The hunts assume .*Raft/);
  });

  it('opens a link to a hunt’s cluster as an ordinary run', async () => {
    const { hunts, huntSystemName } = await import('../../src/systems/raft/hunts/index.ts');
    const scenario = { system: huntSystemName(hunts[0]!) };
    const found = [];
    for (const file of ['test/course/default-settings.json', reducedFile]) {
      loadSettings(file);
      const { findEnabledHunt } = await import('../../src/features/cluster-lab/bug-hunt-scenarios.ts');
      found.push(findEnabledHunt(scenario)?.hunt.name);
    }
    expect(found).toEqual([hunts[0]!.name, undefined]);
  });

  it('keeps the numbers of the other chapters, and omits the lines that need a disabled one', async () => {
    loadSettings(reducedFile);
    const { readChapters } = await import('../../src/plugins/navigation/chapters.ts');
    const { omitDisabledLines } = await import('../../src/plugins/navigation/disabled-pages.ts');
    expect(readChapters().map(({ number }) => number)).toEqual([1, 2, 3, 5]);
    expect(omitDisabledLines('| a {/* needs: hunts */} |\n| b {/* needs: raft */} |\n')).toBe('| b |\n');
  });
});

it('a core path without any review card has no final review', async () => {
  loadSettings(save('short', { title: 'Short', corePath: pathOf(account) }));
  const { corePages } = await import('../../src/features/course/course-path.ts');
  const { excludedDocs, omitDisabledLines } = await import('../../src/plugins/navigation/disabled-pages.ts');
  expect(corePages.slice(-2)).toEqual(['/exercises/state-machines/bank-account/', '/core-module/finish/']);
  expect(excludedDocs).toContain('core-module/review/**');
  expect(omitDisabledLines(readText(`${repoRoot}/docs/core-module/index.mdx`))).not.toContain(
    'review/index.mdx',
  );
});

it.each([
  [
    'events/wallet-service',
    [
      lesson('events/putting-it-together', 'events/wallet-service'),
      lesson('payments/holds', 'payments/holds'),
    ],
  ],
  ['raft/request-vote', []],
])('results report %s as the final exercise', async (final, more) => {
  loadSettings(save('final', { title: 'Ours', corePath: pathOf(account, election, ...more) }));
  expect((await import('../../src/features/course/core-results.ts')).finalExercise).toBe(final);
});

it.runIf(isStockCourse)('the overview and the results page follow the core path', async () => {
  loadSettings(save('claims', { title: 'Ours', corePath: pathOf(account, election, lesson('raft/safety')) }));
  const { preprocessMarkdown } = await import('../../src/plugins/index.ts');
  const read = (page: string, edit = (text: string) => text) => {
    const filePath = `${repoRoot}/docs/core-module/${page}`;
    return preprocessMarkdown({ filePath, fileContent: edit(readText(filePath)) });
  };
  expect(read('finish/index.mdx').match(/^- .*/gm)).toEqual([
    '- Writing a deterministic state machine.',
    "- Applying Raft's rules for voting.",
  ]);
  // A chapter without a section gets one in its place.
  const overview = read('index.mdx', (text) => text.replace('<CoreLessons section="state-machines" />', ''));
  expect(overview.match(/(?<=section=")[\w-]+/g)).toEqual(['state-machines', 'raft']);
  expect(overview).not.toMatch(/Aeron|CQRS/);
});

it('Next visits the lessons after the last exercise, until the review is finished', async () => {
  const corePath = pathOf(election, lesson('raft/log-replication'), lesson('raft/safety'));
  loadSettings(save('closing', { title: 'Ours', corePath }));
  const { corePages } = await import('../../src/features/course/course-path.ts');
  const { suggestCoreStep } = await import('../../src/features/course/progress-overview.ts');
  const { formatCoreStatus } = await import('../../src/features/cli/core-path-status.ts');
  const steps = corePages.map((path) => ({ path, title: '' }));
  const solved = {
    id: 'raft/request-vote',
    title: '',
    tests: 1,
    lesson: '',
    status: { kind: 'solved' },
  } as const;
  const chapters = [{ id: 'raft', title: '', exercises: [solved] }];
  const after = (path: string, isReviewed = false) =>
    suggestCoreStep(steps, chapters, { path, title: '', openedAt: 1 }, isReviewed).path;
  expect(after('/raft/leader-election/')).toBe('/raft/log-replication/');
  expect(after('/raft/log-replication/')).toBe('/raft/safety/');
  expect(after('/raft/safety/')).toBe('/core-module/review/');
  expect(after('/raft/leader-election/', true)).toBe('/core-module/finish/');

  // Not this clone, whose learner might have finished the review.
  const root = `${folder}/closing`;
  await cp(`${repoRoot}/docs/03-raft`, `${root}/docs/03-raft`, { recursive: true });
  mkdirSync(`${root}/test/exercises`, { recursive: true });
  const { coreReviewCards, coreReviewKey } = await import('../../src/features/course/core-review.ts');
  const { recordSharedProgress } = await import('../../src/features/cli/disk-progress.ts');
  for (const card of coreReviewCards) {
    expect(formatCoreStatus(undefined, root).join()).toMatch(/log-replication.*safety.*final review/);
    recordSharedProgress(root, {
      ...emptyProgress,
      reviews: { [coreReviewKey(card)]: [{ right: false, at: 1 }] },
    });
  }
  expect(formatCoreStatus(undefined, root)[0]).toMatch(/module is complete.*core-module\/finish/);
});
