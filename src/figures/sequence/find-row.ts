import { partitionPoint } from '../../lib/data/partition-point.ts';
import type { Time } from '../../sim/index.ts';
import type { Sequence } from './types.ts';

/** The index of the first row at or after a time. If there is none, the number of rows. */
export const rowIndexAt = ({ rows }: Sequence, time: Time): number =>
  partitionPoint(rows, ({ endsAt }) => endsAt < time);
