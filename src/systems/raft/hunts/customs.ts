import { standardRules, lastIndex, termAt } from '../index.ts';
import type { Hunt } from './hunt.ts';

export const customs: Hunt = {
  name: 'customs',
  cluster: {},
  guarantee: 'An acknowledged write is never lost.',
  bug: {
    // This bug was found in an open-source library, which never compared the index.
    name: 'votes for a candidate with the same last term, even if its log is shorter',
    rules: {
      grantVote: (voter, candidate, request) => {
        const last = lastIndex(voter.log);
        const isSameTerm = request.lastLogTerm === termAt(voter.log, last);
        return standardRules.grantVote(
          voter,
          candidate,
          isSameTerm ? { ...request, lastLogIndex: last } : request,
        );
      },
    },
  },
};
