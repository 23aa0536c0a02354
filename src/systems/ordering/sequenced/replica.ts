import type { Entry } from '#solution/total-ordering/sequencer';
import {
  apply,
  note,
  reply,
  send,
  setTimer,
  type Effect,
  type NodeId,
  type Program,
} from '../../../sim/index.ts';
import { run, type StateMachine } from '../../voting/index.ts';
import type { ClientReply, RedirectReply } from '../request.ts';
import type { SequencerMessage } from './messages.ts';
import {
  joinAt,
  onHeartbeat,
  onMessage,
  onTimer,
  type Message,
  type Receiver,
  type Step,
} from './receiver.ts';

/** The functions with which a replica receives entries. An exercise can replace them. */
export type ReceiverSolution = typeof receiverSolution;
export const receiverSolution = { joinAt, onMessage, onHeartbeat, onTimer };

export interface ReplicaState<State, Output> {
  /** The node from which it requests missing entries: the last one that sent it an entry or a heartbeat. */
  readonly source: NodeId | null;
  readonly receiver: Receiver;
  /** Every entry that has arrived, early ones included. The receiver passes on only its number and its command. */
  readonly received: readonly Entry[];
  /** What the receiver delivered and the machine applied, in this order. */
  readonly applied: readonly AppliedEntry<Output>[];
  readonly machine: State;
}

interface AppliedEntry<Output> extends Message {
  readonly output: Output;
}

/**
 * A replica that applies a sequencer's entries in sequence number order. It writes nothing to disk, so after
 * a restart it requests every entry again.
 *
 * @param responds whether it responds to the clients of these entries
 */
export function sequencedReplica<State, Output>(
  machine: StateMachine<State, string, Output>,
  { joinAt, onMessage, onHeartbeat, onTimer }: ReceiverSolution = receiverSolution,
  responds = true,
): Program<ReplicaState<State, Output>, SequencerMessage, string, ClientReply<Output> | RedirectReply> {
  type Replica = ReplicaState<State, Output>;
  type Effects = Effect<SequencerMessage, ClientReply<Output> | RedirectReply>[];

  const respond = (
    received: readonly Entry[],
    { sequence: position, output }: AppliedEntry<Output>,
  ): Effects => {
    const entry = entryWithSequence(received, position);
    return responds && entry
      ? [reply({ client: entry.client, request: entry.id }, { position, output })]
      : [];
  };

  /** Applies the entries that the receiver delivers, and requests the missing ones. */
  function executeStep(before: Replica, { receiver, effects }: Step) {
    const delivered = effects.flatMap((effect) => (effect.kind === 'deliver' ? [effect.message] : []));
    const resendRequests = effects.filter((effect) => effect.kind === 'resend');
    const results = run(
      machine,
      delivered.map(({ command }) => command),
      before.machine,
    );
    const applied = delivered.map((message, index) => ({ ...message, output: results[index]!.output }));
    const state: Replica = {
      ...before,
      receiver,
      ...(results.length > 0 && { machine: results.at(-1)!.state, applied: [...before.applied, ...applied] }),
    };
    return {
      state,
      effects: [
        ...applied.flatMap((each) => [apply(each.sequence, each.command), ...respond(before.received, each)]),
        ...resendRequests.map((range) => send(before.source!, range)),
        ...(resendRequests.length > 0 ? [setTimer('resend', resendRequestIntervalMs)] : []),
      ],
    };
  }

  /**
   * Handles a sequence number that was already applied. Either the client missed the response, or two
   * sequencers assigned the number to different requests.
   */
  function onDuplicate({ received, applied }: Replica, entry: Entry): Effects {
    const { sequence, client } = entry;
    const before = applied[sequence - 1];
    if (!before) return [];
    return sameRequest(entryWithSequence(received, sequence)!, entry)
      ? respond(received, before)
      : [
          note(
            `has already applied a different request with sequence number ${sequence}, and drops the one from ${client}`,
          ),
        ];
  }

  return {
    init: () => ({ source: null, receiver: joinAt(0), received: [], applied: [], machine: machine.initial }),

    step(state, input) {
      if (input.kind === 'timer') return executeStep(state, onTimer(state.receiver));
      if (input.kind === 'request') {
        const { source } = state;
        return { state, effects: source === null ? [] : [reply(input, { redirectTo: source })] };
      }
      if (input.kind !== 'message') return { state, effects: [] };
      const { from, message } = input;
      if (message.kind === 'heartbeat')
        return executeStep({ ...state, source: from }, onHeartbeat(state.receiver, message.last));
      if (message.kind !== 'entry') return { state, effects: [] };
      const { entry } = message;
      const isDuplicate = state.received.some(
        (other) => other.sequence === entry.sequence && sameRequest(other, entry),
      );
      const updated = {
        ...state,
        source: from,
        received: isDuplicate ? state.received : [...state.received, entry],
      };
      const { sequence, command } = entry;
      const next = executeStep(updated, onMessage(state.receiver, { sequence, command }));
      return { ...next, effects: [...next.effects, ...onDuplicate(updated, entry)] };
    },
  };
}

const sameRequest = (a: Pick<Entry, 'client' | 'id'>, b: Pick<Entry, 'client' | 'id'>): boolean =>
  a.client === b.client && a.id === b.id;

/** If two requests have this number, the receiver has dropped the later one. */
const entryWithSequence = (received: readonly Entry[], number: number): Entry | undefined =>
  received.find(({ sequence }) => sequence === number);

const resendRequestIntervalMs = 60;
