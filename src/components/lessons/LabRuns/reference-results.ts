import type { LabReferenceResult } from './result-columns.ts';

/**
 * Ten runs in a row on each engine, on two cores that other programs used, too. In each run, the leader was killed after
 * half of the commands.
 */
export const referenceEngineResults: readonly LabReferenceResult[] = [
  { engine: 'raft', date: '2026-12-20', outageSeconds: [0.2, 0.3], perSecond: [7_300, 9_500] },
  { engine: 'nats', date: '2026-12-20', outageSeconds: [4.2, 10], perSecond: [2_300, 3_200] },
  { engine: 'etcd', date: '2026-12-20', outageSeconds: [4.8, 5.6], perSecond: [210, 500] },
  // With shorter time-outs than the defaults: see src/labs/engines/kafka.ts.
  { engine: 'kafka', date: '2026-12-20', outageSeconds: [3.2, 6.5], perSecond: [1_800, 2_800] },
  {
    engine: 'aeron',
    date: '2026-12-20',
    repeated: [53, 97],
    outageSeconds: [3.4, 3.9],
    perSecond: [760, 1_150],
  },
];
