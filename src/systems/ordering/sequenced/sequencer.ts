import {
  onRequest,
  recover,
  type ClientRequest,
  type Entry,
  type Sequencer,
} from '#solution/total-ordering/sequencer';
import {
  append,
  send,
  sendAll,
  setTimer,
  type Effect,
  type NodeId,
  type Program,
} from '../../../sim/index.ts';
import type { SequencerMessage } from './messages.ts';

/** The sequencer's logic: a solution to the exercise. */
export type SequencerSolution = typeof sequencerSolution;
export const sequencerSolution = { onRequest, recover };

export interface SequencerOptions {
  /** The nodes that apply the entries. */
  readonly receivers: readonly NodeId[];
  /** The node that keeps a copy of every entry. */
  readonly standby?: NodeId;
  /**
   * A gating sequencer publishes an entry only after its standby has it. Without gating, it publishes each entry immediately, and if it then fails,
   * the standby may lack published entries. An operator ends the gating with the timer `ungate`.
   */
  readonly gating?: boolean;
}

export interface SequencerState {
  readonly sequencer: Sequencer;
  readonly gating: boolean;
  /** The standby has confirmed the entries up to this number. */
  readonly ackedUpTo: number;
}

/** The process that puts all requests into a total order by assigning each a sequence number. */
export function sequencer(
  { receivers, standby, gating = false }: SequencerOptions,
  { onRequest, recover }: SequencerSolution = sequencerSolution,
): Program<SequencerState, SequencerMessage, string, never> {
  type Effects = Effect<SequencerMessage, never>[];

  /** Whether the receivers have to wait until the standby has this entry. */
  const isGated = ({ gating, ackedUpTo }: SequencerState, { sequence }: Entry): boolean =>
    gating && sequence > ackedUpTo;

  const publish = (entries: readonly Entry[], to = receivers): Effects =>
    entries.flatMap((entry) => sendAll(to, { kind: 'entry', entry } as const));
  const replicate = (entries: readonly Entry[]): Effects =>
    standby === undefined ? [] : entries.map((entry) => send(standby, { kind: 'copy', entry }));

  function handleRequest(before: SequencerState, request: ClientRequest) {
    const { state: sequencer, effects } = onRequest(before.sequencer, request);
    const state = { ...before, sequencer };
    const persisted = effects.flatMap(({ kind, entry }) => (kind === 'persist' ? [entry] : []));
    const executed = effects.flatMap(({ kind, entry }): Effects => {
      if (kind === 'persist') return [append('journal', entry)];
      return isGated(state, entry) ? [] : publish([entry]);
    });
    return { state, effects: [...executed, ...replicate(persisted)] };
  }

  /** Publishes the entries that were held until now. */
  function release(before: SequencerState, state: SequencerState) {
    const gated = state.sequencer.entries.filter((entry) => isGated(before, entry));
    return { state, effects: publish(gated.filter((entry) => !isGated(state, entry))) };
  }

  function sendHeartbeats(state: SequencerState): Effects {
    const { entries, nextSequence } = state.sequencer;
    const last = nextSequence - 1;
    return [
      ...sendAll(receivers, { kind: 'heartbeat', last: state.gating ? state.ackedUpTo : last } as const),
      ...(standby === undefined ? [] : [send(standby, { kind: 'heartbeat', last } as const)]),
      // The standby may not have received the entries that it has not confirmed.
      ...replicate(entries.filter((entry) => isGated(state, entry))),
      setTimer('heartbeat', heartbeatIntervalMs),
    ];
  }

  return {
    init: () => ({ sequencer: sequencerSolution.recover([]), gating, ackedUpTo: 0 }),

    step(state, input) {
      switch (input.kind) {
        case 'start': {
          const journal = (input.disk['journal'] ?? []) as Entry[];
          return {
            state: { ...state, sequencer: recover(journal) },
            effects: [setTimer('heartbeat', heartbeatIntervalMs)],
          };
        }
        case 'request': {
          const { client, request: id, command } = input;
          return handleRequest(state, { client, id, command });
        }
        case 'timer':
          if (input.timer === 'ungate') return release(state, { ...state, gating: false });
          return { state, effects: input.timer === 'heartbeat' ? sendHeartbeats(state) : [] };
        case 'message': {
          const { from, message } = input;
          if (message.kind === 'copy-ack')
            return release(state, { ...state, ackedUpTo: Math.max(state.ackedUpTo, message.last) });
          if (message.kind !== 'resend') return { state, effects: [] };
          const missing = state.sequencer.entries.filter(
            ({ sequence }) => message.from <= sequence && sequence <= message.to,
          );
          if (from === standby) return { state, effects: replicate(missing) };
          return {
            state,
            effects: publish(
              missing.filter((entry) => !isGated(state, entry)),
              [from],
            ),
          };
        }
      }
    },
  };
}

const heartbeatIntervalMs = 50;
