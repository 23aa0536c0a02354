import type { LabReportSummary } from '../../../features/progress/file-sync-client.ts';

/** The results of an engine, in the order of `measures`. */
export interface LabResultColumn {
  readonly engine: string;
  readonly values: readonly string[];
}

export const resultRowLabels = [
  'Acknowledged',
  'Lost',
  'Applied twice',
  'Logged twice, applied once',
  'Longest outage',
  'Commands per second',
  'Date',
] as const;

/** An engine's results over several runs on our machine. Each range is the lowest and the highest value. */
export interface LabReferenceResult {
  readonly engine: string;
  readonly date: string;
  /** How many commands were logged twice, if any. */
  readonly repeated?: Range;
  /** The longest outage, in seconds. */
  readonly outageSeconds: Range;
  readonly perSecond: Range;
}

type Range = readonly [from: number, to: number];

const titles: Readonly<Record<string, string>> = {
  raft: 'Raft',
  nats: 'NATS',
  kafka: 'Kafka',
  aeron: 'Aeron',
};
export const engineTitle = (engine: string): string => titles[engine] ?? engine;

export const toResultColumn = (run: LabReportSummary): LabResultColumn => ({
  engine: run.engine,
  values: [
    count(run.acknowledged),
    count(run.lost),
    count(run.doubled),
    count(run.repeated),
    `${(run.silence / 1000).toFixed(1)}\u00a0s`,
    count(run.perSecond),
    formatDate(run.date),
  ],
});

/** Each run sent 10,000 commands. None was lost or applied twice. */
export const toReferenceColumn = ({
  engine,
  date,
  repeated = [0, 0],
  outageSeconds,
  perSecond,
}: LabReferenceResult): LabResultColumn => ({
  engine,
  values: [
    '10,000',
    '0',
    '0',
    formatRange(repeated),
    `${formatRange(outageSeconds)}\u00a0s`,
    formatRange(perSecond),
    formatDate(date),
  ],
});

const formatRange = ([from, to]: Range): string =>
  from === to ? count(from) : `${count(from)} to ${count(to)}`;

const count = (value: number): string => value.toLocaleString('en');

/** A date without a time is formatted in UTC, so that it's the same day in every time zone. */
const formatDate = (date: string): string =>
  new Date(date).toLocaleDateString('en', {
    day: 'numeric',
    month: 'short',
    year: 'numeric',
    timeZone: date.includes('T') ? undefined : 'UTC',
  });
