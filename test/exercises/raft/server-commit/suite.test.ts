import { createStageServer, logWithTerms, runClusterCase, withLaterStages } from '#course/harness';
import {
  assertRequirement,
  dependentTest,
  failRequirement,
  failRun,
  recordStep,
  rerunSeedHint,
  seeds,
} from '#suite';
import { assert, describe, it, type TestContext } from 'vitest';
import { advanceCommitIndex, stage3 } from '#exercise/raft/server-commit';

/** Runs the rule on n1, which leads term 3, and checks the result by counting each entry's replicas. */
function check(terms: number[], matchIndexes: number[], commitIndex = 0): void {
  const size = matchIndexes.length + 1;
  const server = createStageServer({ role: 'leader', log: logWithTerms(...terms), commitIndex }, size);
  matchIndexes.forEach((matchIndex, at) =>
    server.progress.set(`n${at + 2}`, { nextIndex: terms.length + 1, matchIndex }),
  );
  advanceCommitIndex(server);

  const replicas = (index: number) => 1 + matchIndexes.filter((match) => match >= index).length;
  const safe = terms.findLastIndex((term, at) => term === 3 && replicas(at + 1) > size / 2) + 1;
  const expected = Math.max(commitIndex, safe);
  const actual = server.commitIndex;
  if (actual === expected) return;

  recordStep(
    `n1 leads ${size === 1 ? 'only itself' : `${size} servers`} in term 3, and its entries have the terms [${terms.join(', ')}]`,
  );
  recordStep(`The followers’ matchIndex values are [${matchIndexes.join(', ')}]`);
  recordStep(`commitIndex was ${commitIndex}, and is now ${actual}`);
  assert(
    Number.isInteger(actual) && actual <= terms.length,
    `commitIndex is ${actual}, which isn’t an index in a log of ${terms.length} entries.`,
  );
  assertRequirement(
    3,
    actual >= commitIndex,
    `Entry ${commitIndex} was committed, but commitIndex went back to ${actual}.`,
  );
  assertRequirement(
    1,
    actual > expected,
    `Ana is still waiting for entry ${expected}, although it’s from the current term and on ${replicas(expected)} of ${size} servers.`,
  );
  assertRequirement(
    1,
    replicas(actual) > size / 2,
    `Entry ${actual} was confirmed while it’s on only ${replicas(actual)} of ${size} servers. That isn’t a majority, so a leader without it can be elected.`,
  );
  failRequirement(
    2,
    `Entry ${actual}, from term ${terms[actual - 1]}, was confirmed by counting replicas. A server with a later entry at that index can still win an election, and overwrite Ana’s payment.`,
  );
}

const current = (length: number) => Array.from({ length }, () => 3);

it(
  'commits what a majority of three or five has stored',
  {
    meta: {
      requirement: 1,
      hint: [
        'For a given index, how many servers have that entry? Remember the leader, which isn’t in `progress`.',
        'Try each index from the end of the log down to `commitIndex + 1`, and count the servers whose `matchIndex` is at least that.',
      ],
    },
  },
  () => {
    check(current(9), [9, 7, 4, 0]);
    check(current(2), [0, 1]);
    check(current(2), [0, 0]);
    check(current(2), [0, 2, 0, 0]);
    check([], [0, 0]);
  },
);

it(
  'commits with two-digit indexes',
  {
    meta: {
      requirement: 1,
      hint: 'Do you sort? JavaScript’s `sort()` compares numbers as text, so 10 comes before 9. Pass it `(a, b) => a - b`.',
    },
  },
  () => {
    check(current(12), [9, 10, 2, 11]);
    check(current(10), [9, 8]);
  },
);

it(
  'needs more than half of an even number of servers',
  {
    meta: {
      requirement: 1,
      hint: 'Two of four servers can be cut off from the other two. How many make a majority of four, of two, and of one?',
    },
  },
  () => {
    check(current(2), [2, 0, 0]);
    check(current(2), [2, 0, 1]);
    check(current(2), [2, 2, 1, 0, 0]);
    check(current(2), [1]);
    check(current(2), []);
  },
);

it(
  'commits an older entry only together with one from its own term',
  {
    meta: {
      requirement: 2,
      hint: 'Which entry’s term matters? Check the one that you’re about to commit, `log[index - 1]`. An older one mustn’t stop you from committing a later one.',
    },
  },
  () => {
    check([1, 2], [2, 2]);
    check([1, 2, 3], [2, 0]);
    check([1, 2, 3], [3, 0]);
  },
);

it(
  'never lowers the commit index',
  {
    meta: {
      requirement: 3,
      hint: 'What does `commitIndex` become if you find nothing to commit? Only ever raise it.',
    },
  },
  () => {
    check([1, 2, 3], [0, 0], 2);
    check([3, 3, 3], [1, 0], 2);
  },
);

it(
  'is right for every small cluster',
  {
    meta: { hint: 'Count the replicas in the listed case by hand. Which entry is the highest that is safe?' },
  },
  () => {
    const visit = (matchIndexes: number[]): void => {
      for (const terms of [
        [1, 2, 3],
        [2, 3, 3],
      ])
        check(terms, matchIndexes, matchIndexes.length % 2);
      if (matchIndexes.length < 4) for (const next of [0, 1, 2, 3]) visit([...matchIndexes, next]);
    };
    visit([]);
    check(current(300), [300, 0, 299, 250, 1, 7]);
  },
);

/** Runs the cluster test case whose title is the test's name. */
async function checkCluster(context: TestContext): Promise<void> {
  const { failure, inconclusive } = await runClusterCase(withLaterStages(stage3), context.task.name, {
    seeds: seeds(5),
    rerunHint: (seed) => rerunSeedHint('raft/server-commit', seed),
    nextTurn: () => new Promise((resolve) => setTimeout(resolve)),
  });
  if (failure) failRun(failure);
  context.skip(inconclusive !== undefined, inconclusive);
}

describe('a cluster', () => {
  dependentTest(
    'of four elects no leader and commits nothing while it is partitioned in half',
    { meta: { hint: 'Which servers have the entry in the listed run, and which term is it from?' } },
    checkCluster,
  );

  dependentTest(
    'of six elects no leader and commits nothing while it is partitioned in half',
    { meta: { hint: 'Which servers have the entry in the listed run, and which term is it from?' } },
    checkCluster,
  );

  dependentTest(
    'does not commit an entry from an older term by counting replicas',
    { meta: { hint: 'Which servers have the entry in the listed run, and which term is it from?' } },
    checkCluster,
  );
});
