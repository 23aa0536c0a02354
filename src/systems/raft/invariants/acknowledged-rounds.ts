import type { NodeId } from '../../../sim/index.ts';
import type { Leader } from '../types.ts';

/**
 * A leader never holds an acknowledgment for a round that it hasn't started. With one, it would confirm later reads
 * without contacting that member. Unlike the other invariants, this one reads the leader's role.
 */
export const onlyStartedRoundsAcknowledged = {
  name: 'Only started rounds are acknowledged',

  /** @param state a server's state. One that has no rounds, such as a learner's, never violates the invariant. */
  check(node: NodeId, state: { readonly role: Partial<Leader> }): string | undefined {
    const { round, ackedRound } = state.role;
    if (typeof round !== 'number' || !ackedRound) return undefined;
    for (const member in ackedRound)
      if (ackedRound[member]! > round)
        return `${node} counts round ${ackedRound[member]} as acknowledged by ${member}, but has only started round ${round} in this term.`;
    return undefined;
  },
};
