import { reply, send, type Request } from '../../sim/index.ts';
import { lastIndex } from './log.ts';
import { done, draftLeader, refused } from './server.ts';
import type { StepContext } from './step-context.ts';
import type { Administration, Leader } from './types.ts';

/**
 * Hands the leadership over to another member (dissertation §3.10). From now on, the leader takes no requests: if its log grew,
 * the others would soon have more than the next leader, and refuse it their votes.
 */
export function transferLeadership<State, Command>(
  turn: StepContext<State, Command>,
  before: Leader,
  asked: Request<Administration & { readonly kind: 'transfer-leadership' }>,
): void {
  const { raft, server, effects } = turn;
  const { client, request, command } = asked;
  const to = command.server;
  if (to === server.self) return void effects.push(reply(asked, done(to)));
  if (!server.members.includes(to)) {
    const why = `${to} is not a member. The members are ${server.members.join(', ')}.`;
    return void effects.push(reply(asked, refused(why)));
  }
  const role = draftLeader(before);
  role.handover = { client, request, to };
  server.role = role;
  effects.push(raft.electionTimer);
  continueHandover(turn);
}

/** Once the next leader has the whole log, it need not wait for its election timeout. */
export function continueHandover<State, Command>({ server, effects }: StepContext<State, Command>): void {
  const { role, log, currentTerm: term } = server;
  if (role.kind !== 'leader' || !role.handover) return;
  const { to } = role.handover;
  if (role.matchIndex[to] === lastIndex(log)) effects.push(send(to, { kind: 'TimeoutNow', term }));
}
