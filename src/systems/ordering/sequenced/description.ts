import type { Entry } from '#solution/total-ordering/sequencer';
import { formatList } from '../../../lib/text/format-list.ts';
import type { Subject } from '../../../lib/text/subject.ts';
import {
  earlierSteps,
  effectsOf,
  sentencesOf,
  wrong,
  type Caption,
  type ObservedStep,
  type SystemDescription,
} from '../../../sim/trace/description.ts';
import { responseLabel } from '../request.ts';
import type { SequencerMessage } from './messages.ts';
import type { Message } from './receiver.ts';
import type { ReplicaState } from './replica.ts';
import type { SequencerState } from './sequencer.ts';
import type { StandbyState } from './standby.ts';

type Replica = ReplicaState<unknown, unknown>;
type Step<State> = ObservedStep<State, SequencerMessage>;

const entryLabel = ({ sequence, command }: Message) => `#${sequence}: ${command}`;
const cellsOf = (entries: readonly Message[]) => entries.map((entry) => ({ label: entryLabel(entry) }));
const formatSequences = (sequences: readonly number[]) =>
  formatList([...new Set(sequences)].map((each) => `#${each}`));
const entriesIn = (messages: readonly SequencerMessage[]) =>
  messages.flatMap((message) => ('entry' in message ? [message.entry] : []));

export const sequencerDescription: SystemDescription<
  SequencerState | StandbyState | Replica,
  SequencerMessage
> = {
  legend: '#1 is sequence number 1. A replica’s boxes are the commands that it has applied.',
  names: { sequencer: 'the sequencer', standby: 'the standby' },
  message(message) {
    switch (message.kind) {
      case 'entry':
      case 'copy':
        return { text: entryLabel(message.entry) };
      case 'heartbeat':
        return { text: `heartbeat: latest is #${message.last}`, visibility: 'routine' };
      case 'resend':
        return {
          text: `resend #${message.from}${message.to > message.from ? ` to #${message.to}` : ''}`,
          visibility: 'always',
        };
      case 'copy-ack':
        return { text: `ack #${message.last}`, isReply: true };
    }
  },
  response: responseLabel,
  state(state) {
    if ('sequencer' in state)
      return { role: 'leader', roleName: 'Active', cells: cellsOf(state.sequencer.entries) };
    if (!('applied' in state))
      return { role: 'follower', roleName: 'Passive', cells: cellsOf(state.entries) };
    const applied = new Set(state.applied.map(({ sequence }) => sequence));
    const waiting = formatSequences(
      state.received.map(({ sequence }) => sequence).filter((each) => !applied.has(each)),
    );
    return { cells: cellsOf(state.applied), text: waiting && `received ${waiting}` };
  },
  caption(step, subject) {
    const { before, after } = step;
    if ('applied' in after) return explainReplica(step as Step<Replica>, subject);
    if ('sequencer' in before) return explainSequencer(step as Step<SequencerState>, subject);
    const { length } = (before as StandbyState).entries;
    if ('sequencer' in after)
      return `${subject.name} is promoted. Its log ${length > 0 ? `ends at #${length}` : 'is empty'}, so it continues with #${after.sequencer.nextSequence}.`;
    const stored = formatSequences(after.entries.slice(length).map(({ sequence }) => sequence));
    return stored && `${subject.name} stores a copy of ${stored}.`;
  },
};

function explainSequencer(step: Step<SequencerState>, { name }: Subject): Caption {
  const { input, before, after } = step;
  const sent = entriesIn(step.sent);
  const sentNumbers = formatSequences(sent.map(({ sequence }) => sequence));
  if (input.kind === 'start')
    return step.previous && explainRecovery((input.disk['journal'] ?? []) as Entry[], after);
  if (input.kind === 'message')
    return (
      sentNumbers &&
      (input.message.kind === 'resend'
        ? `${name} resends ${sentNumbers}.`
        : `The standby has ${sentNumbers}, so ${name} publishes it.`)
    );
  if (input.kind !== 'request') return '';

  const isThisRequest = ({ client, id }: Entry) => client === input.from && id === input.request;
  const published = entriesIn(earlierSteps(step).flatMap((each) => each.sent));
  const existing = [...before.sequencer.entries, ...published].find(isThisRequest);
  const entry = sent[0] ?? after.sequencer.entries[before.sequencer.entries.length];
  const request = `It’s that client’s request ${input.request}`;
  if (!entry)
    return existing && after.gating
      ? `${name} is still waiting for the standby to acknowledge #${existing.sequence}.`
      : wrong(
          'not published',
          `${request}${existing ? `, which already has #${existing.sequence}` : ''}. ${name} publishes nothing, so no replica responds.`,
        );
  const number = `#${entry.sequence}`;
  if (!isThisRequest(entry))
    return wrong(
      'not published',
      `${request}, but ${name} takes it for ${entry.client}’s request ${entry.id}, and publishes ${number} again.`,
    );
  if (existing)
    return existing.sequence === entry.sequence
      ? `${name} publishes it again as ${number}.`
      : wrong(
          `both #${existing.sequence} and ${number}`,
          `${request}, which already has #${existing.sequence}, but ${name} also assigns it ${number}.`,
        );
  const conflicting = published.find((each) => each.sequence === entry.sequence && !isThisRequest(each));
  if (conflicting)
    return wrong(
      `${number} reused`,
      `${name} assigns it ${number}, although it has already published “${conflicting.command}” as ${number}.`,
    );
  const last = before.sequencer.entries.at(-1)?.sequence;
  if (last && entry.sequence > last + 1)
    return wrong(`skips #${last + 1}`, `${name} assigns it ${number}, although its log ends at #${last}.`);
  const sameCommand = published.find(({ command }) => command === entry.command);
  return sent.length > 0 && effectsOf(step, 'write').length === 0
    ? wrong(`${number} not on disk`, `${name} publishes it as ${number} without having written it to disk.`)
    : [
        sameCommand && `It’s a new request with the same command as #${sameCommand.sequence}.`,
        `${name} assigns it ${number}.`,
      ];
}

/** Compares the log on the disk with what the solution's `recover` made of it. */
function explainRecovery(log: readonly Entry[], { sequencer }: SequencerState): Caption {
  const missing = log
    .map(({ sequence }) => sequence)
    .filter((sequence) => !sequencer.entries.some((entry) => entry.sequence === sequence));
  const last = log.at(-1);
  return [
    last ? `The log on its disk ends at #${last.sequence}.` : 'The log on its disk is empty.',
    missing.length > 0 &&
      wrong('entries missing', `The state that it recovers lacks ${formatSequences(missing)}.`),
    `It will give the next request #${sequencer.nextSequence}.`,
  ];
}

function explainReplica(step: Step<Replica>, subject: Subject): Caption {
  const { input, before, after, sent } = step;
  const { name, it, verb } = subject;
  const message = input.kind === 'message' ? input.message : undefined;
  const entry = message?.kind === 'entry' ? message.entry : undefined;
  // A timer repeats every request. A message reveals only the numbers above the highest known one.
  const first = message ? before.receiver.highest + 1 : 1;
  const missing = Array.from(
    { length: Math.min(after.receiver.highest - first + 1, 100) },
    (_, index) => first + index,
  ).filter((number) => !after.received.some(({ sequence }) => sequence === number));
  const prefix = entry
    ? verb('It', 'They')
    : message
      ? `The heartbeat shows that ${name}`
      : `When the retry timer fires, ${name} still`;
  const gapText = `${prefix} ${verb('lacks')} ${formatSequences(missing)}`;
  const delivery = entry && explainDelivery(step, subject, entry);
  // A wrong delivery can end the run before the request arrives, and then it has no arrow.
  const isCorrect = sentencesOf(delivery).every((each) => typeof each === 'string');
  const requestsResend = missing.length > 0 && sent.some(({ kind }) => kind === 'resend');
  return [delivery, isCorrect && requestsResend && `${gapText}, so ${it} ${verb('requests')} a resend.`];
}

function explainDelivery(
  { before, after }: Step<Replica>,
  { name, it, verb }: Subject,
  entry: Entry,
): Caption {
  const [number, count, applyText] = [
    `#${entry.sequence}`,
    before.applied.length,
    `${name} ${verb('applies', 'apply')}`,
  ];
  const applied = after.applied.slice(count).map(({ sequence }) => sequence);
  const misplaced = applied.findIndex((sequence, index) => sequence !== count + index + 1);
  if (misplaced >= 0) {
    const [actual, expected] = [applied[misplaced]!, count + misplaced + 1];
    return actual < expected
      ? wrong(
          `#${actual} twice`,
          `${applyText} #${actual} a second time${actual === entry.sequence ? ', instead of dropping the duplicate' : ''}.`,
        )
      : wrong(
          `#${actual} before #${expected}`,
          `${applyText} #${actual}, although ${it} ${verb('hasn’t', 'haven’t')} applied #${expected}.`,
        );
  }
  const next = after.received.find(({ sequence }) => sequence === after.applied.length + 1);
  if (applied.length > 0 || next)
    return [
      applied.length > 0 &&
        `${applyText} #${applied[0]}${applied.length > 1 ? `, and then ${formatSequences(applied.slice(1))}, which ${it} had held back` : ''}.`,
      next &&
        wrong(
          `#${next.sequence} not applied`,
          `${name} ${verb('has', 'have')} received “${entryLabel(next)}”, which is next in order, but ${verb('doesn’t', 'don’t')} apply it.`,
        ),
    ];
  const earlier = before.applied[entry.sequence - 1];
  if (!earlier)
    return `${name} ${verb('doesn’t', 'don’t')} apply ${number} yet: #${count + 1} must come first.`;
  const dropText = `${name} ${verb('drops')} “${entry.command}”: ${it} already applied`;
  return earlier.command === entry.command
    ? `${dropText} ${number}.`
    : wrong(`drops ${entry.command}`, `${dropText} a different command, “${earlier.command}”, as ${number}.`);
}
