import { abbreviateCommand, type Cell, type NodeSummary } from '../../sim/trace/node-summary.ts';
import type { ClusterState } from './cluster.ts';
import type { MemberState } from './consensus/state.ts';
import type { LogEntry } from './log.ts';

/** What a member of Aeron Cluster is and holds, or what a client knows of the cluster. Undefined for states of other systems. */
export function aeronHead(state: object): NodeSummary | undefined {
  if (!('leaderMemberId' in state && 'members' in state)) return undefined;
  const known = state as ClusterState;
  if (!('electionState' in known)) {
    const { clusterSessionId, leaderMemberId, members } = known;
    const says =
      clusterSessionId === null ? 'has no session' : `sends to ${members[leaderMemberId] ?? 'nobody'}`;
    return { says, rows: [] };
  }
  const { leadershipTermId: term, leaderMemberId, members, role, log, candidateTermId } = known;
  const leader = leaderMemberId === null || role === 'leader' ? undefined : members[leaderMemberId];
  return {
    ...partOf(known),
    ...(term >= 0 && { term }),
    ...(leader !== undefined && { leader }),
    rows: [{ cells: log.flatMap((entry) => cellOf(entry, known.commitPosition)) }],
    knows: candidateTermId,
  };
}

/** During an election, the name of its state says more than a role. */
function partOf({ electionState, role, leadershipTermId }: MemberState): Pick<NodeSummary, 'role' | 'says'> {
  if (electionState === 'CLOSED')
    return role === 'leader'
      ? { role: 'leads', says: `leader, term ${leadershipTermId}` }
      : { role: 'follows' };
  return { role: electionState.startsWith('FOLLOWER') ? 'follows' : 'stands', says: electionState };
}

function cellOf(entry: LogEntry, commitPosition: number): readonly Cell[] {
  const words = wordsOf(entry);
  const { position, leadershipTermId } = entry;
  return words === undefined
    ? []
    : [{ words, isUnsure: position > commitPosition, hue: `term ${leadershipTermId}` }];
}

/** Sessions come and go without a word: a reader looks for what the clients asked. */
function wordsOf(entry: LogEntry): string | undefined {
  switch (entry.kind) {
    case 'NewLeadershipTermEvent':
      return `term ${entry.leadershipTermId}`;
    case 'SessionMessage':
    case 'ServiceMessage':
      return abbreviateCommand(entry.payload.says);
    case 'TimerEvent':
      return 'timer';
    case 'ClusterActionRequest':
      return entry.action.toLowerCase();
    default:
      return undefined;
  }
}
