import { apply, reply } from '../../sim/index.ts';
import { discardUpTo, entryAt } from './log.ts';
import { snapshotOf } from './snapshot.ts';
import type { Replicated } from './sessions.ts';
import type { MutableServer } from './server.ts';
import type { StepContext } from './step-context.ts';
import type { LogIndex, Server } from './types.ts';

/**
 * The first rule for all servers (Figure 2): applies committed entries in order. A leader replies to the clients whose
 * requests are from its own term. Clients that asked an earlier leader repeat their requests.
 */
export function applyUpTo<State, Command>(
  { raft, server, effects }: StepContext<State, Command>,
  commitIndex: LogIndex,
): void {
  if (commitIndex <= server.lastApplied) return;
  const asked = server.role.kind === 'leader' ? server.currentTerm : null;
  let replicated: Replicated<State> = server;
  for (let index = server.lastApplied + 1; index <= commitIndex; index++) {
    const entry = entryAt(server.log, index)!;
    if (entry.kind === 'command') {
      const taken = raft.rules.takeOnce(raft.machine, replicated, entry, raft.maxSessions);
      if (taken.isNew) effects.push(apply(index, entry.command));
      if (entry.term === asked) effects.push(reply(entry, taken.reply));
      replicated = taken;
    } else if (entry.kind === 'configuration' && entry.term === asked) {
      effects.push(reply(entry, { kind: 'done', output: entry.members }));
    }
  }
  server.machine = replicated.machine;
  server.sessions = replicated.sessions;
  server.commitIndex = commitIndex;
  server.lastApplied = commitIndex;
  if (commitIndex - server.log.after.index >= raft.snapshotAfter) takeSnapshot(server);
}

/**
 * Each server takes its own snapshots, whether it leads or not. The entries that it has applied are committed, and will
 * not change (§7).
 */
export function takeSnapshot<State, Command>(server: MutableServer<Server<State, Command>>): void {
  if (server.lastApplied === server.log.after.index) return;
  server.snapshot = snapshotOf(server);
  server.log = discardUpTo(server.log, server.snapshot.last);
}
