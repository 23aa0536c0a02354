import { partitionPoint } from '../../lib/data/partition-point.ts';
import type { Time } from '../../sim/index.ts';
import type { Sequence } from './types.ts';

/** The index of the latest row that has begun after this many events of the trace, or -1. */
export const rowIndexAfterEvents = ({ rows }: Sequence, eventCount: number): number =>
  partitionPoint(rows, ({ id }) => id < eventCount) - 1;

/** The index of the first row at or after a time. If there is none, the number of rows. */
export const rowIndexAt = ({ rows }: Sequence, time: Time): number =>
  partitionPoint(rows, ({ endsAt }) => endsAt < time);
