/** A learner's results in the core module: their own summary, and the table for the person who assigned it. */
import settings from '#settings';
import type { ExerciseId } from '../../grading/verdict/verdict.ts';
import { truncateWithEllipsis } from '../../lib/text/truncate.ts';
import {
  InvalidProgressError,
  maxNameLength,
  parseProgressFile,
  type ProgressFile,
} from '../progress/progress-file.ts';
import { isSolved } from '../progress/stored-verdict.ts';
import { coreExercises } from './core-module.ts';
import { coreReviewResult, describeReviewScore } from './core-review.ts';

export const resultColumns = ['Core exercises', 'Final exercise', 'Review score', 'Last activity'] as const;

export const selfReportedNote =
  'These results are self-reported, and nothing verifies them. The review score counts only the first answer to each card.';

const walletService = 'events/wallet-service';

/** The lessons call the wallet service the final exercise, so it stays that if an owner adds others after it. */
export const finalExercise = coreExercises.includes(walletService) ? walletService : coreExercises.at(-1)!;

/** The values of `resultColumns`. */
function resultsOf(file: ProgressFile): readonly string[] {
  const solved = (id: ExerciseId) => isSolved(file.exercises[id]?.graded);
  const isFinalStarted = file.exercises[finalExercise]?.versions.some(({ label }) => label !== 'original');
  const last = lastActivityOf(file);
  return [
    `${coreExercises.filter(solved).length} of ${coreExercises.length} solved`,
    solved(finalExercise) ? 'solved' : isFinalStarted ? 'not solved' : 'not started',
    describeReviewScore(coreReviewResult(file.reviews)),
    last === undefined ? 'none' : new Date(last).toLocaleDateString('en', { dateStyle: 'medium' }),
  ];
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

export interface TeamResults {
  /** Sorted by person. Each has the person, and then the values of `resultColumns`. */
  readonly rows: readonly (readonly string[])[];
  /** A message for each file that has no row, which starts with the file's name. */
  readonly problems: readonly string[];
}

/**
 * Builds one row for each file. The files are only parsed: nothing is stored, and no code runs. All text in the
 * result is safe to print in a terminal.
 */
export function teamResults(files: readonly OpenedProgressFile[]): TeamResults {
  const people: { name: string; fileName: string; results: readonly string[] }[] = [];
  const problems: string[] = [];
  for (const opened of files) {
    const fileName = toSafeLine(opened.fileName, 200);
    try {
      if ('problem' in opened) throw new InvalidProgressError(opened.problem);
      const file = parseProgressFile(opened.text);
      people.push({ name: toSafeLine(file.name ?? '', maxNameLength), fileName, results: resultsOf(file) });
    } catch (error) {
      if (!(error instanceof InvalidProgressError)) throw error;
      problems.push(`${fileName}: ${toSafeLine(error.message, 400)}`);
    }
  }
  // Two files with one name can be from two people, or from one person's browser and terminal. Both get a row.
  const isShared = (name: string) =>
    people.filter((other) => other.name.toLowerCase() === name.toLowerCase()).length > 1;
  const rows = people.map(({ name, fileName, results }) => [
    name === '' || isShared(name) ? `${name || 'No name'} (${fileName})` : name,
    ...results,
  ]);
  return { rows: rows.toSorted(([a], [b]) => a!.localeCompare(b!, 'en')), problems };
}

/** Text from someone else's file could otherwise control a terminal, forge a row, or reverse the text after it. */
const toSafeLine = (text: string, maxLength: number): string =>
  truncateWithEllipsis(text.replace(/\s+/g, ' ').trim(), maxLength).replace(
    /[\p{Cc}\p{Bidi_Control}]/gu,
    '�',
  );
