import type { World } from '../../sim/index.ts';
import { observe, type RaftServerView } from './server-view.ts';

/** The last lines of a failed run's steps: each Raft server's role, term, commit index and log. */
export const describeFinalStates = (world: World): string[] =>
  world.nodes.flatMap((node) => {
    const server = observe(world.state(node));
    if (!server) return [];
    const { role, currentTerm, commitIndex, log } = server;
    const is = world.status(node) === 'down' ? 'is down, and was' : 'is';
    return `At the end, ${node} ${is} a ${role} in term ${currentTerm}, with commitIndex ${commitIndex}. Log: ${describeLog(log)}`;
  });

/** Such as `entries 1–5 from term 1, entry 6 from term 3`. */
function describeLog({ after, entries }: RaftServerView['log']): string {
  const parts = after.index > 0 ? [`a snapshot up to ${after.index}`] : [];
  let first = after.index + 1;
  entries.forEach(({ term }, at) => {
    if (entries[at + 1]?.term === term) return;
    const last = after.index + at + 1;
    parts.push(`${first === last ? `entry ${last}` : `entries ${first}–${last}`} from term ${term}`);
    first = last + 1;
  });
  return parts.join(', ') || 'empty';
}
