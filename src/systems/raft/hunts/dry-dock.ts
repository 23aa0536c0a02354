import { termAt } from '../index.ts';
import type { Hunt } from './hunt.ts';

export const dryDock: Hunt = {
  name: 'dry-dock',
  cluster: { servers: ['n1', 'n2', 'n3', 'n4', 'n5'], members: ['n1', 'n2', 'n3'] },
  guarantee: 'An acknowledged write is never lost, even when servers join or leave.',
  bug: {
    name: 'starts a second membership change before the first is committed',
    rules: {
      validateChange: (log, commitIndex, currentTerm) =>
        termAt(log, commitIndex) === currentTerm ? null : 'Not yet.',
    },
  },
};
