import type { Hunt } from './hunt.ts';

export const sluice: Hunt = {
  name: 'sluice',
  cluster: { servers: ['n1', 'n2', 'n3', 'n4'] },
  guarantee: 'Each term has at most one leader.',
  bug: {
    name: 'becomes leader with only half of the votes',
    rules: {
      hasWon: (votes, members) => 2 * members.filter((each) => votes.includes(each)).length >= members.length,
    },
  },
};
