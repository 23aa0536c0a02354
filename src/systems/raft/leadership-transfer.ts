import { reply, send, type Request } from '../../sim/index.ts';
import { lastIndex } from './log.ts';
import { doneReply, mutableLeaderCopy, refusedReply } from './server.ts';
import type { StepContext } from './step-context.ts';
import type { AdminCommand, Leader } from './types.ts';

/**
 * Starts a leadership transfer (dissertation §3.10). From now on, the leader accepts no requests: if its log
 * grew, the other servers could get ahead of the target and deny it their votes.
 */
export function transferLeadership<State, Command>(
  context: StepContext<State, Command>,
  before: Leader,
  adminRequest: Request<AdminCommand & { readonly kind: 'transfer-leadership' }>,
): void {
  const { raft, server, effects } = context;
  const { client, request, command } = adminRequest;
  const to = command.server;
  if (to === server.self) return void effects.push(reply(adminRequest, doneReply(to)));
  if (!server.members.includes(to)) {
    const reason = `${to} is not a member. The members are ${server.members.join(', ')}.`;
    return void effects.push(reply(adminRequest, refusedReply(reason)));
  }
  const role = mutableLeaderCopy(before);
  role.transfer = { client, request, to };
  server.role = role;
  effects.push(raft.electionTimer);
  continueTransfer(context);
}

/**
 * Sends TimeoutNow once the target has the whole log, so that it doesn't have to wait for its election
 * timeout.
 */
export function continueTransfer<State, Command>({ server, effects }: StepContext<State, Command>): void {
  const { role, log, currentTerm: term } = server;
  if (role.kind !== 'leader' || !role.transfer) return;
  const { to } = role.transfer;
  if (role.matchIndex[to] === lastIndex(log)) effects.push(send(to, { kind: 'TimeoutNow', term }));
}
