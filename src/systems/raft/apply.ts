import { apply, reply } from '../../sim/index.ts';
import { discardUpTo, entryAt } from './log.ts';
import { snapshotOf } from './snapshot.ts';
import type { ReplicatedState } from './sessions.ts';
import type { MutableDraft } from './server.ts';
import type { StepContext } from './step-context.ts';
import type { LogIndex, Server } from './types.ts';

/**
 * The first rule for all servers (Figure 2): applies committed entries in order. A leader responds to the
 * requests from its own term. Clients that sent theirs to an earlier leader retry.
 */
export function applyUpTo<State, Command>(
  { raft, server, effects }: StepContext<State, Command>,
  commitIndex: LogIndex,
): void {
  if (commitIndex <= server.lastApplied) return;
  const leaderTerm = server.role.kind === 'leader' ? server.currentTerm : null;
  let replicated: ReplicatedState<State> = server;
  for (let index = server.lastApplied + 1; index <= commitIndex; index++) {
    const entry = entryAt(server.log, index)!;
    if (entry.kind === 'command') {
      const result = raft.rules.applyOnce(raft.machine, replicated, entry, raft.maxSessions);
      if (result.isNew) effects.push(apply(index, entry.command));
      if (entry.term === leaderTerm) effects.push(reply(entry, result.reply));
      replicated = result;
    } else if (entry.kind === 'configuration' && entry.term === leaderTerm) {
      effects.push(reply(entry, { kind: 'done', output: entry.members }));
    }
  }
  server.machine = replicated.machine;
  server.sessions = replicated.sessions;
  server.commitIndex = commitIndex;
  server.lastApplied = commitIndex;
  if (commitIndex - server.log.base.index >= raft.snapshotAfter) takeSnapshot(server);
}

/**
 * Compacts the log up to `lastApplied` (§7). Each server does this independently, because applied entries are
 * committed and can't change.
 */
export function takeSnapshot<State, Command>(server: MutableDraft<Server<State, Command>>): void {
  if (server.lastApplied === server.log.base.index) return;
  server.snapshot = snapshotOf(server);
  server.log = discardUpTo(server.log, server.snapshot.last);
}
