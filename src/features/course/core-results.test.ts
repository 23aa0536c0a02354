import { describe, expect, it } from 'vitest';
import { verdictFromTests, type TestState } from '../../grading/verdict/verdict.ts';
import { formatCsv } from '../../lib/text/format-csv.ts';
import { saveLearnerName } from '../progress/learner-name.ts';
import {
  emptyProgress,
  progressFileName,
  toProgressFile,
  type ProgressData,
  type SavedWork,
} from '../progress/progress-file.ts';
import { hashOfText } from '../progress/stored-verdict.ts';
import { createProgressStore } from '../progress/progress-store.ts';
import { saveReview } from '../progress/review-attempts.ts';
import { memoryStorage } from '../progress/storage.ts';
import { createVersionedStore } from '../progress/versioned-store.ts';
import { parseCardHash } from './card-link.ts';
import { coreExercises } from './core-module.ts';
import { learnerSummary, teamResults } from './core-results.ts';
import { coreReviewCards, coreReviewKey, earlierReviewCards } from './core-review.ts';

const site = 'https://example.com/training';
const march = (day: number) => new Date(2026, 2, day, 12).getTime();
const [first, final] = [coreExercises[0]!, coreExercises.at(-1)!];
const [exercises, cards] = [coreExercises.length, coreReviewCards.length];

const work = (outcome: 'solved' | 'failed', at = march(2)): SavedWork => ({
  versions: [{ label: 'edited', at, files: { '/a.ts': 'throw new Error("This must not run.")' } }],
  graded: { at: march(19), verdict: { exercise: '', outcome, passed: 0, total: 1, tests: [] } },
});
const progress = (data: Partial<ProgressData>) => toProgressFile({ ...emptyProgress, ...data }, march(20));
const file = (data: Partial<ProgressData>, fileName = 'a.json') => ({
  fileName,
  text: JSON.stringify(progress(data)),
});
function peopleOf(files: ReturnType<typeof file>[]) {
  const { tables, problems } = teamResults(files, String, site);
  return { rows: tables[0]!.rows.map((row) => row.slice(0, -1)), problems };
}
const rowOf = (data: Partial<ProgressData>) => peopleOf([file(data)]).rows[0]!;
const answers = (keys: readonly string[], right: boolean, at = march(3)) =>
  Object.fromEntries(keys.map((key) => [key, [{ right, at }]]));
const keys = coreReviewCards.map(coreReviewKey);

describe('a row', () => {
  it('counts only solved core exercises, and ignores verdicts for the last activity', () => {
    expect(
      rowOf({
        name: 'Ana',
        exercises: {
          [first]: work('solved'),
          [final]: work('failed', march(5)),
          'hunts/ferry': work('solved'),
        },
      }),
    ).toEqual(['Ana', `1 of ${exercises} solved`, 'not solved', 'not started', 'Mar 5, 2026']);
  });

  it('keeps an exercise solved after a later check fails', () => {
    const { versions, graded } = work('failed');
    const row = rowOf({
      exercises: { [final]: { versions, graded: { ...graded!, solvedBefore: 'other-code' } } },
    });
    expect(row.slice(1, 3)).toEqual([`1 of ${exercises} solved`, 'solved']);
  });

  it('scores the first answer to each card, once all have one', () => {
    const retried = [
      { right: true, at: march(9) },
      { right: false, at: march(3) },
    ];
    const row = rowOf({ reviews: { ...answers(keys, true), [keys[0]!]: retried } });
    expect(row.slice(3)).toEqual([`${cards - 1} of ${cards}`, 'Mar 9, 2026']);
    expect(rowOf({ reviews: answers(keys.slice(1), true) })[3]).toBe('unfinished');
  });

  it('keeps the score of a review that was finished in version 1.1', () => {
    const [missed, ...others] = [
      'state-machines/remove-nondeterminism#derives-the-id-from-the-seat-and-the-time',
      'raft/request-vote#changes-its-mind-for-a-longer-log',
      'events/event-sourced-order#computes-the-total-again',
      'total-ordering/in-order-delivery#returns-early-at-a-gap',
      'aeron-cluster/first-service#reads-the-clock/repaired',
      'events/ship-exactly-once#acknowledges-in-a-finally-block',
      'total-ordering/idempotent-consumer#commits-to-kafka-after-the-transaction',
      'raft/append-entries#promises-its-whole-log',
      'events/projection#refunds-from-the-current-city',
      'events/charge-once#reads-the-checkpoint-once',
    ].map(coreReviewKey);
    const finished = { ...answers([missed!], false), ...answers(others, true) };
    expect(rowOf({ reviews: finished })[3]).toBe('9 of 10');
    expect(rowOf({ reviews: { ...answers(keys, false, march(9)), ...finished } })[3]).toBe('9 of 10');
    expect(rowOf({ reviews: answers(others, true) })[3]).toBe('unfinished');
  });

  it('doesn’t score answers to the same cards on the review page', () => {
    expect(rowOf({ reviews: answers(coreReviewCards, true) })[3]).toBe('not started');
  });

  it('has no activity without work, and none after the export', () => {
    expect(rowOf({}).slice(1)).toEqual([`0 of ${exercises} solved`, 'not started', 'not started', 'none']);
    expect(rowOf({ exercises: { [first]: work('solved', 8e15) } })[4]).toBe('Mar 20, 2026');
  });
});

describe('the table', () => {
  it('is sorted, and names the file if a name is missing or used twice', () => {
    const names = ['Zoe', 'ana', ' ', 'Ana ', undefined];
    const { rows } = peopleOf(names.map((name, index) => file({ name }, `${index}.json`)));
    expect(rows.map(([person]) => person)).toEqual([
      'ana (1.json)',
      'Ana (3.json)',
      'No name (2.json)',
      'No name (4.json)',
      'Zoe',
    ]);
  });

  const changed = (fields: object) => JSON.stringify({ ...progress({}), ...fields });
  it.each([
    ['empty', '', /empty/],
    ['truncated', changed({}).slice(0, 40), /not valid JSON/],
    ['null', 'null', /not a progress file of Lockstep/],
    ['deeply nested', '['.repeat(100_000) + ']'.repeat(100_000), /not a progress file of Lockstep/],
    ['newer', changed({ version: 2 }), /format 2/],
    ['older', changed({ version: 0 }), /version should be 1\./],
    ['with a name that isn’t text', changed({ name: {} }), /name should be a text/],
    ['with an impossible date', changed({ exportedAt: 9e15 }), /exportedAt should be a time/],
  ])('names a file that is %s, and still shows the others', (_, text, problem) => {
    const { rows, problems } = peopleOf([{ fileName: 'bad.json', text }, file({ name: 'Ben' })]);
    expect(rows.map(([person]) => person)).toEqual(['Ben']);
    expect(problems).toEqual([expect.stringMatching(new RegExp(`^bad\\.json: .*${problem.source}`))]);
  });

  it('passes on no control character and no long text, from a name, a key or a file name', () => {
    const hostile = `\u001b]52;c;AAAA\u0007\u009b2J\r\n\u2028\u202e${'x'.repeat(10_000)}`;
    const { rows, problems } = peopleOf([
      file({ name: hostile }),
      file({}, hostile),
      { fileName: hostile, text: changed({ exercises: { [hostile]: 1 } }) },
    ]);
    expect([rows.length, problems.length]).toEqual([2, 1]);
    for (const text of [...rows.flat(), ...problems]) expect(text).toMatch(/^[ -~�…›]{1,700}$/);
  });
});

it('the summary has the name and the row’s values, and says that they’re self-reported', () => {
  const data = { name: 'Ana', exercises: { [final]: work('solved') }, reviews: answers(keys, false) };
  expect(learnerSummary(progress(data)).split('\n')).toEqual([
    'Lockstep core module: Ana',
    `Core exercises: 1 of ${exercises} solved`,
    'Final exercise: solved',
    `Review score: 0 of ${cards}`,
    'Last activity: Mar 3, 2026',
    expect.stringContaining('self-reported'),
  ]);
});

it('an import carries over the name and the first answers, and replaces neither', () => {
  const browser = (name: string, right: boolean, at: number) => {
    const store = createVersionedStore(memoryStorage());
    saveLearnerName(store, name);
    for (const key of keys) saveReview(store, 'session', key, { right, at });
    return createProgressStore(store);
  };
  const exported = JSON.stringify(browser('Ana', false, march(1)).exportProgress());
  for (const [before, after] of [
    ['', 'Ana'],
    ['Ben', 'Ben'],
  ] as const) {
    const other = browser(before, true, march(2));
    other.importProgress(exported);
    expect(learnerSummary(other.exportProgress())).toMatch(new RegExp(`: ${after}\n.*score: 0 of`, 's'));
  }
});

it('a name can’t put a path into the name of an exported file', () => {
  expect(progressFileName(progress({ name: '../José O’Neil' }))).toMatch(
    /^lockstep-progress-josé-o-neil-[\d-]{10}\.json$/,
  );
});

it('tells who is stuck from who hasn’t started, and finds the test that most of them fail', () => {
  const { versions } = work('failed');
  const codeHash = hashOfText(Object.values(versions.at(-1)!.files)[0]!);
  const checked = (...states: TestState[]) => {
    const tests = states.map((state, index) => ({ name: `test\u001b${index}`, state }));
    return { versions, graded: { at: 1, verdict: verdictFromTests(first, tests), codeHash } };
  };
  const works: SavedWork[] = [
    checked('failed', 'passed', 'not-run'),
    checked('passed', 'failed', 'not-run'),
    checked('passed', 'timed-out', 'not-run'),
    { versions, graded: { ...checked('failed').graded, solvedBefore: 'other-code' } },
    checked('passed', 'todo'),
    { versions },
    { versions, graded: { ...checked('failed').graded, codeHash: 'of earlier code' } },
    { ...checked('failed'), versions: [{ ...versions[0]!, label: 'original' }] },
  ];
  const { tables } = teamResults(
    [...works.map((each) => file({ exercises: { [first]: each } })), file({})],
    String,
    site,
  );
  expect(tables[0]!.rows.filter((row) => row.at(-1) === first)).toHaveLength(3);
  expect(tables[1]!.rows[0]).toEqual([first, '1', '3', '3', '2', 'test�1 (2 of 3)']);
});

it('ranks the final review’s cards by how many people missed them', () => {
  const team = [answers(keys.slice(0, 2), false), answers([keys[1]!], false), answers(keys, true), {}];
  const { tables } = teamResults(
    team.map((reviews) => file({ reviews })),
    String,
    site,
  );
  expect(tables[2]!.rows.map((row) => row.slice(0, 3).join())).toEqual(['Card 2,2,3', 'Card 1,1,2']);
  const { links, csvRows } = tables[2]!;
  const urls = links!.map((link) => new URL(link));
  expect(urls.map(({ pathname, hash }) => [pathname, parseCardHash(hash, coreReviewCards)?.card])).toEqual([
    ['/training/core-module/review/', coreReviewCards[1]],
    ['/training/core-module/review/', coreReviewCards[0]],
  ]);
  expect(csvRows!.map((row) => row.at(-1))).toEqual(['Link', ...links!]);
});

it('the People CSV has numbers, and no score for a review that’s unfinished or has other cards', () => {
  const team = [
    {
      name: 'Ana',
      exercises: { [first]: work('solved') },
      reviews: { ...answers(keys, true), ...answers([keys[0]!], false) },
    },
    { name: 'Ben', reviews: answers(keys, false) },
    { name: 'Cem', reviews: answers(keys.slice(1), true) },
    { name: 'Dev', reviews: answers(earlierReviewCards.map(coreReviewKey), true) },
    { name: 'Eva' },
  ];
  const { tables } = teamResults(
    team.map((data) => file(data)),
    String,
    site,
  );
  expect(tables[0]!.csvRows!.map((row) => row.slice(0, 5))).toEqual([
    [
      'Person',
      `Core exercises solved (of ${exercises})`,
      'Final exercise',
      'Final review',
      `Review score (of ${cards})`,
    ],
    ['Ana', '1', 'not started', 'finished', String(cards - 1)],
    ['Ben', '0', 'not started', 'finished', '0'],
    ['Cem', '0', 'not started', 'unfinished', ''],
    ['Dev', '0', 'not started', '10 of 10 in an earlier version', ''],
    ['Eva', '0', 'not started', 'not started', ''],
  ]);
});

it('CSV has no formulas, and keeps commas and quotes', () => {
  expect(
    formatCsv([
      ['=A1', '+1', '-1', '@a', 'a;=1'],
      ['Ruiz, "Ana-Zoë"', '3'],
    ]),
  ).toBe(`\uFEFF"'=A1","'+1","'-1","'@a","a;'=1"\r\n"Ruiz, ""Ana-Zoë""","3"\r\n`);
});
