import { historyOf, type Trace, type World } from '../../../sim/index.ts';
import type { KeyValueCommand, KeyValues } from '../key-value.ts';
import type { Server } from '../types.ts';

/**
 * Checks liveness at the end of a run whose last seconds had no faults: there's a leader, every request has a
 * response, and no member is more than a few entries behind. Raft guarantees this only while messages arrive
 * in time, so it can't be checked after every event (§5.6).
 *
 * @returns a description of the violation, or undefined
 */
export function findLivenessViolation(trace: Trace, world: World): string | undefined {
  const servers = world.nodes.map((node) => world.state(node) as Server<KeyValues, KeyValueCommand>);
  const [leader] = servers
    .filter(({ role }) => role.kind === 'leader')
    .sort((one, other) => other.currentTerm - one.currentTerm);
  if (!leader) return `At ${world.now}ms, long after the last fault, there is no leader.`;
  const lagging = servers.find(
    ({ self, commitIndex }) => leader.members.includes(self) && commitIndex < leader.commitIndex - maxLag,
  );
  if (lagging)
    return `At ${world.now}ms, long after the last fault, ${lagging.self} has commit index ${lagging.commitIndex}, but the leader ${leader.self} has ${leader.commitIndex}.`;
  const pending = historyOf(trace).find(({ response }) => !response);
  if (!pending) return undefined;
  return `The request that ${pending.client} sent at ${pending.invocation.at}ms has no response, long after the last fault.`;
}

/** The number of entries that can still be in flight when the run ends. */
const maxLag = 2;
