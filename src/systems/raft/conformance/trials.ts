import { randomStream } from '../../../sim/random-streams.ts';
import type { Random } from '../../../sim/index.ts';
import { agreement } from './agreement.ts';
import { crashes } from './crashes.ts';
import { divergence } from './log-divergence.ts';
import { elections } from './elections.ts';
import { figure8 } from './figure-8.ts';
import { storms } from './storms.ts';
import type { ClusterTestCase } from './trial.ts';

/**
 * The situations that a complete Raft server must handle. They are those that MIT's course on distributed systems tests
 * (6.5840, Raft, parts A to C), in virtual time and with seeds. Part D is in `snapshots`.
 */
export const trials: readonly ClusterTestCase[] = [
  ...elections,
  ...agreement,
  ...divergence,
  ...crashes,
  ...figure8,
  ...storms,
];

/** The random choices of a trial itself. Latencies and timers have their own. */
export const trialRandom = (seed: number): Random => randomStream(seed, 'trial');
