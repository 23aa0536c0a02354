import { reply } from '../../../sim/index.ts';
import { keyValueStore } from '../index.ts';
import type { Hunt } from './hunt.ts';
import type { KeyValueServer } from './inject-bug.ts';

/** A wrapper that responds to some requests immediately, from the server's own state machine. */
export const respondsImmediately =
  (applies: (command: string, role: string) => boolean) =>
  (server: KeyValueServer): KeyValueServer => ({
    ...server,
    step(state, input) {
      const step = server.step(state, input);
      if (input.kind !== 'request' || typeof input.command !== 'string') return step;
      if (!applies(input.command, state.role.kind)) return step;
      const { output } = keyValueStore.apply(state.machine, input.command);
      return {
        state: step.state,
        effects: [
          ...step.effects.filter(({ kind }) => kind !== 'reply'),
          reply(input, { kind: 'done', output }),
        ],
      };
    },
  });

export const ticketOffice: Hunt = {
  name: 'ticket-office',
  cluster: {},
  guarantee: 'An acknowledged write is never lost.',
  bug: {
    name: 'acknowledges a write before it’s committed',
    wrap: respondsImmediately((command, role) => !command.startsWith('get') && role === 'leader'),
  },
};
