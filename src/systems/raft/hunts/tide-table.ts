import type { Hunt } from './hunt.ts';

export const tideTable: Hunt = {
  name: 'tide-table',
  cluster: {},
  guarantee: 'A read reflects every write that completed before it started.',
  bug: {
    name: 'serves reads without confirming that it’s still the leader',
    rules: {
      isReadReady: (read, _round, lastApplied) => lastApplied >= read.index,
    },
  },
};
