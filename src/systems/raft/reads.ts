import { reply } from '../../sim/index.ts';
import { lastIndex, termAt } from './log.ts';
import { ofEachMember, quorumValue } from './majority.ts';
import { beginRound } from './replication.ts';
import { draftLeader } from './server.ts';
import type { StepContext } from './step-context.ts';
import type { Leader, Log, LogIndex, PendingRead, Server, Term } from './types.ts';

/**
 * The index that the machine must reach before it can answer a read that arrives now. A new leader has all committed
 * entries, but does not know which ones they are until it has committed an entry from its own term. Until then, a read
 * waits for that entry (§8).
 */
export function readIndex(log: Log<unknown>, commitIndex: LogIndex, currentTerm: Term): LogIndex {
  if (termAt(log, commitIndex) === currentTerm) return commitIndex;
  let index = commitIndex + 1;
  while (index < lastIndex(log) && termAt(log, index)! < currentTerm) index += 1;
  return index;
}

/**
 * Whether a read can be answered. A leader that was replaced, and does not know it yet, would answer with stale data.
 * So a majority must have answered a message that was sent after the read arrived. This proves that no other leader had
 * been elected before (dissertation §6.4).
 *
 * @param confirmedRound the latest round that a majority has answered
 */
export const isReadReady = (read: PendingRead, confirmedRound: number, lastApplied: LogIndex): boolean =>
  confirmedRound >= read.round && lastApplied >= read.index;

export const confirmedRound = (server: Server<unknown, unknown>, role: Leader): number =>
  quorumValue(ofEachMember(server, role.acknowledged, role.round));

/** Writes nothing, but asks a majority whether this server is still the leader. */
export function onRead<State, Command>(
  turn: StepContext<State, Command>,
  before: Leader,
  read: Omit<PendingRead, 'index' | 'round'>,
): void {
  const { raft, server } = turn;
  const { log, commitIndex, currentTerm } = server;
  const index = raft.rules.readIndex(log, commitIndex, currentTerm);
  const role = draftLeader(before);
  role.reads = [...before.reads, { ...read, index, round: before.round + 1 }];
  beginRound(turn, role);
  answerReads(turn);
}

export function answerReads<State, Command>({ raft, server, effects }: StepContext<State, Command>): void {
  const { role: before, lastApplied } = server;
  if (before.kind !== 'leader' || before.reads.length === 0) return;
  const round = confirmedRound(server, before);
  const waiting: PendingRead[] = [];
  for (const read of before.reads) {
    if (raft.rules.isReadReady(read, round, lastApplied)) {
      const output = read.members ?? raft.machine.apply(server.machine, read.command as Command).output;
      effects.push(reply(read, { kind: 'done', output }));
    } else waiting.push(read);
  }
  const role = draftLeader(before);
  role.reads = waiting;
  server.role = role;
}
