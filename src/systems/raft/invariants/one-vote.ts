import type { NodeId } from '../../../sim/index.ts';
import type { Term } from '../types.ts';
import type { Invariant } from './state-change.ts';

/**
 * A server votes for at most one candidate in a term, even if it crashes in between (§5.2). A second vote can lead to
 * two leaders in one term.
 */
export function oneVotePerTerm(): Invariant {
  const votes = new Map<NodeId, { readonly term: Term; readonly candidate: NodeId }>();
  return {
    name: 'One vote per term',
    check({ node, after: { currentTerm: term, votedFor: candidate } }) {
      const last = votes.get(node);
      if (candidate === null || (last?.term === term && last.candidate === candidate)) return undefined;
      votes.set(node, { term, candidate });
      return last?.term === term
        ? `${node} voted twice in term ${term}: for ${last.candidate}, and for ${candidate}.`
        : undefined;
    },
  };
}
