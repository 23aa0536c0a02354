import { reply, type NodeId, type Request } from '../../sim/index.ts';
import { transferLeadership } from './leadership-transfer.ts';
import { appendEntry, track } from './leader.ts';
import { lastIndex } from './log.ts';
import { takeSnapshot } from './apply.ts';
import { changeUnderWay } from './membership.ts';
import { confirmedRound, onRead } from './reads.ts';
import { done, notLeader, refused } from './server.ts';
import type { StepContext } from './step-context.ts';
import type { Administration, Leader, Reply, Server } from './types.ts';

const kinds: readonly unknown[] = [
  'add-server',
  'remove-server',
  'transfer-leadership',
  'take-snapshot',
] satisfies readonly Administration['kind'][];

export const isAdministration = (command: unknown): command is Administration =>
  typeof command === 'object' && command !== null && 'kind' in command && kinds.includes(command.kind);

export function onAdministration<State, Command>(
  turn: StepContext<State, Command>,
  asked: Request<Administration>,
): void {
  const { server, effects } = turn;
  const { role } = server;
  const { command } = asked;
  if (command.kind === 'take-snapshot') {
    takeSnapshot(server);
    effects.push(reply(asked, done(server.lastApplied)));
  } else if (role.kind !== 'leader' || role.handover) {
    effects.push(reply(asked, notLeader(role)));
  } else if (command.kind === 'transfer-leadership') {
    transferLeadership(turn, role, { ...asked, command });
  } else {
    changeMembers(turn, role, { ...asked, command });
  }
}

type Change = Administration & { readonly kind: 'add-server' | 'remove-server' };

/**
 * A new member counts immediately, and receives the log or a snapshot like any other member that is behind. (In the
 * dissertation, it must catch up before it counts, §4.2.1. This makes the cluster more available, but not safer. If an
 * empty fourth member joins three others, a majority is three, so none of the three may fail until the fourth has the
 * log.)
 */
function changeMembers<State, Command>(
  turn: StepContext<State, Command>,
  role: Leader,
  asked: Request<Change>,
): void {
  const { raft, server, effects } = turn;
  const { self, log, commitIndex, currentTerm: term } = server;
  const members = membersWith(server.members, asked.command);
  const underWay = changeUnderWay(log, commitIndex);
  // A repeated request is answered when its entry is committed.
  if (underWay?.client === asked.client && underWay.request === asked.request) return;
  const answer = (what: Reply) => void effects.push(reply(asked, what));
  const { client, request } = asked;
  // There's nothing to append, but the response is a read of the configuration, which is stale on a deposed leader.
  if (underWay === undefined && members.length === server.members.length)
    return onRead(turn, role, { client, request, command: asked.command, members });
  if (members.length === 0)
    return answer(refused(`${asked.command.server} is the only member. Add another first.`));
  const why = raft.rules.refuseChange(log, commitIndex, term);
  if (why !== null) return answer(refused(why));
  const others = members.filter((member) => member !== self);
  const tracking = keepQuorumCheckPassed(server, role, track(role, others, lastIndex(log) + 1));
  appendEntry(turn, tracking, { term, kind: 'configuration', members, client, request });
}

/**
 * If a majority of the old members has already responded since the last quorum check, the next check passes. It can
 * come before a new member has had time to respond, and would otherwise depose a healthy leader. Counting the new
 * member's round as acknowledged instead would confirm reads.
 */
const keepQuorumCheckPassed = (server: Server<unknown, unknown>, before: Leader, after: Leader): Leader =>
  confirmedRound(server, before) > before.checkedRound ? { ...after, checkedRound: -1 } : after;

const membersWith = (members: readonly NodeId[], { kind, server }: Change): readonly NodeId[] =>
  kind === 'remove-server'
    ? members.filter((member) => member !== server)
    : members.includes(server)
      ? members
      : [...members, server].toSorted();
