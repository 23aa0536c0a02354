import { recover, type Entry } from '#solution/total-ordering/sequencer';
import { append, note, persist, send, type Program } from '../../../sim/index.ts';
import type { SequencerMessage } from './messages.ts';
import { joinAt, onHeartbeat, onMessage, onTimer, type Receiver } from './receiver.ts';
import type { SequencerState } from './sequencer.ts';

export interface StandbyState {
  readonly receiver: Receiver;
  readonly entries: readonly Entry[];
}

/**
 * Keeps a copy of all entries until its timer `promote` fires, and then continues as the given sequencer. This timer stands for an operator's
 * command.
 */
export function standby(
  sequencer: Program<SequencerState, SequencerMessage, string, never>,
): Program<StandbyState | SequencerState, SequencerMessage, string, never> {
  const ungated = { gating: false, ackedUpTo: 0 };
  return {
    init: () => ({ receiver: joinAt(0), entries: [] }),

    step(state, input) {
      if ('sequencer' in state) return sequencer.step(state, input);
      if (input.kind === 'start') {
        if (input.disk['promoted'] === true)
          return sequencer.step({ sequencer: recover([]), ...ungated }, input);
        const entries = (input.disk['journal'] ?? []) as readonly Entry[];
        return { state: { entries, receiver: joinAt(entries.length) }, effects: [] };
      }
      if (input.kind === 'timer' && input.timer === 'promote') {
        const promoted = { sequencer: recover([...state.entries]), ...ungated };
        return {
          state: promoted,
          effects: [
            persist('promoted', true),
            note(`takes over as the sequencer after sequence number ${state.entries.length}`),
            ...sequencer.step(promoted, { ...input, timer: 'heartbeat' }).effects,
          ],
        };
      }
      if (input.kind !== 'message') return { state, effects: [] };
      const { from, message } = input;
      if (message.kind === 'heartbeat') {
        const { receiver } = onHeartbeat(state.receiver, message.last);
        // Each heartbeat also triggers another request for missing entries.
        const missing = onTimer(receiver).effects.filter((effect) => effect.kind === 'resend');
        return { state: { ...state, receiver }, effects: missing.map((range) => send(from, range)) };
      }
      if (message.kind !== 'copy') return { state, effects: [] };
      const { receiver, effects } = onMessage(state.receiver, message.entry);
      // The cast is safe: the receiver delivers only the messages that it was given, which are entries.
      const delivered = effects.flatMap((effect) =>
        effect.kind === 'deliver' ? [effect.message as Entry] : [],
      );
      return {
        state: { receiver, entries: [...state.entries, ...delivered] },
        effects: [
          ...delivered.map((entry) => append('journal', entry)),
          send(from, { kind: 'copy-ack', last: receiver.next - 1 }),
          ...effects.filter((effect) => effect.kind === 'resend').map((range) => send(from, range)),
        ],
      };
    },
  };
}
