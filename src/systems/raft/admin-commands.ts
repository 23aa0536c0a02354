import { reply, type NodeId, type Request } from '../../sim/index.ts';
import { transferLeadership } from './leadership-transfer.ts';
import { appendEntry, withProgressForFollowers } from './leader.ts';
import { lastIndex } from './log.ts';
import { takeSnapshot } from './apply.ts';
import { uncommittedConfigurationEntry } from './membership.ts';
import { confirmedRound, onRead } from './reads.ts';
import { doneReply, notLeaderReply, refusedReply } from './server.ts';
import type { StepContext } from './step-context.ts';
import type { AdminCommand, Leader, Reply, Server } from './types.ts';

const adminCommandKinds: readonly unknown[] = [
  'add-server',
  'remove-server',
  'transfer-leadership',
  'take-snapshot',
] satisfies readonly AdminCommand['kind'][];

/** Whether a request is an admin command, rather than a command for the state machine. */
export const isAdminCommand = (command: unknown): command is AdminCommand =>
  typeof command === 'object' &&
  command !== null &&
  'kind' in command &&
  adminCommandKinds.includes(command.kind);

/** Handles an admin command. Any server can take a snapshot. The other commands need the leader. */
export function onAdminCommand<State, Command>(
  context: StepContext<State, Command>,
  adminRequest: Request<AdminCommand>,
): void {
  const { server, effects } = context;
  const { role } = server;
  const { command } = adminRequest;
  if (command.kind === 'take-snapshot') {
    takeSnapshot(server);
    effects.push(reply(adminRequest, doneReply(server.lastApplied)));
  } else if (role.kind !== 'leader' || role.transfer) {
    effects.push(reply(adminRequest, notLeaderReply(role)));
  } else if (command.kind === 'transfer-leadership') {
    transferLeadership(context, role, { ...adminRequest, command });
  } else {
    changeMembers(context, role, { ...adminRequest, command });
  }
}

type MembershipChange = AdminCommand & { readonly kind: 'add-server' | 'remove-server' };

/**
 * Adds or removes one server (dissertation §4.1). A new member counts toward majorities immediately, and
 * receives the log or a snapshot like any other lagging member. The dissertation lets it catch up first
 * (§4.2.1), which improves availability but not safety: if an empty fourth member joins three others, a
 * majority is three, so none of the three can fail until the fourth has the log.
 */
function changeMembers<State, Command>(
  context: StepContext<State, Command>,
  role: Leader,
  adminRequest: Request<MembershipChange>,
): void {
  const { raft, server, effects } = context;
  const { self, log, commitIndex, currentTerm: term } = server;
  const members = membersWith(server.members, adminRequest.command);
  const pendingChange = uncommittedConfigurationEntry(log, commitIndex);
  // This is a retry. The response is sent when its entry is committed.
  if (pendingChange?.client === adminRequest.client && pendingChange.request === adminRequest.request) return;
  const respond = (response: Reply) => void effects.push(reply(adminRequest, response));
  const { client, request } = adminRequest;
  // There's nothing to append, but the response is a read of the configuration, which is stale on a deposed leader.
  if (pendingChange === undefined && members.length === server.members.length)
    return onRead(context, role, { client, request, command: adminRequest.command, members });
  if (members.length === 0)
    return respond(refusedReply(`${adminRequest.command.server} is the only member. Add another first.`));
  const reason = raft.rules.validateChange(log, commitIndex, term);
  if (reason !== null) return respond(refusedReply(reason));
  const followers = members.filter((member) => member !== self);
  const nextRole = keepQuorumCheckPassed(
    server,
    role,
    withProgressForFollowers(role, followers, lastIndex(log) + 1),
  );
  appendEntry(context, nextRole, { term, kind: 'configuration', members, client, request });
}

/**
 * If a majority of the old members has already responded since the last quorum check, the next check passes. It can
 * come before a new member has had time to respond, and would otherwise depose a healthy leader. Counting the new
 * member's round as acknowledged instead would confirm reads.
 */
const keepQuorumCheckPassed = (server: Server<unknown, unknown>, before: Leader, after: Leader): Leader =>
  confirmedRound(server, before) > before.checkedRound ? { ...after, checkedRound: -1 } : after;

const membersWith = (members: readonly NodeId[], { kind, server }: MembershipChange): readonly NodeId[] =>
  kind === 'remove-server'
    ? members.filter((member) => member !== server)
    : members.includes(server)
      ? members
      : [...members, server].toSorted();
