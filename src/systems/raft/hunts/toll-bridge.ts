import { standardRules } from '../index.ts';
import type { Hunt } from './hunt.ts';

export const tollBridge: Hunt = {
  name: 'toll-bridge',
  cluster: {},
  guarantee: 'A request takes effect only once, however often the client retries it.',
  bug: {
    name: 'applies a request every time it appears in the log',
    rules: {
      applyOnce: (machine, before, entry, maxSessions) => ({
        ...standardRules.applyOnce(machine, { ...before, sessions: [] }, entry, maxSessions),
        sessions: before.sessions,
      }),
    },
  },
};
