import { reply, type NodeId } from '../../sim/index.ts';
import { becomeFollower } from './follower.ts';
import { continueHandover } from './leadership-transfer.ts';
import { append, lastIndex } from './log.ts';
import { applyUpTo } from './apply.ts';
import { ofEachMember } from './majority.ts';
import { hasLeft } from './membership.ts';
import type { Outcome } from './progress.ts';
import { answerReads, confirmedRound } from './reads.ts';
import { beginRound, sendLastEntry, sendTo } from './replication.ts';
import { draftLeader, othersOf, refused, setLog, withValue } from './server.ts';
import type { StepContext } from './step-context.ts';
import type { Entry, Leader, LogIndex } from './types.ts';

/**
 * A new leader guesses that all other members have its log, but knows of no entry that they have (Figure 2). Its first
 * entry is a no-op: see `advanceCommit`.
 */
export function becomeLeader<State, Command>(turn: StepContext<State, Command>): void {
  const { raft, server, effects } = turn;
  effects.push(raft.electionTimer, raft.heartbeatTimer);
  const role = track(newLeader, othersOf(server), lastIndex(server.log) + 1);
  appendEntry(turn, role, { term: server.currentTerm, kind: 'no-op' });
}

const newLeader: Leader = {
  kind: 'leader',
  nextIndex: {},
  matchIndex: {},
  round: 1,
  acknowledged: {},
  checkedRound: 0,
  reads: [],
  handover: null,
};

/** Keeps what is known about these members. Nothing is known about new ones yet. */
export function track(before: Leader, others: readonly NodeId[], nextIndex: LogIndex): Leader {
  const known = (values: Readonly<Record<NodeId, number>>, otherwise: number) =>
    Object.fromEntries(others.map((member) => [member, values[member] ?? otherwise]));
  const role = draftLeader(before);
  role.nextIndex = known(before.nextIndex, nextIndex);
  role.matchIndex = known(before.matchIndex, 0);
  role.acknowledged = known(before.acknowledged, 0);
  return role;
}

/** A leader only ever appends to its log (Leader Append-Only, §5.3). */
export function appendEntry<State, Command>(
  turn: StepContext<State, Command>,
  role: Leader,
  entry: Entry<Command>,
): void {
  const { server } = turn;
  setLog(server, append(server.log, entry));
  sendLastEntry(turn, role);
  if (isAlone(turn)) advance(turn);
}

/** A single member is a majority, and there is no one whose answer could trigger the commit. */
const isAlone = <State, Command>({ server }: StepContext<State, Command>): boolean =>
  othersOf(server).length === 0;

/** A heartbeat also sends lost entries again. */
export function onHeartbeatTimeout<State, Command>(turn: StepContext<State, Command>): void {
  const { raft, server, effects } = turn;
  if (server.role.kind !== 'leader') return;
  effects.push(raft.heartbeatTimer);
  beginRound(turn, server.role);
}

/** Handles a member's answer: it has the entries or the snapshot, or it refused the entries. */
export function onReplicationReply<State, Command>(
  turn: StepContext<State, Command>,
  from: NodeId,
  answer: Outcome & { readonly term: number; readonly round: number },
): void {
  const { raft, server } = turn;
  const { role: before, log, currentTerm } = server;
  if (before.kind !== 'leader' || raft.rules.isStale(answer.term, currentTerm)) return;
  const nextIndex = before.nextIndex[from];
  const matchIndex = before.matchIndex[from];
  // The sender is no longer a member.
  if (nextIndex === undefined || matchIndex === undefined) return;
  const progress = raft.rules.progressAfter(log, { nextIndex, matchIndex }, answer);
  const role = draftLeader(before);
  role.nextIndex = withValue(before.nextIndex, from, progress.nextIndex);
  role.matchIndex = withValue(before.matchIndex, from, progress.matchIndex);
  role.acknowledged = withValue(
    before.acknowledged,
    from,
    Math.max(before.acknowledged[from]!, answer.round),
  );
  server.role = role;
  // After a lost message, the follower refuses every later one. Only the first refusal lowers `nextIndex`, so the
  // entries are sent again only once.
  if (progress.nextIndex !== nextIndex && progress.nextIndex <= lastIndex(log)) sendTo(turn, role, from);
  // Answers about committed entries change nothing, unless a read waits for them.
  if (progress.matchIndex > server.commitIndex || role.reads.length > 0) advance(turn);
  continueHandover(turn);
}

/** Does everything that has become possible: commits and applies entries, answers reads, or leaves the cluster. */
export function advance<State, Command>(turn: StepContext<State, Command>): void {
  const { raft, server } = turn;
  const { role, log, commitIndex, currentTerm } = server;
  if (role.kind !== 'leader') return;
  const matchIndexes = ofEachMember(server, role.matchIndex, lastIndex(log));
  applyUpTo(turn, raft.rules.advanceCommit(log, commitIndex, currentTerm, matchIndexes));
  answerReads(turn);
  if (hasLeft(server)) becomeFollower(turn, currentTerm, null);
}

/**
 * A leader steps down if no majority has answered it for a whole election timeout (dissertation §6.2). It cannot
 * commit anything. If followers still hear the leader, but their answers get lost, they would otherwise wait for it
 * forever, because they grant no pre-votes. A leader that still hears from a majority, and has not been able to hand over in this
 * time, takes requests again (§3.10).
 */
export function checkQuorum<State, Command>(turn: StepContext<State, Command>, before: Leader): void {
  const { raft, server, effects } = turn;
  if (confirmedRound(server, before) <= before.checkedRound)
    return becomeFollower(turn, server.currentTerm, null);
  effects.push(raft.electionTimer);
  const role = draftLeader(before);
  role.checkedRound = role.round;
  role.handover = null;
  server.role = role;
  if (!before.handover) return;
  const why = `${before.handover.to} did not take over within an election timeout, so ${server.self} still leads.`;
  effects.push(reply(before.handover, refused(why)));
}
