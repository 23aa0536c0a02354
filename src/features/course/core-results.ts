/** A learner's results in the core module: their own summary, and the tables for the person who assigned it. */
import settings from '#settings';
import type { ExerciseId } from '../../grading/verdict/verdict.ts';
import { truncateWithEllipsis } from '../../lib/text/truncate.ts';
import {
  InvalidProgressError,
  maxNameLength,
  parseProgressFile,
  type ProgressFile,
  type SavedWork,
} from '../progress/progress-file.ts';
import { exerciseStatus, isSolved } from '../progress/stored-verdict.ts';
import { cardUrlHash } from './card-link.ts';
import { coreExercises, coreParts } from './core-module.ts';
import { coreReviewPath } from './core-module-constants.ts';
import { coreReviewCards, coreReviewResult, describeReviewScore } from './core-review.ts';

const resultColumns = ['Core exercises', 'Final exercise', 'Review score', 'Last activity'] as const;

export const selfReportedNote =
  'These results are self-reported, and nothing verifies them. The review score counts only the first answer to each card.';

const walletService = 'events/wallet-service';

/** The lessons call the wallet service the final exercise, so it stays that if an owner adds others after it. */
export const finalExercise = coreExercises.includes(walletService) ? walletService : coreExercises.at(-1)!;

/** The values of `resultColumns`. */
function resultsOf(file: ProgressFile): readonly string[] {
  const solved = (id: ExerciseId) => isSolved(file.exercises[id]?.graded);
  const isFinalStarted = statusOf(file.exercises[finalExercise]) !== 'Not started';
  const last = lastActivityOf(file);
  return [
    `${coreExercises.filter(solved).length} of ${coreExercises.length} solved`,
    solved(finalExercise) ? 'solved' : isFinalStarted ? 'not solved' : 'not started',
    describeReviewScore(coreReviewResult(file.reviews)),
    last === undefined ? 'none' : new Date(last).toLocaleDateString('en', { dateStyle: 'medium' }),
  ];
}

const csvResultColumns = [
  `Core exercises solved (of ${coreExercises.length})`,
  'Final exercise',
  'Final review',
  `Review score (of ${coreReviewCards.length})`,
  'Last activity',
];

/** The values of `csvResultColumns`. A score is a number or empty, so that a spreadsheet can sort and average it. */
function csvResultsOf(file: ProgressFile): readonly string[] {
  const [, final, score, lastActivity] = resultsOf(file);
  const solved = coreExercises.filter((id) => isSolved(file.exercises[id]?.graded));
  const { cards, correct, unanswered } = coreReviewResult(file.reviews);
  const isFinished = cards.length > 0 && unanswered.length === 0;
  const review = !isFinished
    ? [score!, '']
    : cards.join() === coreReviewCards.join()
      ? ['finished', String(correct.length)]
      : [`${score} in an earlier version`, ''];
  return [String(solved.length), final!, ...review, lastActivity!];
}

/** The latest edit or answer. A verdict's time doesn't count, because every `npm test` and export renews it. */
function lastActivityOf({ exercises, examples, predictions, reviews = {}, exportedAt }: ProgressFile) {
  const edits = [...Object.values(exercises), ...Object.values(examples)]
    .flatMap(({ versions }) => versions)
    .filter(({ label }) => label !== 'original');
  const all = [...edits, ...Object.values(predictions), ...Object.values(reviews).flat()];
  if (all.length === 0) return undefined;
  // A time after the export comes from a wrong clock.
  return Math.min(
    exportedAt,
    all.reduce((latest, { at }) => Math.max(latest, at), 0),
  );
}

/** The learner's results as plain text, for a chat message or an email. */
export function learnerSummary(file: ProgressFile): string {
  const name = toSafeLine(file.name ?? '', maxNameLength);
  return [
    `${settings.title} core module${name && `: ${name}`}`,
    ...resultsOf(file).map((value, column) => `${resultColumns[column]}: ${value}`),
    selfReportedNote,
  ].join('\n');
}

/** An exported file with its text, or with the reason why it couldn't be read. */
export type OpenedProgressFile = { readonly fileName: string } & (
  | { readonly text: string }
  | { readonly problem: string }
);

export interface TeamTable {
  readonly title: string;
  readonly csvFileName: string;
  readonly columns: readonly string[];
  /** The first cell names the row, and the last can be long. */
  readonly rows: readonly (readonly string[])[];
  /** For each row, the URL of the page that shows what its last cell names. */
  readonly links?: readonly string[];
  /** The CSV file's header and rows, if they aren't `columns` and `rows`. */
  readonly csvRows?: readonly (readonly string[])[];
}

export interface TeamResults {
  /** The people, the core exercises and the most missed questions. A table without rows is left out. */
  readonly tables: readonly TeamTable[];
  /** A message for each file that has no row, which starts with the file's name. */
  readonly problems: readonly string[];
}

/**
 * Counts each file as one person. The files are only parsed: nothing is stored, and no code runs. All text in the
 * result is safe to print in a terminal.
 *
 * @param siteUrl the course's address, without a trailing slash
 */
export function teamResults(
  files: readonly OpenedProgressFile[],
  titleOf: (id: ExerciseId) => string,
  siteUrl: string,
): TeamResults {
  const people: { name: string; fileName: string; file: ProgressFile }[] = [];
  const problems: string[] = [];
  for (const opened of files) {
    const fileName = toSafeLine(opened.fileName, 200);
    try {
      if ('problem' in opened) throw new InvalidProgressError(opened.problem);
      const file = parseProgressFile(opened.text);
      people.push({ name: toSafeLine(file.name ?? '', maxNameLength), fileName, file });
    } catch (error) {
      if (!(error instanceof InvalidProgressError)) throw error;
      problems.push(`${fileName}: ${toSafeLine(error.message, 400)}`);
    }
  }
  // Two files with one name can be from two people, or from one person's browser and terminal. Both get a row.
  const isShared = (name: string) =>
    people.filter((other) => other.name.toLowerCase() === name.toLowerCase()).length > 1;
  const rowsWith = (results: (file: ProgressFile) => readonly string[]) =>
    people
      .map(({ name, fileName, file }) => [
        name === '' || isShared(name) ? `${name || 'No name'} (${fileName})` : name,
        ...results(file),
        coreExercises
          .filter((id) => statusOf(file.exercises[id]) === 'Failing')
          .map(titleOf)
          .join(', '),
      ])
      .toSorted(([a], [b]) => a!.localeCompare(b!, 'en'));
  const team = people.map(({ file }) => file);
  const tables = [
    {
      title: 'People',
      csvFileName: 'team-people.csv',
      columns: ['Person', ...resultColumns, 'Failing'],
      rows: rowsWith(resultsOf),
      csvRows: [['Person', ...csvResultColumns, 'Failing'], ...rowsWith(csvResultsOf)],
    },
    {
      title: 'Core exercises',
      csvFileName: 'team-exercises.csv',
      columns: ['Exercise', ...statuses, 'Most failed test'],
      rows: coreExercises.map((id) => [
        titleOf(id),
        ...exerciseResults(team.map((file) => file.exercises[id])),
      ]),
    },
    mostMissedTable(team, titleOf, siteUrl),
  ];
  return { tables: tables.filter(({ rows }) => team.length > 0 && rows.length > 0), problems };
}

/** Work is in progress if its current code hasn't been tested, or if its remaining tests are still to do. */
const statuses = ['Solved', 'Failing', 'In progress', 'Not started'] as const;

function statusOf(work: SavedWork | undefined): (typeof statuses)[number] {
  const { kind, verdict } = exerciseStatus(work?.versions.at(-1), work?.graded);
  if (kind !== 'in-progress') return kind === 'solved' ? 'Solved' : 'Not started';
  return verdict?.outcome === 'failed' ? 'Failing' : 'In progress';
}

/** How many people have each status, and the test that most of them fail. In a tie, it's the suite's earlier one. */
function exerciseResults(works: readonly (SavedWork | undefined)[]): string[] {
  const withStatus = (status: string) => works.filter((work) => statusOf(work) === status);
  const verdicts = withStatus('Failing').map((work) => work!.graded!.verdict);
  const counts = new Map(verdicts.flatMap(({ tests }) => tests.map(({ name }) => [name, 0])));
  for (const { tests, failure } of verdicts) {
    const failed = tests
      .filter(({ state }) => state === 'failed' || state === 'timed-out')
      .map(({ name }) => name);
    if (failed.length === 0 && failure)
      failed.push(`the file ${failure.kind === 'does-not-compile' ? 'doesn’t compile' : 'fails to run'}`);
    for (const name of failed) counts.set(name, (counts.get(name) ?? 0) + 1);
  }
  const [test, count] = [...counts].toSorted((a, b) => b[1] - a[1])[0] ?? ['', 0];
  return [
    ...statuses.map((status) => String(withStatus(status).length)),
    count === 0 ? '' : `${toSafeLine(test, 200)} (${count} of ${verdicts.length})`,
  ];
}

function mostMissedTable(
  team: readonly ProgressFile[],
  titleOf: (id: ExerciseId) => string,
  siteUrl: string,
): TeamTable {
  const results = team.map(({ reviews }) => coreReviewResult(reviews));
  const count = (kind: 'missed' | 'correct', card: string) =>
    results.filter((each) => each[kind].includes(card)).length;
  const mostMissed = coreReviewCards
    .map((card, index) => ({ card, index, missed: count('missed', card) }))
    .filter(({ missed }) => missed > 0)
    .toSorted((a, b) => b.missed - a.missed)
    .slice(0, 5);
  const columns = ['Card', 'Missed', 'Answered', 'Question'];
  const rows = mostMissed.map(({ card, index, missed }) => {
    const [source, name] = card.replace('/repaired', ' (a fix)').split('#') as [string, string];
    const lesson = coreParts.flatMap(({ lessons }) => lessons).find(({ id }) => id === source);
    const question = `${lesson?.subject ?? titleOf(source)}: ${name.replaceAll('-', ' ')}`;
    return [`Card ${index + 1}`, String(missed), String(missed + count('correct', card)), question];
  });
  const links = mostMissed.map(({ card }) => siteUrl + coreReviewPath + cardUrlHash(card));
  const csvRows = [[...columns, 'Link'], ...rows.map((row, index) => [...row, links[index]!])];
  return {
    title: 'Most missed in the final review',
    csvFileName: 'team-review.csv',
    columns,
    rows,
    links,
    csvRows,
  };
}

/** Text from someone else's file could otherwise control a terminal, forge a row, or reverse the text after it. */
const toSafeLine = (text: string, maxLength: number): string =>
  truncateWithEllipsis(text.replace(/\s+/g, ' ').trim(), maxLength).replace(
    /[\p{Cc}\p{Bidi_Control}]/gu,
    '�',
  );
