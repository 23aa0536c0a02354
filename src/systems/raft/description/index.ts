import {
  literalLabel,
  type MessageLabel,
  type SystemDescription,
  type VisibleCell,
  type VisibleState,
} from '../../../sim/trace/description.ts';
import type { Entry, Message, Reply } from '../types.ts';
import { explainRaftStep } from './captions.ts';
import { commandLabel, entryLabel, readRaftState, type RaftServerState } from './server-state.ts';

type RaftMessage = Message<unknown, unknown>;
type RaftDescription = SystemDescription<unknown, RaftMessage, unknown, Reply>;

/** For servers with the course's messages and state, whether their code is the course's or a learner's. */
export const raftDescription = {
  message: messageLabel,
  request: commandLabel,
  response(reply) {
    if (reply.kind === 'not-leader')
      return { text: reply.leader ? `redirect to ${reply.leader}` : 'leader unknown', visibility: 'routine' };
    if (reply.kind === 'refused') return { text: `rejected: ${reply.why}` };
    if (reply.kind !== 'done') return undefined;
    return { text: reply.output === undefined ? 'done' : `result ${literalLabel(reply.output)}` };
  },
  state: visibleState,
  caption: explainRaftStep,
  isRelevant({ input, before, after, sent }) {
    // A repeated pre-vote changes no state, but its timeout explains the messages that follow.
    if (input.kind === 'timer') return sent[0]?.kind === 'PreVote';
    if (input.kind !== 'message' || input.message.kind !== 'AppendEntriesReply' || before === after)
      return false;
    // An acknowledgment matters if it takes the leader closer to a commit.
    const { commitIndex, matchIndex } = readRaftState(before)!;
    return (
      input.message.success &&
      input.message.matchIndex > Math.max(commitIndex, matchIndex?.[input.from[0]!] ?? Infinity)
    );
  },
} satisfies RaftDescription;

/** Roles, terms and votes, without the logs. */
export const raftElectionsDescription: RaftDescription = {
  ...raftDescription,
  message(message) {
    const isReplication =
      message.kind === 'AppendEntries'
        ? message.entries.length > 0
        : message.kind === 'AppendEntriesReply' && message.success;
    return { ...messageLabel(message), ...(isReplication && { visibility: 'never' }) };
  },
  state: (state, node) => ({ ...visibleState(state, node), cells: undefined }),
  isRelevant: (step) => step.input.kind === 'timer' && raftDescription.isRelevant(step),
};

function messageLabel(message: RaftMessage): MessageLabel {
  const term = `term ${message.term}`;
  switch (message.kind) {
    case 'RequestVote':
      return { text: `RequestVote, ${term}` };
    case 'RequestVoteReply':
    case 'PreVoteReply': {
      const vote = message.kind === 'PreVoteReply' ? 'pre-vote' : 'vote';
      return {
        text: `${vote} ${message.voteGranted ? 'granted' : 'denied'}`,
        isReply: true,
        visibility: 'always',
      };
    }
    case 'AppendEntries': {
      const { entries } = message;
      const labels = entries.length > 2 ? `${entries.length} entries` : entries.map(entryLabel).join(', ');
      return {
        text: entries.length > 0 ? `append ${labels}` : `heartbeat, ${term}`,
        visibility: entries.every(({ kind }) => kind === 'no-op') ? 'routine' : undefined,
      };
    }
    case 'AppendEntriesReply':
      return message.success
        ? { text: 'ack', isReply: true, visibility: 'routine' }
        : { text: `rejected, ${term}`, isReply: true, visibility: 'always' };
    case 'InstallSnapshotReply':
      return { text: 'snapshot ack', isReply: true };
    case 'PreVote':
    case 'InstallSnapshot':
    case 'TimeoutNow':
      return { text: message.kind };
  }
}

function visibleState(state: unknown, node?: string): VisibleState {
  const server = readRaftState(state);
  if (!server) return {};
  const { role, currentTerm, votedFor, log } = server;
  const vote = votedFor && `voted for ${votedFor === node ? 'itself' : votedFor}`;
  const snapshotIndex = log.base.index;
  return {
    role: role === 'pre-candidate' ? 'candidate' : role,
    roleName: role === 'pre-candidate' ? 'Pre-vote' : undefined,
    ...(server.isNonMember && { role: undefined, roleName: 'Not a member' }),
    term: currentTerm,
    cells: raftCells(server),
    snapshotIndex,
    text: [vote, snapshotIndex > 0 && `snapshot 1–${snapshotIndex}`].filter(Boolean).join(', '),
  };
}

/** Most steps change neither the log nor the commit index, and a log can be long. */
const cellCache = new WeakMap<readonly Entry<unknown>[], { key: string; cells: readonly VisibleCell[] }>();
const labelCache = new WeakMap<Entry<unknown>, string>();

function raftCells({ log: { base, entries }, commitIndex }: RaftServerState): readonly VisibleCell[] {
  const key = `${base.index} ${commitIndex}`;
  const cached = cellCache.get(entries);
  if (cached?.key === key) return cached.cells;
  const cells = entries.map((entry, offset) => {
    const index = base.index + offset + 1;
    if (!labelCache.has(entry)) labelCache.set(entry, entryLabel(entry));
    return { label: labelCache.get(entry)!, isCommitted: index <= commitIndex, index, term: entry.term };
  });
  cellCache.set(entries, { key, cells });
  return cells;
}
