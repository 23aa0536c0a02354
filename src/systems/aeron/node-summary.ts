import { abbreviateCommand, type SummaryCell, type NodeSummary } from '../../sim/trace/node-summary.ts';
import type { AeronNodeState } from './cluster.ts';
import type { AeronMemberState } from './consensus/state.ts';
import type { AeronLogEntry } from './log.ts';

/**
 * Summarizes an Aeron Cluster member or client for a diagram. Returns undefined for the states of other
 * systems.
 */
export function summarizeAeronNode(state: object): NodeSummary | undefined {
  if (!('leaderMemberId' in state && 'members' in state)) return undefined;
  const nodeState = state as AeronNodeState;
  if (!('electionState' in nodeState)) {
    const { clusterSessionId, leaderMemberId, members } = nodeState;
    const says =
      clusterSessionId === null ? 'has no session' : `sends to ${members[leaderMemberId] ?? 'nobody'}`;
    return { says, rows: [] };
  }
  const { leadershipTermId: term, log, candidateTermId } = nodeState;
  return {
    ...roleOf(nodeState),
    ...(term >= 0 && { term }),
    rows: [{ cells: log.flatMap((entry) => cellOf(entry, nodeState.commitPosition)) }],
    knows: candidateTermId,
  };
}

/** The role and its label. During an election, the election state is more informative than the role. */
function roleOf({
  electionState,
  role,
  leadershipTermId,
}: AeronMemberState): Pick<NodeSummary, 'role' | 'says'> {
  if (electionState === 'CLOSED')
    return role === 'leader'
      ? { role: 'leads', says: `leader, term ${leadershipTermId}` }
      : { role: 'follows' };
  return { role: electionState.startsWith('FOLLOWER') ? 'follows' : 'stands', says: electionState };
}

function cellOf(entry: AeronLogEntry, commitPosition: number): readonly SummaryCell[] {
  const label = labelOf(entry);
  return label === undefined ? [] : [{ words: label, isUnsure: entry.position > commitPosition }];
}

/** The label of a log entry. Session events get none, so that the clients' requests stand out. */
function labelOf(entry: AeronLogEntry): string | undefined {
  switch (entry.kind) {
    case 'NewLeadershipTermEvent':
      return `start of term ${entry.leadershipTermId}`;
    case 'SessionMessage':
    case 'ServiceMessage':
      return abbreviateCommand(entry.payload.says);
    case 'TimerEvent':
      return 'timer';
    case 'ClusterActionRequest':
      return `${entry.action.toLowerCase()} request`;
    default:
      return undefined;
  }
}
