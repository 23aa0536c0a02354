import { reply, type NodeId } from '../../sim/index.ts';
import { becomeFollower } from './follower.ts';
import { continueTransfer } from './leadership-transfer.ts';
import { append, lastIndex } from './log.ts';
import { applyUpTo } from './apply.ts';
import { valuesOfMembers } from './majority.ts';
import { hasLeftCluster } from './membership.ts';
import type { ReplicationResult } from './progress.ts';
import { serveReads, confirmedRound } from './reads.ts';
import { beginHeartbeatRound, sendLastEntry, replicateToFollower } from './replication.ts';
import { mutableLeaderCopy, otherMembers, refusedReply, setLog, withNodeValue } from './server.ts';
import type { StepContext } from './step-context.ts';
import type { Entry, Leader, LogIndex } from './types.ts';

/**
 * Initializes `nextIndex` optimistically and `matchIndex` to 0 (Figure 2), and appends a no-op: see
 * `advanceCommit`.
 */
export function becomeLeader<State, Command>(context: StepContext<State, Command>): void {
  const { raft, server, effects } = context;
  effects.push(raft.electionTimer, raft.heartbeatTimer);
  const role = withProgressForFollowers(newLeader, otherMembers(server), lastIndex(server.log) + 1);
  appendEntry(context, role, { term: server.currentTerm, kind: 'no-op' });
}

const newLeader: Leader = {
  kind: 'leader',
  nextIndex: {},
  matchIndex: {},
  round: 1,
  ackedRound: {},
  checkedRound: 0,
  reads: [],
  transfer: null,
};

/**
 * Limits the leader's per-follower state to `followers`. Existing members keep theirs, and new ones start at
 * `nextIndex`.
 */
export function withProgressForFollowers(
  before: Leader,
  followers: readonly NodeId[],
  nextIndex: LogIndex,
): Leader {
  const perFollower = (values: Readonly<Record<NodeId, number>>, fallback: number) =>
    Object.fromEntries(followers.map((member) => [member, values[member] ?? fallback]));
  const role = mutableLeaderCopy(before);
  role.nextIndex = perFollower(before.nextIndex, nextIndex);
  role.matchIndex = perFollower(before.matchIndex, 0);
  role.ackedRound = perFollower(before.ackedRound, 0);
  return role;
}

/**
 * Appends an entry and starts to replicate it. A leader never changes its log in any other way (Leader
 * Append-Only, §5.3).
 */
export function appendEntry<State, Command>(
  context: StepContext<State, Command>,
  role: Leader,
  entry: Entry<Command>,
): void {
  const { server } = context;
  setLog(server, append(server.log, entry));
  sendLastEntry(context, role);
  if (isOnlyMember(context)) commitAndServeReads(context);
}

/** A single member is a majority by itself, and gets no reply that could trigger the commit. */
const isOnlyMember = <State, Command>({ server }: StepContext<State, Command>): boolean =>
  otherMembers(server).length === 0;

/** Sends a heartbeat, which also resends lost entries. */
export function onHeartbeatTimeout<State, Command>(context: StepContext<State, Command>): void {
  const { raft, server, effects } = context;
  if (server.role.kind !== 'leader') return;
  effects.push(raft.heartbeatTimer);
  beginHeartbeatRound(context, server.role);
}

/** Handles a follower's reply to AppendEntries or InstallSnapshot. */
export function onReplicationReply<State, Command>(
  context: StepContext<State, Command>,
  from: NodeId,
  response: ReplicationResult & { readonly term: number; readonly round: number },
): void {
  const { raft, server } = context;
  const { role: before, log, currentTerm } = server;
  if (before.kind !== 'leader' || raft.rules.isStale(response.term, currentTerm)) return;
  const nextIndex = before.nextIndex[from];
  const matchIndex = before.matchIndex[from];
  // The sender is no longer a member.
  if (nextIndex === undefined || matchIndex === undefined) return;
  const progress = raft.rules.progressAfter(log, { nextIndex, matchIndex }, response);
  const role = mutableLeaderCopy(before);
  role.nextIndex = withNodeValue(before.nextIndex, from, progress.nextIndex);
  role.matchIndex = withNodeValue(before.matchIndex, from, progress.matchIndex);
  role.ackedRound = withNodeValue(
    before.ackedRound,
    from,
    Math.max(before.ackedRound[from]!, response.round),
  );
  server.role = role;
  // After a lost message, the follower rejects every later one. Only the first rejection lowers `nextIndex`,
  // so the entries are resent only once.
  if (progress.nextIndex !== nextIndex && progress.nextIndex <= lastIndex(log))
    replicateToFollower(context, role, from);
  // A reply about committed entries changes nothing, unless a read is waiting for its round.
  if (progress.matchIndex > server.commitIndex || role.reads.length > 0) commitAndServeReads(context);
  continueTransfer(context);
}

/**
 * Commits and applies entries, serves the reads that are ready, and steps down if the leader's removal is
 * committed.
 */
export function commitAndServeReads<State, Command>(context: StepContext<State, Command>): void {
  const { raft, server } = context;
  const { role, log, commitIndex, currentTerm } = server;
  if (role.kind !== 'leader') return;
  const matchIndexes = valuesOfMembers(server, role.matchIndex, lastIndex(log));
  applyUpTo(context, raft.rules.advanceCommit(log, commitIndex, currentTerm, matchIndexes));
  serveReads(context);
  if (hasLeftCluster(server)) becomeFollower(context, currentTerm, null);
}

/**
 * CheckQuorum (dissertation §6.2): a leader steps down if no majority has replied for a whole election
 * timeout. It can't commit anything, and followers that still receive its heartbeats grant no pre-votes, so
 * they would otherwise wait for it forever. A leader that passes the check abandons an unfinished leadership
 * transfer, and accepts requests again (§3.10).
 */
export function checkQuorum<State, Command>(context: StepContext<State, Command>, before: Leader): void {
  const { raft, server, effects } = context;
  if (confirmedRound(server, before) <= before.checkedRound)
    return becomeFollower(context, server.currentTerm, null);
  effects.push(raft.electionTimer);
  const role = mutableLeaderCopy(before);
  role.checkedRound = role.round;
  role.transfer = null;
  server.role = role;
  if (!before.transfer) return;
  const reason = `${before.transfer.to} did not take over within an election timeout, so ${server.self} still leads.`;
  effects.push(reply(before.transfer, refusedReply(reason)));
}
