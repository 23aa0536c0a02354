import { quorumValue } from '../majority.ts';
import type { Hunt } from './hunt.ts';

export const harbourMaster: Hunt = {
  name: 'harbour-master',
  cluster: { servers: ['n1', 'n2', 'n3', 'n4', 'n5'], entriesPerMessage: 1 },
  guarantee: 'An acknowledged write is never lost.',
  bug: {
    name: 'commits an entry from an earlier term by counting replicas (Figure 8 of the Raft paper)',
    rules: {
      advanceCommit: (_log, commitIndex, _term, matchIndexes) =>
        Math.max(commitIndex, quorumValue(matchIndexes)),
    },
  },
};
