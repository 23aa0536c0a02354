import type { World } from '../../sim/index.ts';
import { observe, type RaftServerView } from './server-view.ts';

/** The last lines of a failed run's steps: each Raft server's role, term, commit index and log. */
export const describeFinalStates = (world: World): string[] =>
  world.nodes.flatMap((node) => {
    const server = observe(world.state(node));
    if (!server) return [];
    const { role, currentTerm, commitIndex, log } = server;
    const status = world.status(node) === 'down' ? 'is down, and was' : 'is';
    return `At the end, ${node} ${status} a ${role} in term ${currentTerm}, with commitIndex ${commitIndex}. Log: ${describeLog(log)}`;
  });

/** Such as `entries 1–5 from term 1, entry 6 from term 3`. */
function describeLog({ base, entries }: RaftServerView['log']): string {
  const parts = base.index > 0 ? [`a snapshot up to ${base.index}`] : [];
  let first = base.index + 1;
  entries.forEach(({ term }, offset) => {
    if (entries[offset + 1]?.term === term) return;
    const last = base.index + offset + 1;
    parts.push(`${first === last ? `entry ${last}` : `entries ${first}–${last}`} from term ${term}`);
    first = last + 1;
  });
  return parts.join(', ') || 'empty';
}
