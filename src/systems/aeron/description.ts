import { formatValueCompactly } from '../../lib/text/describe-value.ts';
import { formatList } from '../../lib/text/format-list.ts';
import type { Subject } from '../../lib/text/subject.ts';
import {
  effectsOf,
  type Caption,
  type MessageLabel,
  type ObservedStep,
  type SystemDescription,
} from '../../sim/trace/description.ts';
import type { AeronClientState } from './client.ts';
import { isMember, type AeronNodeState } from './cluster.ts';
import { isLeading, type AeronMemberState } from './consensus/state.ts';
import type { AeronLog } from './log.ts';
import type { ClusterMessage } from './messages.ts';
import { deepEqual } from '../../lib/data/deep-equal.ts';

export type AeronDescription = SystemDescription<AeronNodeState, ClusterMessage>;
export type AeronStep<State = AeronMemberState> = ObservedStep<State, ClusterMessage>;

/** The entries about sessions and terms are left out, so that the clients' requests stand out. */
const entryLabels = (log: AeronLog): readonly string[] =>
  log.flatMap((entry) => {
    if (entry.kind === 'TimerEvent') return `timer ${entry.correlationId}`;
    if (entry.kind === 'ClusterActionRequest') return 'snapshot request';
    return 'payload' in entry ? entry.payload.says : [];
  });

const quote = (labels: readonly string[]) => formatList(labels.map((label) => `“${label}”`));

/** The requests, and what the service does with them. An election appears only as its result. */
export const aeronDescription = {
  legend: 'A member’s boxes are its log. The messages of elections and sessions are left out.',
  names: { client: 'the client', c1: 'Client 1', c2: 'Client 2' },
  hidesClients: true,
  message(message): MessageLabel {
    switch (message.kind) {
      case 'SessionMessage':
      case 'SessionEgress':
        return { text: message.payload.says, isReply: message.kind === 'SessionEgress', drawn: 'always' };
      case 'Log': {
        const labels = entryLabels(message.entries).join(', ');
        return { text: `append ${labels || 'entry'}`, drawn: 'routine' };
      }
      case 'AppendPosition':
        return { text: 'ack', isReply: true, drawn: 'routine' };
      case 'CommitPosition':
        return { text: 'committed', drawn: 'routine' };
      case 'NewLeaderEvent':
        return { text: 'new leader' };
      default:
        return { text: message.kind, drawn: 'never' };
    }
  },
  state(state) {
    if (!isMember(state)) return {};
    return {
      role: isLeading(state) ? 'leader' : 'follower',
      text: state.timers
        .map(({ correlationId, deadline }) => `timer ${correlationId} due at ${deadline}`)
        .join(', '),
      cells: state.log.flatMap((entry) =>
        entryLabels([entry]).map((label) => ({ label, isCommitted: entry.position <= state.commitPosition })),
      ),
    };
  },
  caption: (step, who, nameOf) =>
    isMember(step.after)
      ? explainMember(step as AeronStep, who)
      : explainClient(step as AeronStep<AeronClientState>, who, nameOf),
} satisfies AeronDescription;

function explainClient(
  { input, before, after, sent }: AeronStep<AeronClientState>,
  { name }: Subject,
  nameOf: (node: string) => string,
): Caption {
  if (input.kind !== 'message') return '';
  const answered = before.open.find(
    ({ correlationId }) => !after.open.some((each) => each.correlationId === correlationId),
  );
  if (answered && input.message.kind === 'SessionEgress')
    return `${nameOf(answered.user)} gets the response to “${answered.payload.says}”: “${input.message.payload.says}”.`;
  const pending = quote(
    sent.flatMap((message) => (message.kind === 'SessionMessage' ? message.payload.says : [])),
  );
  return (
    pending &&
    `${name} learns that ${nameOf(input.from[0]!)} is the leader, and sends it ${pending}, which has had no response.`
  );
}

/** The log entries that a member's service applies in a step. */
export const appliedIn = ({ input, before, after }: AeronStep): AeronLog =>
  input.kind === 'start'
    ? []
    : after.log.filter(
        ({ position }) => before.commitPosition < position && position <= after.commitPosition,
      );

/** A learner can design a service's fields, so they're shown literally. */
export const serviceFields = ({ service }: AeronMemberState): string => formatValueCompactly(service, 140);

function explainMember(step: AeronStep, { name, its, verb }: Subject): Caption {
  const { input, before, after } = step;
  const service = `${verb('Its', 'Their')} service’s state`;
  if (input.kind === 'start')
    return (
      step.previous &&
      `${after.commitPosition > 0 ? 'After loading the snapshot' : 'Without a snapshot'}, ${its} service’s state is ${serviceFields(after)}.`
    );
  const [added, applied] = [after.log.slice(before.log.length), appliedIn(step)];
  const [stores, applies] = [
    quote(entryLabels(added)),
    quote(entryLabels(applied.filter(({ kind }) => kind !== 'ClusterActionRequest'))),
  ];
  const deleted = quote(entryLabels(before.log.slice(after.log.length)));
  const snapshot = applied.find(({ kind }) => kind === 'ClusterActionRequest');
  const expired = before.timers.find(({ correlationId }) =>
    added.some((entry) => entry.kind === 'TimerEvent' && entry.correlationId === correlationId),
  );
  const scheduled = after.timers.find((timer) => !before.timers.some((old) => deepEqual(old, timer)));
  const matchesLeader =
    !isLeading(after) &&
    Object.values(step.states).some((other) => isLeading(other) && deepEqual(other.service, after.service));
  const isUnchanged = deepEqual(before.service, after.service);
  return [
    isLeading(before) !== isLeading(after) &&
      (isLeading(after)
        ? `${name} has won an election, and takes over as the leader.`
        : `${name} is no longer the leader.`),
    deleted && `${name} ${verb('deletes')} ${deleted}, which was never committed.`,
    isLeading(after) && expired && `Timer ${expired.correlationId} was due at ${expired.deadline} ms.`,
    stores && `${name} ${verb('appends')} ${stores} to ${its} log.`,
    applies && isLeading(before) && `A majority has ${applies}, so ${name} commits and applies it.`,
    applies && !isLeading(before) && `${name} ${verb('applies', 'apply')} ${applies} from the log.`,
    // The trace can't see private fields.
    applies &&
      serviceFields(after) !== '{}' &&
      !matchesLeader &&
      `${service} ${isUnchanged ? 'is still' : 'is now'} ${serviceFields(after)}.`,
    scheduled &&
      `${verb('It schedules', 'They schedule')} timer ${scheduled.correlationId} for ${scheduled.deadline} ms.`,
    snapshot &&
      `The snapshot request is committed, so ${name} ${verb('takes')} a snapshot at position ${snapshot.position}.`,
  ];
}

/** The states and messages of an election, by Aeron's names. */
export const aeronElectionsDescription: AeronDescription = {
  names: aeronDescription.names,
  message(message) {
    if (message.kind === 'Vote')
      return { text: `vote ${message.vote ? 'granted' : 'denied'}`, isReply: true, drawn: 'always' };
    const label = aeronDescription.message(message);
    return label.drawn === 'never' ? { ...label, drawn: 'routine' } : label;
  },
  state(state) {
    if (!isMember(state)) return {};
    const { role, electionState, leadershipTermId } = state;
    // During an election, the term is still the old one.
    return electionState === 'CLOSED' ? { role, term: leadershipTermId } : { role, text: electionState };
  },
  caption(step, { name, verb }) {
    const { input, after } = step;
    // A member notes each state that it enters, with the reason. Only the last one matters.
    const note =
      isMember(after) && effectsOf(step, 'note').findLast(({ text }) => text.startsWith(after.electionState));
    return (
      note && `${input.kind === 'timer' ? 'After a timeout, ' : ''}${name} ${verb('enters')} ${note.text}.`
    );
  },
};
