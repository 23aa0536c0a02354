import { send, type NodeId } from '../../sim/index.ts';
import { entriesFrom, lastIndex, termAt } from './log.ts';
import { mutableLeaderCopy, otherMembers } from './server.ts';
import type { StepContext } from './step-context.ts';
import type { Leader, LogIndex, Message } from './types.ts';

/**
 * The message for a member that needs the entries from `nextIndex` on. It contains these entries, none if it is a
 * heartbeat, or the snapshot that replaced them (§7).
 */
function messageFrom<State, Command>(
  { raft, server }: StepContext<State, Command>,
  { round }: Leader,
  nextIndex: LogIndex,
): Message<State, Command> {
  const { currentTerm: term, log, snapshot, commitIndex } = server;
  if (nextIndex <= log.base.index) return { kind: 'InstallSnapshot', term, snapshot: snapshot!, round };
  return {
    kind: 'AppendEntries',
    term,
    prevLogIndex: nextIndex - 1,
    prevLogTerm: termAt(log, nextIndex - 1)!,
    entries: entriesFrom(log, nextIndex, raft.entriesPerMessage),
    leaderCommit: commitIndex,
    round,
  };
}

export function replicateToFollower<State, Command>(
  context: StepContext<State, Command>,
  role: Leader,
  to: NodeId,
): void {
  context.effects.push(send(to, messageFrom(context, role, role.nextIndex[to]!)));
}

/**
 * Sends the new entry to every member that has been sent all earlier entries. This is pipelining: the leader
 * assumes that it arrives, so the next entry can follow without waiting for a reply. If a message is lost,
 * the follower rejects the next one, and its reply says where to continue. A lagging member gets no more
 * entries until it replies.
 */
export function sendLastEntry<State, Command>(context: StepContext<State, Command>, before: Leader): void {
  const { server, effects } = context;
  const index = lastIndex(server.log);
  const message = messageFrom(context, before, index);
  const nextIndex = { ...before.nextIndex };
  for (const to of server.members) {
    if (nextIndex[to] !== index) continue;
    effects.push(send(to, message));
    nextIndex[to] = index + 1;
  }
  const role = mutableLeaderCopy(before);
  role.nextIndex = nextIndex;
  server.role = role;
}

/**
 * Starts a heartbeat round: sends a message to every other member, even if there's nothing new. A reply with
 * this round's number proves that its sender was still in this term after now.
 */
export function beginHeartbeatRound<State, Command>(
  context: StepContext<State, Command>,
  before: Leader,
): void {
  const role = mutableLeaderCopy(before);
  role.round += 1;
  context.server.role = role;
  for (const to of otherMembers(context.server)) replicateToFollower(context, role, to);
}
