import * as v from 'valibot';
import type { ExerciseId, Verdict } from '../../grading/verdict/verdict.ts';
import type { Graded } from './graded.ts';
import { recordOf } from './record-of.ts';
import { marks, type Version } from './versions.ts';

export interface Prediction {
  readonly answer: string;
  readonly at: number;
}

/** How the learner judged a card of `/review/`. */
export interface Review {
  readonly right: boolean;
  readonly at: number;
}

/** The stored work on one exercise or one live example. The newest version is the current code. */
export interface SavedWork {
  /** Oldest first. */
  readonly versions: readonly Version[];
  /** The latest verdict. Never present for a live example. */
  readonly graded?: Graded;
}

/** All work of a learner: what the page stores, and what `.lockstep/progress.json` contains. */
export interface ProgressData {
  readonly exercises: Readonly<Record<ExerciseId, SavedWork>>;
  /** `chapter/lesson#entry file` → the work on that live example. */
  readonly examples: Readonly<Record<string, SavedWork>>;
  /** `chapter/lesson#question` → the answer chosen. */
  readonly predictions: Readonly<Record<string, Prediction>>;
  /** Card → every time that it was judged, oldest first. Absent if none was. */
  readonly reviews?: Readonly<Record<string, readonly Review[]>>;
}

/** The file that both the page and the command line export and import. Times are in milliseconds since 1970. */
export interface ProgressFile extends ProgressData {
  readonly format: 'lockstep-progress';
  readonly version: 1;
  readonly exportedAt: number;
}

export const emptyProgress: ProgressData = { exercises: {}, examples: {}, predictions: {} };

export const progressFile = (kept: ProgressData, exportedAt: number): ProgressFile => ({
  format: 'lockstep-progress',
  version: 1,
  exportedAt,
  ...inCalendar(kept, exportedAt),
});

/** The last time that a `Date` can hold. */
export const lastTime = 8.64e15;

/**
 * Early editions imported any time, and what the learner has typed since has an even later one. Such times become the
 * present, and the order stays.
 */
function inCalendar({ exercises, examples, predictions, reviews }: ProgressData, now: number): ProgressData {
  const correct = <T extends { readonly at: number }>(all: readonly T[]): readonly T[] =>
    all.every(({ at }) => at <= lastTime)
      ? all
      : all.map((each, nth) => (each.at > now ? { ...each, at: now + nth } : each));
  const work = ({ versions, graded }: SavedWork): SavedWork => ({
    versions: correct(versions),
    ...(graded && { graded: correct([graded])[0]! }),
  });
  const each = <T, U>(record: Readonly<Record<string, T>>, change: (value: T) => U) =>
    Object.fromEntries(Object.entries(record).map(([name, value]) => [name, change(value)]));
  return {
    exercises: each(exercises, work),
    examples: each(examples, work),
    predictions: each(predictions, (prediction) => correct([prediction])[0]!),
    ...(reviews && { reviews: each(reviews, correct) }),
  };
}

/** Its message says what is wrong with a file, in sentences that help the learner. */
export class UnreadableProgress extends Error {}

/**
 * Reads a complete progress file. Unknown fields are dropped.
 *
 * @throws UnreadableProgress which says what is wrong and where, if any part of it is invalid
 */
export function parseProgressFile(text: string): ProgressFile {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    throw new UnreadableProgress(
      text.trim() === ''
        ? 'The file is empty.'
        : 'The file is not valid JSON. It’s incomplete, or it wasn’t created by “Export progress”.',
    );
  }
  const { format, version } = (value ?? {}) as Partial<Record<string, unknown>>;
  if (format === 'lockstep-team')
    throw new UnreadableProgress(
      'This is a team report, which contains no code. Choose a file created by “Export progress”.',
    );
  if (format !== 'lockstep-progress')
    throw new UnreadableProgress(
      'This is not a Lockstep progress file. Choose a file created by “Export progress”.',
    );
  if (typeof version === 'number' && version > 1)
    throw new UnreadableProgress(
      `The file has format ${version}, but this version of the course only reads format 1. Import it into a newer version.`,
    );
  const read = v.safeParse(file, value);
  if (read.success) return read.output;
  const [{ path = [], message }] = read.issues;
  const where = path.map(({ key }) => (typeof key === 'number' ? key + 1 : key)).join(' › ');
  throw new UnreadableProgress(
    `In the file, ${where || 'the top level'} should be ${message}. The file is damaged, or was edited by hand.`,
  );
}

// Each schema's message ends the sentence “In the file, … should be”.

const text = v.string('a text');
const exerciseName = v.pipe(text, v.regex(/^[\w-]+\/[\w-]+$/, 'the name of an exercise'));
const wholeNumber = 'a whole number, 0 or more';
const count = v.pipe(v.number(wholeNumber), v.safeInteger(wholeNumber), v.minValue(0, wholeNumber));
const past = 'a time in milliseconds since 1970';
const time = v.pipe(v.number(past), v.integer(past), v.minValue(0, past), v.maxValue(lastTime, past));
const oneOf = <const T extends readonly string[]>(...options: T) =>
  v.picklist(options, `one of ${options.join(', ')}`);
const listOf = <T extends v.GenericSchema>(item: T) => v.array(item, 'a list');
/** A page can show this many, and a verdict has far fewer. */
const most = 1_000;
const shortListOf = <T extends v.GenericSchema>(item: T) =>
  v.pipe(listOf(item), v.maxLength(most, `a list of at most ${most}`));
/** For a missing field, valibot reports the object, with the path to the field. */
const object = <T extends v.ObjectEntries>(fields: T) =>
  v.object(fields, ({ path }) => (path ? 'present' : 'an object'));
const maybe = <T extends v.GenericSchema>(schema: T) => v.exactOptional(schema);

const failure = object({
  kind: oneOf(
    'wrong',
    'threw',
    'does-not-compile',
    'timed-out',
    'out-of-memory',
    'tampered',
    'nondeterministic',
  ),
  name: text,
  message: text,
  differences: maybe(shortListOf(object({ at: text, expected: maybe(text), received: maybe(text) }))),
  moreDifferences: maybe(count),
  line: maybe(count),
  column: maybe(count),
  frame: maybe(text),
});

const verdict = object({
  exercise: text,
  outcome: oneOf('not-started', 'in-progress', 'solved', 'failed'),
  passed: count,
  total: count,
  tests: shortListOf(
    object({
      name: text,
      state: oneOf('passed', 'failed', 'todo', 'timed-out', 'not-run'),
      failure: maybe(failure),
      todo: maybe(text),
      why: maybe(text),
      printed: maybe(shortListOf(text)),
    }),
  ),
  failure: maybe(failure),
  printed: maybe(shortListOf(text)),
  lent: maybe(shortListOf(object({ part: exerciseName, why: text }))),
}) satisfies v.GenericSchema<unknown, Verdict>;

const graded = object({
  verdict,
  at: time,
  suite: maybe(text),
  text: maybe(text),
  solvedBefore: maybe(oneOf('another answer', 'an earlier suite')),
}) satisfies v.GenericSchema<unknown, Graded>;

const versionFields = {
  files: v.pipe(
    recordOf(text),
    v.check((files) => Object.keys(files).length > 0, 'the contents of at least one file'),
  ),
  at: time,
  session: maybe(text),
};
const version = v.variant(
  'what',
  [
    object({ what: v.literal('checked'), passed: count, total: count, ...versionFields }),
    object({ what: v.picklist(marks), ...versionFields }),
  ],
  `one of checked, ${marks.join(', ')}`,
) satisfies v.GenericSchema<unknown, Version>;

const work = v.pipe(
  object({ versions: listOf(version), graded: maybe(graded) }),
  v.check(
    ({ versions, graded }) => versions.length > 0 || !!graded,
    'an entry with a saved version or a test result',
  ),
);

const prediction = object({ answer: text, at: time }) satisfies v.GenericSchema<unknown, Prediction>;

const file = object({
  format: v.literal('lockstep-progress'),
  version: v.literal(1),
  exportedAt: time,
  exercises: recordOf(work),
  examples: recordOf(work),
  predictions: recordOf(prediction),
  reviews: maybe(recordOf(listOf(object({ right: v.boolean('true or false'), at: time })))),
}) satisfies v.GenericSchema<unknown, ProgressFile>;

/**
 * Whether a stored value could be in a progress file. A page reads no other: it could not show it, and the learner could not
 * export it. Only the time may be beyond the calendar, because edits after such a time are still later (see `inCalendar`).
 */
const accepts =
  <T>(schema: v.GenericSchema<unknown, T>) =>
  (value: unknown): value is T => {
    const { at } = (value ?? {}) as { readonly at?: unknown };
    return Number.isInteger(at) && (at as number) >= 0 && v.is(schema, { ...(value as object), at: 0 });
  };
export const isVersion = accepts<Version>(version);
export const isGraded = accepts<Graded>(graded);
export const isPrediction = accepts<Prediction>(prediction);
