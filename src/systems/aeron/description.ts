import { diffValues } from '../../lib/data/diff.ts';
import { formatValueCompactly } from '../../lib/text/describe-value.ts';
import { capitalize } from '../../lib/text/capitalize.ts';
import { formatCount } from '../../lib/text/format-count.ts';
import { formatList } from '../../lib/text/format-list.ts';
import type { Subject } from '../../lib/text/subject.ts';
import {
  effectsOf,
  wrong,
  type Caption,
  type MessageLabel,
  type ObservedStep,
  type SystemDescription,
} from '../../sim/trace/description.ts';
import type { AeronClientState } from './client.ts';
import { isMember, type AeronNodeState } from './cluster.ts';
import { formatTimer, isLeading, type AeronMemberState } from './consensus/state.ts';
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
    return 'payload' in entry ? entry.payload.text : [];
  });

const quote = (labels: readonly string[]) => formatList(labels.map((label) => `“${label}”`));

/** The requests, and what the service does with them. An election appears only as its result. */
export const aeronDescription = {
  legend: 'A member’s boxes are its log. Votes and the messages that open sessions are left out.',
  names: { client: 'the client', c1: 'Client 1', c2: 'Client 2' },
  hidesClients: true,
  message(message): MessageLabel {
    switch (message.kind) {
      case 'SessionMessage':
      case 'SessionEgress':
        return {
          text: message.payload.text,
          isReply: message.kind === 'SessionEgress',
          visibility: 'always',
        };
      case 'Log': {
        const labels = entryLabels(message.entries).join(', ');
        return { text: `append ${labels || 'entry'}`, visibility: 'routine' };
      }
      case 'AppendPosition':
        return { text: 'ack', isReply: true, visibility: 'routine' };
      case 'CommitPosition':
        return { text: 'committed', visibility: 'routine' };
      case 'NewLeaderEvent':
        return { text: 'new leader' };
      default:
        return { text: message.kind, visibility: 'never' };
    }
  },
  state(state) {
    if (!isMember(state))
      return { text: state.pending.map(({ user }) => `for ${capitalize(user)}`).join(', ') };
    return {
      role: isLeading(state) ? 'leader' : 'follower',
      text: state.timers.map(formatTimer).join(', '),
      cells: state.log.flatMap((entry) =>
        entryLabels([entry]).map((label) => ({ label, isCommitted: entry.position <= state.commitPosition })),
      ),
    };
  },
  caption: (step, subject, nameOf) =>
    isMember(step.after)
      ? explainMember(step as AeronStep, subject)
      : explainClient(step as AeronStep<AeronClientState>, subject, nameOf),
} satisfies AeronDescription;

function explainClient(
  { input, before, after, sent }: AeronStep<AeronClientState>,
  { name }: Subject,
  nameOf: (node: string) => string,
): Caption {
  if (input.kind !== 'message') return '';
  const completed = before.pending.find(
    ({ correlationId }) => !after.pending.some((each) => each.correlationId === correlationId),
  );
  if (completed && input.message.kind === 'SessionEgress')
    return `${nameOf(completed.user)} gets the response to “${completed.payload.text}”: “${input.message.payload.text}”.`;
  const pending = quote(
    sent.flatMap((message) => (message.kind === 'SessionMessage' ? message.payload.text : [])),
  );
  return (
    pending &&
    `${name} learns that ${nameOf(input.from[0]!)} is the leader, and sends it ${pending}, which has had no response.`
  );
}

/** The log entries that a member's service applies in a step. */
export const appliedEntries = ({ input, before, after }: AeronStep): AeronLog =>
  input.kind === 'start'
    ? []
    : after.log.filter(
        ({ position }) => before.commitPosition < position && position <= after.commitPosition,
      );

const isScalar = (value: unknown) => typeof value !== 'object' || value === null;

/** A learner can design a service's fields, so they're shown literally. A nested value would swamp a caption. */
const serviceFields = ({ service }: AeronMemberState): string =>
  formatList(
    Object.entries(service as object).map(([name, value]) =>
      isScalar(value)
        ? `${name} = ${formatValueCompactly(value)}`
        : `${formatCount(Object.keys(value).length, 'item')} in ${name}`,
    ),
  );

function serviceChanges({ before, after }: AeronStep): string {
  const changes = [...diffValues(before.service, after.service)].map(({ kind, path, after }) => {
    const field = path.findLast((each) => typeof each === 'string');
    if (typeof path.at(-1) === 'string' || kind === 'replaced')
      return isScalar(after) ? `sets ${field} to ${formatValueCompactly(after)}` : `sets ${field}`;
    return kind === 'added' ? `adds an item to ${field}` : `removes an item from ${field}`;
  });
  return formatList(changes.length > 5 ? [...changes.slice(0, 4), 'makes more changes'] : changes);
}

/** The service's calls of `scheduleTimer` and `cancelTimer` in a step, without the failed ones that it repeats. */
export const timerCalls = (step: AeronStep): readonly string[] =>
  effectsOf(step, 'note')
    .map(({ text }) => text)
    .filter(
      (text, index, all) =>
        /^\w+Timer\(/.test(text) && !all.includes(text.replace(/false$/, 'true'), index + 1),
    );

function explainMember(step: AeronStep, { name, its, verb }: Subject): Caption {
  const { input, before, after } = step;
  const service = `${verb('Its', 'Their')} service`;
  if (input.kind === 'start')
    return (
      step.previous &&
      `${after.commitPosition > 0 ? 'After loading the snapshot' : 'Without a snapshot'}, ${its} service has ${serviceFields(after) || 'no public fields'}.`
    );
  const [added, applied] = [after.log.slice(before.log.length), appliedEntries(step)];
  const [addedText, appliedText] = [
    quote(entryLabels(added)),
    quote(entryLabels(applied.filter(({ kind }) => kind !== 'ClusterActionRequest'))),
  ];
  const deleted = quote(entryLabels(before.log.slice(after.log.length)));
  const snapshot = applied.find(({ kind }) => kind === 'ClusterActionRequest');
  const expired = before.timers.find(({ correlationId }) =>
    added.some((entry) => entry.kind === 'TimerEvent' && entry.correlationId === correlationId),
  );
  const isAck = input.kind === 'message' && input.message.kind === 'AppendPosition';
  const matchesLeader =
    !isLeading(after) &&
    Object.values(step.states).some((other) => isLeading(other) && deepEqual(other.service, after.service));
  return [
    isLeading(before) !== isLeading(after) &&
      (isLeading(after)
        ? `${name} has won an election, and takes over as the leader${isAck ? ' once its log is acknowledged' : ''}.`
        : `${name} is no longer the leader.`),
    deleted && `${name} ${verb('deletes')} ${deleted}, which was never committed.`,
    isLeading(after) && expired && `Timer ${expired.correlationId} was due at ${expired.deadline} ms.`,
    addedText && `${name} ${verb('appends')} ${addedText} to ${its} log.`,
    appliedText && isLeading(before) && `A majority has ${appliedText}, so ${name} commits and applies it.`,
    appliedText && !isLeading(before) && `${name} ${verb('applies', 'apply')} ${appliedText} from the log.`,
    appliedText &&
      effectsOf(step, 'note').map(({ text }) => text.startsWith('reads ') && `${service} ${text}.`),
    // The trace can't see private fields.
    appliedText &&
      serviceFields(after) &&
      !matchesLeader &&
      `${service} ${serviceChanges(step) || 'changes none of its fields'}.`,
    timerCalls(step).map((call) =>
      call.endsWith('true')
        ? `The call ${call}.`
        : wrong(
            'call not retried',
            `The call ${call} because of back pressure, and the service doesn’t retry it.`,
          ),
    ),
    snapshot && `The snapshot request is committed, so ${name} ${verb('takes')} a snapshot.`,
  ];
}

/** The states and messages of an election, by Aeron's names. */
export const aeronElectionsDescription: AeronDescription = {
  names: aeronDescription.names,
  message(message) {
    if (message.kind === 'Vote')
      return { text: `vote ${message.vote ? 'granted' : 'denied'}`, isReply: true, visibility: 'always' };
    const label = aeronDescription.message(message);
    return label.visibility === 'never' ? { ...label, visibility: 'routine' } : label;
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
