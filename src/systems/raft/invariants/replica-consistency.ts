import { deepEqual } from '../../../lib/data/deep-equal.ts';
import { formatValueCompactly } from '../../../lib/text/describe-value.ts';
import type { NodeId } from '../../../sim/index.ts';
import type { ServerStateChange, Invariant } from './state-change.ts';

/**
 * Machines that have applied the same entries are in the same state: no entry was applied twice or left out, and every
 * snapshot was complete. The checker stores a machine for each index and compares whole machines, which would be slow
 * if they were large.
 */
export function replicaConsistency(): Invariant {
  const machines: { readonly machine: unknown; readonly node: NodeId }[] = [];

  function check({ node, before, after }: ServerStateChange): string | undefined {
    const { lastApplied, machine } = after;
    if (machine === undefined || (before?.machine === machine && before.lastApplied === lastApplied))
      return undefined;
    const first = (machines[lastApplied] ??= { machine, node });
    if (first.machine === machine || deepEqual(first.machine, machine)) return undefined;
    const formatted = [first.machine, machine].map((state) => formatValueCompactly(state, 60));
    return first.node === node
      ? `After applying entries 1 to ${lastApplied}, the state of ${node} was ${formatted[0]} before, but is ${formatted[1]} now.`
      : `After applying entries 1 to ${lastApplied}, the state of ${first.node} is ${formatted[0]}, but the state of ${node} is ${formatted[1]}.`;
  }

  return { name: 'Identical replica states', check };
}
