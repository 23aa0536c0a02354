import { randomStream } from '../../../sim/random-streams.ts';
import type { Random } from '../../../sim/index.ts';
import { agreementCases } from './agreement.ts';
import { crashCases } from './crashes.ts';
import { logDivergenceCases } from './log-divergence.ts';
import { electionCases } from './elections.ts';
import { figure8Cases } from './figure-8.ts';
import { randomFaultCases } from './random-faults.ts';
import type { ClusterTestCase } from './cluster-test.ts';

/**
 * The tests that a complete Raft server must pass. They follow the Raft labs of MIT 6.5840, parts A to C, in
 * virtual time and with seeds. Part D is `snapshotCases`.
 */
export const clusterTestCases: readonly ClusterTestCase[] = [
  ...electionCases,
  ...agreementCases,
  ...logDivergenceCases,
  ...crashCases,
  ...figure8Cases,
  ...randomFaultCases,
];

/** The random stream for a test's own choices. Latencies and timers use separate streams. */
export const clusterTestRandom = (seed: number): Random => randomStream(seed, 'trial');
