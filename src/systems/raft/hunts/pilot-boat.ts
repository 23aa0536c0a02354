import type { KeyValues, RaftSnapshot } from '../index.ts';
import type { Hunt } from './hunt.ts';
import { mapServerInputs, type KeyValueInput } from './inject-bug.ts';

/** Changes a snapshot that arrives from another server. */
export const mapSnapshot = (change: (snapshot: RaftSnapshot<KeyValues>) => RaftSnapshot<KeyValues>) =>
  mapServerInputs((input): KeyValueInput => {
    if (input.kind !== 'message' || input.message.kind !== 'InstallSnapshot') return input;
    return { ...input, message: { ...input.message, snapshot: change(input.message.snapshot) } };
  });

export const pilotBoat: Hunt = {
  name: 'pilot-boat',
  cluster: {},
  guarantee: 'A request takes effect only once, however often the client retries it.',
  bug: {
    name: 'leaves the client sessions out of a snapshot',
    wrap: mapSnapshot((snapshot) => ({ ...snapshot, sessions: [] })),
  },
};
