import { send, type NodeId } from '../../sim/index.ts';
import { entriesFrom, lastIndex, termAt } from './log.ts';
import { draftLeader, othersOf } from './server.ts';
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
  if (nextIndex <= log.after.index) return { kind: 'InstallSnapshot', term, snapshot: snapshot!, round };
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

export function sendTo<State, Command>(turn: StepContext<State, Command>, role: Leader, to: NodeId): void {
  turn.effects.push(send(to, messageFrom(turn, role, role.nextIndex[to]!)));
}

/**
 * Sends the new entry to every member that has been sent all earlier entries. The leader assumes that it arrives, so
 * the next entry can follow without waiting for an answer. If a message is lost, the follower refuses the next one, and
 * its answer says where to continue. A member that is behind gets no more entries until it answers.
 */
export function sendLastEntry<State, Command>(turn: StepContext<State, Command>, before: Leader): void {
  const { server, effects } = turn;
  const index = lastIndex(server.log);
  const message = messageFrom(turn, before, index);
  const nextIndex = { ...before.nextIndex };
  for (const to of server.members) {
    if (nextIndex[to] !== index) continue;
    effects.push(send(to, message));
    nextIndex[to] = index + 1;
  }
  const role = draftLeader(before);
  role.nextIndex = nextIndex;
  server.role = role;
}

/**
 * Sends a message to every other member, even if there is nothing new. An answer to this round must have been sent
 * after this moment.
 */
export function beginRound<State, Command>(turn: StepContext<State, Command>, before: Leader): void {
  const role = draftLeader(before);
  role.round += 1;
  turn.server.role = role;
  for (const to of othersOf(turn.server)) sendTo(turn, role, to);
}
