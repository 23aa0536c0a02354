import { reply, type Request } from '../../sim/index.ts';
import { isAdminCommand, onAdminCommand } from './admin-commands.ts';
import { appendEntry } from './leader.ts';
import { onRead } from './reads.ts';
import { notLeaderReply } from './server.ts';
import type { StepContext } from './step-context.ts';
import type { AdminCommand } from './types.ts';

/**
 * Handles a client's request. A retry is appended to the log again, and deduplicated when it's applied (§8).
 */
export function onRequest<State, Command>(
  context: StepContext<State, Command>,
  input: Request<Command | AdminCommand>,
): void {
  const { raft, server, effects } = context;
  const { role, currentTerm: term } = server;
  const { client, request, command } = input;
  if (isAdminCommand(command)) onAdminCommand(context, { ...input, command });
  else if (role.kind !== 'leader' || role.transfer) effects.push(reply(input, notLeaderReply(role)));
  else if (raft.reads === 'read-index' && raft.isRead(command))
    onRead(context, role, { client, request, command });
  else appendEntry(context, role, { term, kind: 'command', client, request, command });
}
