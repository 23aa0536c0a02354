import {
  createFakeIo,
  createStageServer,
  logWithTerms,
  runClusterCase,
  withLaterStages,
} from '#course/harness';
import type { WalRecord } from '#course/raft-server';
import {
  assertRequirement,
  clearHistory,
  dependentTest,
  failRun,
  longHistory,
  recordStep,
  rerunSeedHint,
  seeds,
  shortSequences,
} from '#suite';
import { assert, describe, it, type TestContext } from 'vitest';
import { recover, stage4 } from '#exercise/raft/server-restart';

const vote = (currentTerm: number, votedFor: string | null): WalRecord => ({
  kind: 'termAndVote',
  currentTerm,
  votedFor,
});
const append = (...terms: number[]): WalRecord => ({ kind: 'append', entries: logWithTerms(...terms) });
const truncateFrom = (index: number): WalRecord => ({ kind: 'truncateFrom', index });

function describeRecord(record: WalRecord): string {
  if (record.kind === 'termAndVote')
    return `term ${record.currentTerm}, voted for ${record.votedFor ?? 'nobody'}`;
  if (record.kind === 'truncateFrom') return `truncate from index ${record.index}`;
  return `append entries with the terms [${record.entries.map(({ term }) => term).join(', ')}]`;
}

function restart(records: WalRecord[]) {
  clearHistory();
  for (const record of records.slice(0, 10)) recordStep(`On disk: ${describeRecord(record)}`);
  recordStep('n1 starts');
  const server = createStageServer({ currentTerm: 0 });
  const { io, calls } = createFakeIo(recordStep);
  recover(server, io, records);
  return { server, calls };
}

function checkVote(records: WalRecord[], term: number, votedFor: string | null): void {
  const { server } = restart(records);
  assertRequirement(
    1,
    server.currentTerm === term,
    `n1 was in term ${term}, but restarted in term ${server.currentTerm}, so it ${server.currentTerm < term ? 'can follow a deposed leader' : 'will depose a working leader'}.`,
  );
  assertRequirement(
    1,
    server.votedFor === votedFor,
    votedFor
      ? `n1 forgot its vote for ${votedFor}. It can now vote for another candidate in term ${term}, and both can lead.`
      : `n1 hasn’t voted in term ${term}, but believes that it voted for ${server.votedFor}, so it will reject other candidates.`,
  );
}

function checkLog(records: WalRecord[], terms: number[]): void {
  const actual = restart(records).server.log.map((entry) => entry?.term);
  recordStep(`Its entries have the terms [${actual.join(', ')}]`);
  const at = terms.findIndex((term, at) => actual[at] !== term);
  assertRequirement(
    1,
    at === -1,
    `Entry ${at + 1} was from term ${terms[at]}, but is now ${actual[at] === undefined ? 'missing' : `one from term ${actual[at]}`}. The leader might have confirmed that payment because n1 had it.`,
  );
  assertRequirement(
    1,
    actual.length === terms.length,
    `The log ended at entry ${terms.length}, but now has an entry ${terms.length + 1}. A payment that was deleted is back.`,
  );
}

it(
  'starts an election timer, even with an empty disk',
  {
    meta: {
      requirement: 3,
      hint: 'No timer survives a crash. What starts the first election? Call `io.resetElectionTimer()`.',
    },
  },
  () => {
    for (const records of [[], [vote(2, 'n3')]])
      assert(
        restart(records).calls.timers.has('election'),
        'n1’s election timer isn’t running. If all servers start like this, there will never be a leader.',
      );
  },
);

it(
  'restores its term and its vote',
  {
    meta: {
      requirement: 1,
      hint: 'What else does a `termAndVote` record hold? Each one replaces both fields, even if its vote is null.',
    },
  },
  () => {
    checkVote([vote(2, 'n3')], 2, 'n3');
    checkVote([vote(2, 'n3'), append(2), vote(5, null)], 5, null);
    checkVote([vote(2, null), vote(2, 'n2'), append(2)], 2, 'n2');
    checkVote([], 0, null);
  },
);

it(
  'restores its log',
  {
    meta: {
      requirement: 1,
      hint: [
        '`truncateFrom` deletes the entry at its index too. How many entries remain?',
        'Indexes start at 1, so keep the first `index - 1` entries.',
      ],
    },
  },
  () => {
    checkLog([vote(1, null), append(1, 1), append(1)], [1, 1, 1]);
    checkLog([vote(2, null), append(1, 1), truncateFrom(2), append(2)], [1, 2]);
    checkLog([vote(3, null), append(1, 1), truncateFrom(3), append(2), truncateFrom(1), append(3)], [3]);
    checkLog([vote(2, null), append(1, 1), truncateFrom(2)], [1]);
  },
);

it(
  'restarts as a follower that knows of nothing committed',
  {
    meta: {
      requirement: 2,
      hint: [
        'n1 has stored these entries. Does it know that any other server has?',
        'Leave `role`, `leader`, `commitIndex` and `lastApplied` as they are. The next leader says what’s committed.',
      ],
    },
  },
  () => {
    for (const votedFor of ['n1', 'n2']) {
      const { server, calls } = restart([vote(1, 'n3'), append(1), vote(2, votedFor), append(2)]);
      assert(
        server.commitIndex === 0,
        `n1 treats entry ${server.commitIndex} as committed, but might be the only server that has it. It will charge Ana for a payment that the next leader overwrites.`,
      );
      assert(
        server.lastApplied === 0,
        `lastApplied is ${server.lastApplied}, but the state machine is empty, so it will never contain those payments.`,
      );
      assert(
        calls.executed.length === 0,
        'n1 executed a payment from its disk without knowing that it’s committed.',
      );
      assert(
        server.role === 'follower',
        `n1 restarted as a ${server.role}, but its disk doesn’t say how that election ended.`,
      );
      assert(
        server.leader === null,
        `n1 would send Ana to ${server.leader}, but its disk doesn’t say who won term 2.`,
      );
    }
  },
);

it(
  'restores a long log',
  {
    meta: {
      requirement: 1,
      hint: 'Does your code skip records or entries? This server has no snapshots, so it needs all of them.',
    },
  },
  () => {
    const { server } = restart([vote(1, 'n2'), ...Array.from({ length: longHistory }, () => append(1))]);
    assert(
      server.log.length === longHistory,
      `n1 had stored ${longHistory} payments, but restarted with ${server.log.length}.`,
    );
  },
);

it(
  'recovers from short sequences of votes, appends and truncations',
  {
    meta: {
      hint: 'Follow the records with your code. Each one changes either the term and the vote, or the log, whatever came before it. Then start the election timer, and change nothing else.',
    },
  },
  () => {
    const writes = ['new term', 'own vote', 'vote', 'append', 'delete one', 'delete all'] as const;
    for (const steps of shortSequences(writes, { maxLength: 4, maxPerLength: 100 })) {
      let term = 9;
      let votedFor: string | null = null;
      const log = logWithTerms(8, 9);
      const records = [vote(term, null), append(8, 9)];
      for (const step of steps) {
        if (step === 'append') {
          records.push(append(term, term));
          log.push(...logWithTerms(term, term));
          continue;
        }
        // Only a new term allows a second vote, or has a leader that deletes entries.
        if (step !== 'vote' || votedFor !== null) term++;
        votedFor = step === 'own vote' ? 'n1' : step === 'vote' ? 'n2' : null;
        records.push(vote(term, votedFor));
        if (step.startsWith('delete')) {
          log.splice(step === 'delete one' ? -1 : 0);
          records.push(truncateFrom(log.length + 1));
        }
      }
      // A solution can change the records that it's given.
      checkVote(structuredClone(records), term, votedFor);
      checkLog(
        structuredClone(records),
        log.map(({ term }) => term),
      );
      const { server, calls } = restart(records);
      const at = log.findIndex(({ command }, at) => server.log[at]?.command !== command);
      assertRequirement(1, at === -1, `Entry ${at + 1} no longer has the payment that n1 had stored there.`);
      assertRequirement(
        2,
        server.role === 'follower' && server.leader === null,
        `n1 restarted as a ${server.role} that follows ${server.leader ?? 'nobody'}, but its disk doesn’t say how the last election ended.`,
      );
      assertRequirement(
        2,
        server.commitIndex === 0 && server.lastApplied === 0,
        `commitIndex is ${server.commitIndex} and lastApplied is ${server.lastApplied}, but n1’s disk doesn’t say that any payment is committed.`,
      );
      assertRequirement(
        3,
        calls.timers.has('election'),
        'n1’s election timer isn’t running. If all servers start like this, there will never be a leader.',
      );
    }
  },
);

/** Runs the cluster test case whose title is the test's name. */
async function checkCluster(context: TestContext): Promise<void> {
  const { failure, inconclusive } = await runClusterCase(withLaterStages(stage4), context.task.name, {
    seeds: seeds(5),
    rerunHint: (seed) => rerunSeedHint('raft/server-restart', seed),
    nextTurn: () => new Promise((resolve) => setTimeout(resolve)),
  });
  if (failure) failRun(failure);
  context.skip(inconclusive !== undefined, inconclusive);
}

describe('a cluster', () => {
  dependentTest(
    'recovers after any one server crashes, and after all of them crash',
    {
      meta: { hint: 'Compare what the restarted server had before its crash with what `recover` gives it.' },
    },
    checkCluster,
  );

  dependentTest(
    'keeps committed entries while the majority changes',
    {
      meta: { hint: 'Compare what the restarted server had before its crash with what `recover` gives it.' },
    },
    checkCluster,
  );

  dependentTest(
    'loses nothing if the power fails at any point of a step',
    {
      meta: { hint: 'Compare what the restarted server had before its crash with what `recover` gives it.' },
    },
    checkCluster,
  );

  dependentTest(
    'survives leaders that crash during replication',
    {
      meta: { hint: 'Compare what the restarted server had before its crash with what `recover` gives it.' },
    },
    checkCluster,
  );
});
