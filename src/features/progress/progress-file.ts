import * as v from 'valibot';
import settings from '#settings';
import type { ExerciseId, Verdict } from '../../grading/verdict/verdict.ts';
import type { StoredVerdict } from './stored-verdict.ts';
import { recordSchema } from './record-schema.ts';
import { versionMarks, type CodeVersion } from './code-versions.ts';

export interface StoredPrediction {
  readonly answer: string;
  readonly at: number;
}

/** The result of one attempt at a review card. */
export interface ReviewAttempt {
  readonly right: boolean;
  readonly at: number;
}

/** The stored work on one exercise or one live example. The newest version is the current code. */
export interface SavedWork {
  /** Oldest first. */
  readonly versions: readonly CodeVersion[];
  /** The latest verdict. Never present for a live example. */
  readonly graded?: StoredVerdict;
}

/** A stored record that this version of the course can't read. It might be the only copy of some code. */
export interface UnreadableRecord {
  /** Where it was found: a key in the browser's storage, or a file's path. */
  readonly key: string;
  /** Exactly as it was stored. It isn't always valid JSON. */
  readonly text: string;
}

/** All work of a learner: what the page stores, and what `.lockstep/progress.json` contains. */
export interface ProgressData {
  /** The learner's name, for the person who reads the file. Absent until they enter one. */
  readonly name?: string;
  readonly exercises: Readonly<Record<ExerciseId, SavedWork>>;
  /** `chapter/lesson#entry file` → the work on that live example. */
  readonly examples: Readonly<Record<string, SavedWork>>;
  /** `chapter/lesson#question` → the answer chosen. */
  readonly predictions: Readonly<Record<string, StoredPrediction>>;
  /** Card ID → every attempt, oldest first. Absent if there are none. */
  readonly reviews?: Readonly<Record<string, readonly ReviewAttempt[]>>;
  /** Absent if there are none. */
  readonly unreadable?: readonly UnreadableRecord[];
}

/** The file that both the page and the command line export and import. Times are in milliseconds since 1970. */
export interface ProgressFile extends ProgressData {
  readonly format: 'lockstep-progress';
  readonly version: 1;
  readonly exportedAt: number;
}

/** The most characters of a name that are entered or shown. A file with a longer one is still valid. */
export const maxNameLength = 60;

/** Such as `lockstep-progress-ana-ruiz-2026-03-01.json`, so that a team's files can share a folder. */
export function progressFileName({ name = '', exportedAt }: ProgressFile): string {
  const words =
    `${settings.title} progress ${name.slice(0, maxNameLength)}`
      .toLowerCase()
      .match(/[\p{L}\p{M}\p{N}]+/gu) ?? [];
  return `${[...words, new Date(exportedAt).toISOString().slice(0, 10)].join('-')}.json`;
}

/** A learner's history is limited to far less. */
const maxFileBytes = 20_000_000;

/** Why a file of this size in bytes shouldn't be read, if it shouldn't. */
export const fileSizeProblem = (bytes: number): string | undefined =>
  bytes > maxFileBytes
    ? `The file is ${Math.ceil(bytes / 1e6)} MB, but the limit for a progress file is ${maxFileBytes / 1e6} MB.`
    : undefined;

export const emptyProgress: ProgressData = { exercises: {}, examples: {}, predictions: {} };

export const toProgressFile = (data: ProgressData, exportedAt: number): ProgressFile => ({
  format: 'lockstep-progress',
  version: 1,
  exportedAt,
  ...clampTimes(data, exportedAt),
});

/** The largest timestamp that a `Date` can hold. */
export const maxTimestamp = 8.64e15;

/**
 * An edit always gets a later timestamp than the version before it, so it's out of range if that version was
 * imported with the largest one. This replaces such timestamps with the current time, preserving their order.
 */
function clampTimes(data: ProgressData, now: number): ProgressData {
  const { name, exercises, examples, predictions, reviews, unreadable } = data;
  const correct = <T extends { readonly at: number }>(all: readonly T[]): readonly T[] =>
    all.every(({ at }) => at <= maxTimestamp)
      ? all
      : all.map((each, index) => (each.at > now ? { ...each, at: now + index } : each));
  const work = ({ versions, graded }: SavedWork): SavedWork => ({
    versions: correct(versions),
    ...(graded && { graded: correct([graded])[0]! }),
  });
  const each = <T, U>(record: Readonly<Record<string, T>>, change: (value: T) => U) =>
    Object.fromEntries(Object.entries(record).map(([key, value]) => [key, change(value)]));
  return {
    ...(name && { name }),
    exercises: each(exercises, work),
    examples: each(examples, work),
    predictions: each(predictions, (prediction) => correct([prediction])[0]!),
    ...(reviews && { reviews: each(reviews, correct) }),
    ...(unreadable && { unreadable }),
  };
}

/** An invalid progress file. The message is written for the learner. */
export class InvalidProgressError extends Error {}

/**
 * Parses and validates a progress file. Unknown fields are dropped.
 *
 * @throws InvalidProgressError that says what's wrong and where
 */
export function parseProgressFile(text: string): ProgressFile {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    throw new InvalidProgressError(
      text.trim() === ''
        ? 'The file is empty.'
        : 'The file is not valid JSON. It’s incomplete, or it wasn’t created by “Export progress”.',
    );
  }
  const { format, version } = (value ?? {}) as Partial<Record<string, unknown>>;
  if (format !== 'lockstep-progress')
    throw new InvalidProgressError(
      `This is not a progress file of ${settings.title}. Choose a file created by “Export progress”.`,
    );
  if (typeof version === 'number' && version > 1)
    throw new InvalidProgressError(
      `The file has format ${version}, but this version of the course only reads format 1. Open it in a newer version.`,
    );
  const read = v.safeParse(file, value, { abortEarly: true });
  if (read.success) return read.output;
  const [{ path = [], message }] = read.issues;
  const where = path.map(({ key }) => (typeof key === 'number' ? key + 1 : key)).join(' › ');
  throw new InvalidProgressError(
    `In the file, ${where || 'the top level'} should be ${message}. The file is damaged, or was edited by hand.`,
  );
}

// Each schema's message ends the sentence “In the file, … should be”.

const text = v.string('a text');
const exerciseName = v.pipe(text, v.regex(/^[\w-]+\/[\w-]+$/, 'the name of an exercise'));
const wholeNumber = 'a whole number, 0 or more';
const count = v.pipe(v.number(wholeNumber), v.safeInteger(wholeNumber), v.minValue(0, wholeNumber));
const past = 'a time in milliseconds since 1970';
const time = v.pipe(v.number(past), v.integer(past), v.minValue(0, past), v.maxValue(maxTimestamp, past));
const oneOf = <const T extends readonly string[]>(...options: T) =>
  v.picklist(options, `one of ${options.join(', ')}`);
const listOf = <T extends v.GenericSchema>(item: T) => v.array(item, 'a list');
/** Small enough for a page to render. A real verdict has far fewer. */
const maxListLength = 1_000;
const shortListOf = <T extends v.GenericSchema>(item: T) =>
  v.pipe(listOf(item), v.maxLength(maxListLength, `a list of at most ${maxListLength}`));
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
  testMessage: maybe(text),
  label: maybe(text),
  requirement: maybe(count),
  steps: maybe(shortListOf(text)),
  keySteps: maybe(shortListOf(count)),
  differences: maybe(shortListOf(object({ at: text, expected: maybe(text), received: maybe(text) }))),
  moreDifferences: maybe(count),
  line: maybe(count),
  column: maybe(count),
  thrownIn: maybe(object({ exercise: exerciseName, line: count })),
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
      statistics: maybe(shortListOf(text)),
      reason: maybe(text),
      printed: maybe(shortListOf(text)),
    }),
  ),
  failure: maybe(failure),
  printed: maybe(shortListOf(text)),
  fallbacks: maybe(shortListOf(object({ exercise: exerciseName, reason: text }))),
}) satisfies v.GenericSchema<unknown, Verdict>;

const graded = object({
  verdict,
  at: time,
  suite: maybe(text),
  codeHash: maybe(text),
  solvedBefore: maybe(oneOf('other-code', 'earlier-suite')),
  solvedAt: maybe(count),
  unsolved: maybe(object({ at: count, by: oneOf('reset', 'test') })),
  resetAt: maybe(count),
  results: maybe(
    shortListOf(
      object({ codeHash: text, passed: v.boolean('true or false'), at: count, suite: maybe(text) }),
    ),
  ),
}) satisfies v.GenericSchema<unknown, StoredVerdict>;

const versionFields = {
  files: v.pipe(
    recordSchema(text),
    v.check((files) => Object.keys(files).length > 0, 'the contents of at least one file'),
  ),
  at: time,
  session: maybe(text),
  protected: maybe(v.literal(true, 'true')),
  file: maybe(object({ clone: text, unsent: maybe(object({ replaces: listOf(text) })) })),
};
const version = v.variant(
  'label',
  [
    object({ label: v.literal('checked'), passed: count, total: count, ...versionFields }),
    object({ label: v.picklist(versionMarks), ...versionFields }),
  ],
  `one of checked, ${versionMarks.join(', ')}`,
) satisfies v.GenericSchema<unknown, CodeVersion>;

const work = v.pipe(
  object({ versions: listOf(version), graded: maybe(graded) }),
  v.check(
    ({ versions, graded }) => versions.length > 0 || !!graded,
    'an entry with a saved version or a test result',
  ),
);

const prediction = object({ answer: text, at: time }) satisfies v.GenericSchema<unknown, StoredPrediction>;

const unreadableRecord = object({ key: text, text }) satisfies v.GenericSchema<unknown, UnreadableRecord>;

const file = object({
  format: v.literal('lockstep-progress'),
  version: v.literal(1, '1'),
  exportedAt: time,
  name: maybe(text),
  exercises: recordSchema(work),
  examples: recordSchema(work),
  predictions: recordSchema(prediction),
  reviews: maybe(recordSchema(listOf(object({ right: v.boolean('true or false'), at: time })))),
  unreadable: maybe(listOf(unreadableRecord)),
}) satisfies v.GenericSchema<unknown, ProgressFile>;

/**
 * Whether a stored value would be valid in a progress file. Other values can't be shown, and are exported as
 * an `UnreadableRecord`. Only the timestamp can be out of range, so that later edits still sort after it (see
 * `clampTimes`).
 */
const accepts =
  <T>(schema: v.GenericSchema<unknown, T>) =>
  (value: unknown): value is T => {
    const { at } = (value ?? {}) as { readonly at?: unknown };
    return Number.isInteger(at) && (at as number) >= 0 && v.is(schema, { ...(value as object), at: 0 });
  };
export const isCodeVersion = accepts<CodeVersion>(version);
export const isStoredVerdict = accepts<StoredVerdict>(graded);
export const isStoredPrediction = accepts<StoredPrediction>(prediction);
export const isUnreadableRecord = (value: unknown): value is UnreadableRecord =>
  v.is(unreadableRecord, value);
