import type { LabRun } from '../../../features/progress/file-sync-client.ts';

/** The results of an engine, in the order of `measures`. */
export interface Column {
  readonly engine: string;
  readonly answers: readonly string[];
}

export const measures = [
  'Acknowledged',
  'Lost',
  'Applied twice',
  'Logged twice, applied once',
  'Longest outage',
  'Commands per second',
  'Date',
] as const;

/** What several runs on another computer have shown, as the lowest and the highest value. */
export interface Reference {
  readonly engine: string;
  readonly date: string;
  /** How many commands were twice in the log, if any. */
  readonly repeated?: Range;
  /** In seconds. */
  readonly silence: Range;
  readonly perSecond: Range;
}

type Range = readonly [from: number, to: number];

const titles: Readonly<Record<string, string>> = {
  raft: 'Raft',
  nats: 'NATS',
  kafka: 'Kafka',
  aeron: 'Aeron',
};
export const titleOf = (engine: string): string => titles[engine] ?? engine;

export const columnOf = (run: LabRun): Column => ({
  engine: run.engine,
  answers: [
    count(run.acknowledged),
    count(run.lost),
    count(run.doubled),
    count(run.repeated),
    `${(run.silence / 1000).toFixed(1)}\u00a0s`,
    count(run.perSecond),
    day(run.date),
  ],
});

/** Each run sent 10,000 commands. None was lost or applied twice. */
export const columnOfReference = ({
  engine,
  date,
  repeated = [0, 0],
  silence,
  perSecond,
}: Reference): Column => ({
  engine,
  answers: [
    '10,000',
    '0',
    '0',
    between(repeated),
    `${between(silence)}\u00a0s`,
    between(perSecond),
    day(date),
  ],
});

const between = ([from, to]: Range): string => (from === to ? count(from) : `${count(from)} to ${count(to)}`);

const count = (value: number): string => value.toLocaleString('en');

/** A date without a time is the same day everywhere. */
const day = (date: string): string =>
  new Date(date).toLocaleDateString('en', {
    day: 'numeric',
    month: 'short',
    year: 'numeric',
    timeZone: date.includes('T') ? undefined : 'UTC',
  });
