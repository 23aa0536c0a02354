import {
  abbreviateCommand,
  type SummaryCell,
  type NodeSummary,
  type SummaryRow,
} from '../../sim/trace/node-summary.ts';
import type { BrokerState } from './kafka/broker.ts';
import type { QuorumMemberState } from './quorum/member.ts';
import type { PrimaryState } from './sequenced/failover.ts';
import type { ReplicaState } from './sequenced/replica.ts';
import type { StandbyState } from './sequenced/standby.ts';

/**
 * Summarizes a sequencer, a replica, a Kafka broker or a quorum member for a diagram. Returns undefined for
 * the states of other systems.
 */
export function summarizeOrderingNode(state: object): NodeSummary | undefined {
  if ('sequencer' in state) return summarizeSequencer(state as PrimaryState);
  if ('partitions' in state && 'self' in state) return summarizeBroker(state as BrokerState);
  if ('receiver' in state && 'entries' in state)
    return {
      role: 'follows',
      roleName: 'Passive',
      rows: [{ cells: (state as StandbyState).entries.map((entry) => cellOf(entry, true)) }],
    };
  if ('logTerm' in state) return summarizeMember(state as QuorumMemberState<unknown, unknown, unknown>);
  // A controller and a producer have no log to show. Their effects appear on other nodes.
  if ('sessions' in state && 'version' in state) return { rows: [], knows: state.version };
  if ('session' in state && 'made' in state) return { rows: [], knows: state.made };
  if (!('applied' in state)) return undefined;
  const { applied } = state as Pick<ReplicaState<unknown, unknown>, 'applied'>;
  return { rows: [{ cells: applied.map((entry) => cellOf(entry, true)) }] };
}

const cellOf = (entry: unknown, isCommitted: boolean): SummaryCell => {
  const label = abbreviateCommand(entry);
  return { words: label, isUnsure: !isCommitted };
};

function summarizeSequencer({
  sequencer: { entries },
  gating,
  copied,
  isReplaced,
}: PrimaryState): NodeSummary {
  // With gating, an entry counts once the standby has it.
  const cells = entries.map((entry, at) => cellOf(entry, !gating || at < copied));
  return { ...(!isReplaced && { role: 'leads', roleName: 'Active' }), rows: [{ cells }] };
}

function summarizeBroker({ partitions }: BrokerState): NodeSummary {
  const leads = partitions.flatMap(({ partition, leading }) => (leading ? [partition] : []));
  const rows = partitions.map(({ partition, records, highWatermark }): SummaryRow => ({
    ...(partitions.length > 1 && { name: `p${partition}` }),
    cells: records.map(({ value }, at) => cellOf(value, at < highWatermark)),
  }));
  if (leads.length > 0)
    return {
      role: 'leads',
      says: partitions.length > 1 ? `leader, partition ${leads.join(', ')}` : 'leader',
      rows,
    };
  return { role: 'follows', rows };
}

function summarizeMember({
  role,
  term,
  log,
  commit,
}: QuorumMemberState<unknown, unknown, unknown>): NodeSummary {
  const rows = [{ cells: log.map((entry, at) => cellOf(entry, at < commit)) }];
  if (role.kind === 'follower') return { role: 'follows', term, rows };
  return role.kind === 'leader'
    ? { role: 'leads', says: `leader, term ${term}`, term, rows }
    : { role: 'stands', says: 'candidate', term, rows };
}
