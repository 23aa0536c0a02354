import { standardRules, lastIndex, type LogIndex } from '../index.ts';
import { restartFromMatchIndex } from './replication-helpers.ts';
import type { Hunt } from './hunt.ts';

export const crane: Hunt = {
  name: 'crane',
  cluster: { entriesPerMessage: 1 },
  guarantee: 'All servers apply the same commands in the same order.',
  bug: {
    name: 'commits up to the end of its log, past the last entry that’s known to match the leader’s',
    rules: () => {
      let end: LogIndex = 0;
      return {
        progressAfter: restartFromMatchIndex,
        appendEntries: (log, request) => {
          const appended = standardRules.appendEntries(log, request);
          end = lastIndex(appended.success ? appended.log : log);
          return appended;
        },
        followerCommit: (commitIndex, leaderCommit) => Math.max(commitIndex, Math.min(leaderCommit, end)),
      };
    },
  },
};
