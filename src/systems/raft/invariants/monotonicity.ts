import type { NodeId } from '../../../sim/index.ts';
import type { Term } from '../types.ts';
import type { ServerStateChange, Invariant } from './state-change.ts';

/**
 * The term never decreases, not even in a crash. The commit index and the last applied index never decrease while a
 * server is up.
 */
export function monotonicity(): Invariant {
  const terms = new Map<NodeId, Term>();

  function check({ node, before, after }: ServerStateChange): string | undefined {
    const highest = terms.get(node) ?? 0;
    if (after.currentTerm < highest)
      return `${node}’s term decreased from ${highest} to ${after.currentTerm}${before ? '' : ' after a restart'}.`;
    terms.set(node, after.currentTerm);
    if (before === null) return undefined;
    if (after.commitIndex < before.commitIndex)
      return `${node}’s commit index decreased from ${before.commitIndex} to ${after.commitIndex}.`;
    if (after.lastApplied < before.lastApplied)
      return `${node}’s lastApplied decreased from ${before.lastApplied} to ${after.lastApplied}.`;
    return undefined;
  }

  return { name: 'Monotonic terms and indexes', check };
}
