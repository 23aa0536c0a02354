import { reply, type Request } from '../../sim/index.ts';
import { isAdministration, onAdministration } from './admin-commands.ts';
import { appendEntry } from './leader.ts';
import { onRead } from './reads.ts';
import { notLeader } from './server.ts';
import type { StepContext } from './step-context.ts';
import type { Administration } from './types.ts';

/**
 * A repeated request is appended to the log again. Whether it was already executed is checked when it is applied (§8).
 */
export function onRequest<State, Command>(
  turn: StepContext<State, Command>,
  input: Request<Command | Administration>,
): void {
  const { raft, server, effects } = turn;
  const { role, currentTerm: term } = server;
  const { client, request, command } = input;
  if (isAdministration(command)) onAdministration(turn, { ...input, command });
  else if (role.kind !== 'leader' || role.handover) effects.push(reply(input, notLeader(role)));
  else if (raft.reads === 'read-index' && raft.isRead(command))
    onRead(turn, role, { client, request, command });
  else appendEntry(turn, role, { term, kind: 'command', client, request, command });
}
