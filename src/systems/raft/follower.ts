import { cancelTimer, reply, send, type NodeId } from '../../sim/index.ts';
import { lastIndex } from './log.ts';
import { applyUpTo } from './apply.ts';
import { membersAt } from './membership.ts';
import { setLog } from './server.ts';
import type { StepContext } from './step-context.ts';
import type { AppendEntries, InstallSnapshot, Term } from './types.ts';

/**
 * The round in a reply to a message from an earlier term. The reply carries the current term, which the sender may lead
 * by now, and rounds restart at 1 in every term. Echoing the old round would confirm reads that arrive later.
 */
const NO_ROUND = 0;

/**
 * Enters `term` as a follower. A leader that steps down rejects its pending reads, because its data can now
 * be stale.
 */
export function becomeFollower<State, Command>(
  { raft, server, effects }: StepContext<State, Command>,
  term: Term,
  leader: NodeId | null,
): void {
  if (server.role.kind === 'leader') {
    effects.push(cancelTimer('heartbeat'), raft.electionTimer);
    const { reads, transfer } = server.role;
    for (const read of reads) effects.push(reply(read, { kind: 'not-leader', leader }));
    // The administrator retries at the transfer target, which confirms the transfer if it's the leader by
    // then.
    if (transfer) effects.push(reply(transfer, { kind: 'not-leader', leader: transfer.to }));
  }
  const { currentTerm, votedFor } = raft.rules.enterTerm(server, term);
  server.currentTerm = currentTerm;
  server.votedFor = votedFor;
  server.role = { kind: 'follower', leader };
}

/**
 * Accepts `leader` as the leader of this term. A candidate becomes a follower, and the election timer restarts (§5.2).
 */
function followLeader<State, Command>(context: StepContext<State, Command>, leader: NodeId): void {
  const { raft, server, effects, clock } = context;
  const { role } = server;
  if (role.kind !== 'follower' || role.leader !== leader) becomeFollower(context, server.currentTerm, leader);
  effects.push(raft.electionTimer);
  server.lastContact = clock;
}

/** The AppendEntries receiver (Figure 2). */
export function onAppendEntries<State, Command>(
  context: StepContext<State, Command>,
  from: NodeId,
  message: AppendEntries<Command>,
): void {
  const { raft, server, effects } = context;
  const { currentTerm: term, log } = server;
  const { round } = message;
  if (raft.rules.isStale(message.term, term)) {
    const conflict = { term: null, index: lastIndex(log) + 1 };
    effects.push(send(from, { kind: 'AppendEntriesReply', term, round: NO_ROUND, success: false, conflict }));
    return;
  }
  followLeader(context, from);
  const appended = raft.rules.appendEntries(log, message);
  if (!appended.success) {
    const { conflict } = appended;
    effects.push(send(from, { kind: 'AppendEntriesReply', term, round, success: false, conflict }));
    return;
  }
  const { matchIndex } = appended;
  effects.push(send(from, { kind: 'AppendEntriesReply', term, round, success: true, matchIndex }));
  if (appended.log !== log) setLog(server, appended.log);
  applyUpTo(context, raft.rules.followerCommit(server.commitIndex, message.leaderCommit, matchIndex));
}

/**
 * The InstallSnapshot receiver (Figure 13), with the whole snapshot in one message. The reply confirms all entries up
 * to the end of the snapshot even if the snapshot is not new, because they are committed here either way.
 */
export function onInstallSnapshot<State, Command>(
  context: StepContext<State, Command>,
  from: NodeId,
  { term: senderTerm, snapshot, round }: InstallSnapshot<State>,
): void {
  const { raft, server, effects } = context;
  const { currentTerm: term } = server;
  const isStale = raft.rules.isStale(senderTerm, term);
  const matchIndex = isStale ? 0 : snapshot.last.index;
  effects.push(
    send(from, { kind: 'InstallSnapshotReply', term, matchIndex, round: isStale ? NO_ROUND : round }),
  );
  if (isStale) return;
  followLeader(context, from);
  const log = raft.rules.installSnapshot(server.log, server.commitIndex, snapshot.last);
  if (log === null) return;
  server.snapshot = snapshot;
  server.log = log;
  server.members = membersAt(server, lastIndex(log));
  server.machine = snapshot.machine;
  server.sessions = snapshot.sessions;
  server.commitIndex = snapshot.last.index;
  server.lastApplied = snapshot.last.index;
}
