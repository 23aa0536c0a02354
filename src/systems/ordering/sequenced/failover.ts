import { note, persist, send, setTimer, type NodeId, type Program, type System } from '../../../sim/index.ts';
import { redirectTarget } from '../request.ts';
import type { StateMachine } from '../../voting/index.ts';
import type { SequencerMessage } from './messages.ts';
import { sequencedReplica } from './replica.ts';
import { sequencer, type SequencerState } from './sequencer.ts';
import { standby, type StandbyState } from './standby.ts';

export type FailoverMessage = SequencerMessage | { readonly kind: 'replaced' };
export type PrimaryState = SequencerState & { readonly isReplaced?: true };

/** After this many milliseconds without a message from the sequencer, the standby is promoted. */
const promoteAfterMs = 120;

/**
 * A `sequencer`, a `standby` that is promoted automatically, and replicas of a machine. An old sequencer stops once its
 * heartbeat reaches the promoted standby. Until then both are active, so this doesn't rule out split brain.
 */
export function failoverSystem<State, Output>(
  machine: StateMachine<State, string, Output>,
  replicas: readonly NodeId[],
  gating: boolean,
): System {
  const active = sequencer({ receivers: replicas, standby: 'standby', gating });
  const passive = standby(sequencer({ receivers: replicas }));

  const primary: Program<PrimaryState, FailoverMessage, string, never> = {
    init: active.init,
    step(state, input) {
      if (state.isReplaced) return { state, effects: [] };
      if (input.kind === 'start' && input.disk['replaced'])
        return { state: { ...state, isReplaced: true }, effects: [] };
      if (input.kind !== 'message') return active.step(state, input);
      const { message } = input;
      if (message.kind !== 'replaced') return active.step(state, { ...input, message });
      return {
        state: { ...state, isReplaced: true },
        effects: [persist('replaced', true), note('has been replaced by the standby')],
      };
    },
  };

  const monitoringStandby: Program<StandbyState | SequencerState, FailoverMessage, string, never> = {
    init: passive.init,
    step(before, input) {
      const isFromSequencer = input.kind === 'message' && input.from === 'sequencer';
      if (isFromSequencer && 'sequencer' in before)
        return { state: before, effects: [send('sequencer', { kind: 'replaced' })] };
      // Only the standby sends `replaced`.
      const { state, effects } = passive.step(before, input as Parameters<typeof passive.step>[1]);
      const resetsTimer = !('sequencer' in state) && (isFromSequencer || input.kind === 'start');
      return { state, effects: resetsTimer ? [...effects, setTimer('promote', promoteAfterMs)] : effects };
    },
  };

  return {
    nodes: ['sequencer', 'standby', ...replicas],
    program: (node) =>
      node === 'sequencer' ? primary : node === 'standby' ? monitoringStandby : sequencedReplica(machine),
    clients: { retryAfter: 150, maxAttempts: 100, redirect: redirectTarget },
    readCommand: (text) => text,
  };
}
