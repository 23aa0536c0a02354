import { reply } from '../../sim/index.ts';
import { lastIndex, termAt } from './log.ts';
import { valuesOfMembers, quorumValue } from './majority.ts';
import { beginHeartbeatRound } from './replication.ts';
import { mutableLeaderCopy } from './server.ts';
import type { StepContext } from './step-context.ts';
import type { Leader, Log, LogIndex, PendingRead, Server, Term } from './types.ts';

/**
 * ReadIndex (dissertation §6.4): the index that the state machine must reach before it can serve a read that
 * arrives now. A new leader has all committed entries, but doesn't know which they are until it has committed
 * an entry from its own term. Until then, a read waits for that entry (§8).
 */
export function readIndex(log: Log<unknown>, commitIndex: LogIndex, currentTerm: Term): LogIndex {
  if (termAt(log, commitIndex) === currentTerm) return commitIndex;
  let index = commitIndex + 1;
  while (index < lastIndex(log) && termAt(log, index)! < currentTerm) index += 1;
  return index;
}

/**
 * Whether a read can be served. A deposed leader that doesn't know it yet would return stale data, so a
 * majority must have acknowledged a message that was sent after the read arrived. That proves that no other
 * leader had been elected by then (dissertation §6.4).
 *
 * @param confirmedRound the latest round that a majority has acknowledged
 */
export const isReadReady = (read: PendingRead, confirmedRound: number, lastApplied: LogIndex): boolean =>
  confirmedRound >= read.round && lastApplied >= read.index;

/** The latest round that a majority of the current members has acknowledged. */
export const confirmedRound = (server: Server<unknown, unknown>, role: Leader): number =>
  quorumValue(valuesOfMembers(server, role.ackedRound, role.round));

/**
 * Queues a read, and starts a heartbeat round to confirm that this server is still the leader. Writes
 * nothing.
 */
export function onRead<State, Command>(
  context: StepContext<State, Command>,
  before: Leader,
  read: Omit<PendingRead, 'index' | 'round'>,
): void {
  const { raft, server } = context;
  const { log, commitIndex, currentTerm } = server;
  const index = raft.rules.readIndex(log, commitIndex, currentTerm);
  const role = mutableLeaderCopy(before);
  role.reads = [...before.reads, { ...read, index, round: before.round + 1 }];
  beginHeartbeatRound(context, role);
  serveReads(context);
}

/** Responds to the pending reads that are ready. */
export function serveReads<State, Command>({ raft, server, effects }: StepContext<State, Command>): void {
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
  const role = mutableLeaderCopy(before);
  role.reads = waiting;
  server.role = role;
}
