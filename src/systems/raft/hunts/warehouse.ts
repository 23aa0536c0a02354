import { standardRules } from '../index.ts';
import { appendSuccess } from './replication-helpers.ts';
import type { Hunt } from './hunt.ts';

export const warehouse: Hunt = {
  name: 'warehouse',
  cluster: {},
  guarantee: 'If two logs have the same last entry, all earlier entries match too.',
  bug: {
    name: 'replaces a conflicting entry but keeps the entries after it',
    rules: {
      appendEntries: (log, request) => {
        const appended = standardRules.appendEntries(log, request);
        if (!appended.success || appended.log === log) return appended;
        const tail = log.entries.slice(appended.log.entries.length);
        return appendSuccess({ ...appended.log, entries: [...appended.log.entries, ...tail] }, request);
      },
    },
  },
};
