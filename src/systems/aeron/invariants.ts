import { describeFirstDifference } from '../../lib/text/describe-value.ts';
import { formatList } from '../../lib/text/format-list.ts';
import type { World } from '../../sim/index.ts';
import { isMember, type AeronNodeState } from './cluster.ts';
import { formatTimer, type AeronMemberState } from './consensus/state.ts';
import { entriesBetween, type AeronLogEntry } from './log.ts';
import type { SnapshotEntry } from './recording-log.ts';

/**
 * Creates a check of the safety invariants, to run after every event: a term has one leader, all members have
 * the same committed log and lose none of it, cluster time is monotonic, and at each position the service,
 * its sessions and its timers have the same state on every member. The check returns a message for the first
 * violation, or undefined.
 */
export function clusterInvariants(): InvariantCheck {
  const checks = new WeakMap<World<AeronNodeState, string>, InvariantCheck>();
  return (world) => {
    const check = checks.get(world) ?? createRunCheck();
    checks.set(world, check);
    return check(world);
  };
}

type InvariantCheck = (world: World<AeronNodeState, string>) => string | undefined;

/** Creates the check for one run. It keeps the leaders, entries and service states that it has seen. */
function createRunCheck(): InvariantCheck {
  const leaders = new Map<number, number>();
  const entries = new Map<number, { readonly json: string; readonly timestamp: number }>();
  const services = new Map<number, ReplicatedState>();
  const lastStates = new Map<string, AeronMemberState>();
  /** The position up to which each member's log has been checked. It goes back when a restarted member replays its log. */
  const checkedUpTo = new Map<string, number>();

  return (world) => {
    for (const node of world.nodes) {
      const state = world.state(node);
      const before = lastStates.get(node);
      if (!isMember(state) || before === state) continue;
      lastStates.set(node, state);
      const violation =
        checkRole(state) ??
        checkLog(node, state) ??
        (before && isUnchanged(before, state) ? undefined : checkService(state, world.view(node).starts));
      if (violation !== undefined) return violation;
    }
    return undefined;
  };

  function checkRole({ role, leadershipTermId: term, memberId }: AeronMemberState): string | undefined {
    if (role !== 'leader') return undefined;
    const leader = leaders.get(term) ?? memberId;
    leaders.set(term, leader);
    return leader === memberId
      ? undefined
      : `Members ${leader} and ${memberId} are both leaders of term ${term}.`;
  }

  function checkLog(node: string, { memberId, log, commitPosition }: AeronMemberState): string | undefined {
    const from = Math.min(checkedUpTo.get(node) ?? 0, commitPosition);
    checkedUpTo.set(node, commitPosition);
    let lastTimestamp = entries.get(from)?.timestamp ?? 0;
    for (const entry of entriesBetween(log, from, commitPosition)) {
      if (entry.timestamp < lastTimestamp)
        return `On member ${memberId}, time goes backward at position ${entry.position}, from ${lastTimestamp} to ${entry.timestamp}.`;
      lastTimestamp = entry.timestamp;
      const json = JSON.stringify(entry);
      const existing = entries.get(entry.position);
      if (existing === undefined) entries.set(entry.position, { json, timestamp: entry.timestamp });
      else if (existing.json !== json)
        return `At position ${entry.position}, member ${memberId} has committed ${json}, but another member has committed ${existing.json}.`;
    }
    return undefined;
  }

  function checkService(state: AeronMemberState, starts: number): string | undefined {
    const { memberId, commitPosition, service, log, recordingLog } = state;
    const snapshot = recordingLog.findLast(
      (entry): entry is SnapshotEntry => entry.type === 'SNAPSHOT' && entry.logPosition <= commitPosition,
    );
    const current: ReplicatedState = {
      memberId,
      service,
      moduleState: moduleStateOf(state),
      starts,
      snapshotPosition: snapshot?.logPosition ?? 0,
    };
    const other = services.get(commitPosition);
    if (other === undefined) services.set(commitPosition, current);
    if (other === undefined || commitPosition === 0) return undefined;
    const serviceDifference = describeFirstDifference(other.service, current.service);
    const difference = serviceDifference ?? describeFirstDifference(other.moduleState, current.moduleState);
    if (difference === undefined) return undefined;
    const [restarted] = [current, other].filter(({ starts }) => starts > 1);
    const timersOf = ({ moduleState }: ReplicatedState) =>
      formatList(moduleState.timers.map(formatTimer)) || 'no timer';
    if (serviceDifference === undefined && difference.path.startsWith('timers'))
      return `The members’ timers differ ${describeEntry(log, commitPosition)}: member ${memberId} has ${timersOf(current)}, and member ${other.memberId} has ${timersOf(other)}.`;
    return [
      `Member ${memberId} differs from member ${other.memberId} at log position ${commitPosition}, ${describeEntry(log, commitPosition)}:`,
      `${difference.path} is ${difference.other} on member ${memberId}, and ${difference.one} on member ${other.memberId}.`,
      restarted
        ? `Member ${restarted.memberId} had been restarted, from ${restarted.snapshotPosition > 0 ? `the snapshot at position ${restarted.snapshotPosition} and ` : ''}the log.`
        : 'Both applied the same log, so the service depends on something outside the log.',
    ].join(' ');
  }
}

interface ReplicatedState {
  readonly memberId: number;
  readonly service: unknown;
  readonly moduleState: ReturnType<typeof moduleStateOf>;
  readonly starts: number;
  readonly snapshotPosition: number;
}

/** What the consensus module stores for the service. It is the same on every member, so it is part of the snapshot. */
const moduleStateOf = ({ sessions, timers, serviceMessages, nextServiceMessageId }: AeronMemberState) => ({
  sessions: sessions.map(({ id, responseChannel, isClosing }) => ({ id, responseChannel, isClosing })),
  timers,
  serviceMessages,
  nextServiceMessageId,
});

/** Most events change neither the service nor what the consensus module stores for it. They need no comparison. */
const isUnchanged = (before: AeronMemberState, after: AeronMemberState): boolean =>
  before.commitPosition === after.commitPosition &&
  before.service === after.service &&
  before.sessions === after.sessions &&
  before.timers === after.timers &&
  before.serviceMessages === after.serviceMessages &&
  before.nextServiceMessageId === after.nextServiceMessageId;

function describeEntry(log: readonly AeronLogEntry[], position: number): string {
  const entry = log.find((each) => each.position === position);
  if (!entry) return 'at a snapshot';
  if (entry.kind === 'SessionMessage' || entry.kind === 'ServiceMessage')
    return `after “${entry.payload.text}”`;
  return `after ${entry.kind}`;
}
