import { majorityOf } from '../../ordering/index.ts';
import type { Hunt } from './hunt.ts';

export const ferry: Hunt = {
  name: 'ferry',
  cluster: { servers: ['n1', 'n2', 'n3', 'n4', 'n5'] },
  guarantee: 'Each term has at most one leader.',
  bug: {
    name: 'counts every response as a vote, even a duplicate from the same voter',
    rules: {
      countVote: (votes, voter) => [...votes, voter],
      hasWon: (votes, members) => votes.length >= majorityOf(members.length),
    },
  },
};
