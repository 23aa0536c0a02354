import {
  restartFromMatchIndex,
  appendSuccess,
} from '../../../../src/systems/raft/hunts/replication-helpers.ts';
import { crane } from '../../../../src/systems/raft/hunts/crane.ts';
import { harbourMaster } from '../../../../src/systems/raft/hunts/harbour-master.ts';
import { warehouse } from '../../../../src/systems/raft/hunts/warehouse.ts';
import { lastIndex, replaceEntriesAfter, termAt } from '../../../../src/systems/raft/log.ts';
import { majorityOf } from '../../../../src/systems/ordering/quorum/majority.ts';
import { standardRules } from '../../../../src/systems/raft/rules.ts';
import type { AppendEntries, Log } from '../../../../src/systems/raft/types.ts';
import type { PlantedBug } from './types.ts';

/** Whether `prevLogIndex` lies between the snapshot and the end of the log. */
const hasPreviousIndex = <Command>(log: Log<Command>, { prevLogIndex }: AppendEntries<Command>): boolean =>
  prevLogIndex >= log.base.index && prevLogIndex <= lastIndex(log);

export const followerBugs: readonly PlantedBug[] = [
  {
    name: 'checks that there is an entry before the new ones, but not its term',
    seed: 4,
    rules: {
      appendEntries: (log, request) => {
        const prevLogTerm = termAt(log, request.prevLogIndex) ?? request.prevLogTerm;
        return standardRules.appendEntries(log, { ...request, prevLogTerm });
      },
    },
  },
  {
    name: 'checks one entry too early',
    seed: 4,
    rules: {
      appendEntries: (log, request) =>
        hasPreviousIndex(log, request) &&
        request.prevLogIndex > log.base.index + 1 &&
        termAt(log, request.prevLogIndex - 1)! <= request.prevLogTerm
          ? standardRules.appendEntries(log, { ...request, prevLogTerm: termAt(log, request.prevLogIndex)! })
          : standardRules.appendEntries(log, request),
    },
  },
  {
    name: 'cuts its log at the end of every message',
    seed: 20,
    rules: {
      appendEntries: (log, request) => {
        const appended = standardRules.appendEntries(log, request);
        if (!appended.success || !hasPreviousIndex(log, request)) return appended;
        return appendSuccess(replaceEntriesAfter(log, request.prevLogIndex, request.entries), request);
      },
    },
  },
  { ...warehouse.bug, seed: 2 },
  {
    name: 'keeps a conflicting entry, and appends only what comes after the end of its log',
    seed: 2,
    rules: {
      appendEntries: (log, request) => {
        const appended = standardRules.appendEntries(log, request);
        if (!appended.success || !hasPreviousIndex(log, request)) return appended;
        const known = lastIndex(log) - request.prevLogIndex;
        return appendSuccess(replaceEntriesAfter(log, lastIndex(log), request.entries.slice(known)), request);
      },
    },
  },
  {
    name: 'says that its whole log matches, not only the entries of the message',
    seed: 6,
    rules: {
      progressAfter: restartFromMatchIndex,
      appendEntries: (log, request) => {
        const appended = standardRules.appendEntries(log, request);
        return appended.success ? { ...appended, matchIndex: lastIndex(appended.log) } : appended;
      },
    },
  },
  {
    name: 'commits what the leader has committed, whether or not it has the entries',
    seed: 2,
    rules: { followerCommit: (commitIndex, leaderCommit) => Math.max(commitIndex, leaderCommit) },
  },
  { ...crane.bug, seed: 6 },
];

export const leaderBugs: readonly PlantedBug[] = [
  { ...harbourMaster.bug, seed: 752 },
  {
    // Found in a public library: it sorts 100, 10 and 9 as strings.
    name: 'sorts the match indexes as strings',
    seed: 2,
    rules: {
      advanceCommit: (log, commitIndex, currentTerm, matchIndexes) => {
        const sorted = matchIndexes.map(String).toSorted().toReversed().map(Number);
        const reached = sorted[majorityOf(sorted.length) - 1]!;
        return reached > commitIndex && termAt(log, reached) === currentTerm ? reached : commitIndex;
      },
    },
  },
  {
    name: 'commits what half of the members have',
    seed: 142,
    rules: {
      advanceCommit: (log, commitIndex, currentTerm, matchIndexes) => {
        const reached = matchIndexes.toSorted((a, b) => b - a)[Math.ceil(matchIndexes.length / 2) - 1]!;
        return reached > commitIndex && termAt(log, reached) === currentTerm ? reached : commitIndex;
      },
    },
  },
  {
    name: 'commits what any other member has',
    seed: 25,
    rules: {
      advanceCommit: (log, commitIndex, currentTerm, matchIndexes) => {
        const reached = matchIndexes.toSorted((a, b) => b - a)[Math.min(1, matchIndexes.length - 1)]!;
        return reached > commitIndex && termAt(log, reached) === currentTerm ? reached : commitIndex;
      },
    },
  },
  {
    name: 'commits one entry more than a majority has',
    seed: 100,
    rules: {
      advanceCommit: (log, commitIndex, currentTerm, matchIndexes) => {
        const reached = standardRules.advanceCommit(log, commitIndex, currentTerm, matchIndexes);
        return reached > commitIndex && reached < lastIndex(log) ? reached + 1 : reached;
      },
    },
  },
  {
    name: 'lets the match index decrease when an answer comes late',
    seed: 62,
    rules: {
      progressAfter: (log, progress, outcome) => {
        const after = standardRules.progressAfter(log, progress, outcome);
        return outcome.success
          ? { nextIndex: outcome.matchIndex + 1, matchIndex: outcome.matchIndex }
          : after;
      },
    },
  },
  {
    name: 'assumes that everything it has sent is stored when an answer arrives',
    seed: 26,
    rules: {
      progressAfter: (log, progress, outcome) => {
        const after = standardRules.progressAfter(log, progress, outcome);
        return outcome.success
          ? { ...after, matchIndex: Math.max(after.matchIndex, after.nextIndex - 1) }
          : after;
      },
    },
  },
  {
    name: 'treats a refusal as an acceptance',
    seed: 1,
    rules: {
      progressAfter: (log, progress, outcome) =>
        outcome.success
          ? standardRules.progressAfter(log, progress, outcome)
          : {
              ...progress,
              matchIndex: Math.max(progress.matchIndex, Math.min(outcome.conflict.index, lastIndex(log))),
            },
    },
  },
  {
    name: 'does not go back after a refusal',
    seed: 1,
    rules: {
      progressAfter: (log, progress, outcome) => {
        const after = standardRules.progressAfter(log, progress, outcome);
        return outcome.success ? after : progress;
      },
    },
  },
];
