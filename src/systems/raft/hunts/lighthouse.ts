import { standardRules } from '../index.ts';
import type { Hunt } from './hunt.ts';

export const lighthouse: Hunt = {
  name: 'lighthouse',
  cluster: {},
  guarantee: 'Each term has at most one leader.',
  bug: {
    name: 'doesn’t persist its vote',
    rules: {
      persistFirst: (before, after, effects) =>
        standardRules.persistFirst(before, { ...after, votedFor: null }, effects),
    },
  },
};
