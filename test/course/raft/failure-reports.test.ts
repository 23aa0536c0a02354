import { describe, expect, it } from 'vitest';
import { repoRoot } from '../../../src/lib/node/repo-root.ts';
import {
  checkClusterInSteps,
  clusterTestRandom,
  clusterTestCases,
  type AnyServer,
  type ClusterTestCase,
} from '../../../src/systems/raft/index.ts';
import { readBuggySolutions } from '../../../src/catalogue/solution-patches.ts';
import { maxClusterTestEvents } from '../../../src/systems/raft/cluster-tests/failure-message.ts';
import { withLaterStages } from '../../../src/systems/harness/raft/staged-server.ts';
import type { Handlers } from '../../../src/systems/raft/staged-server/index.ts';
import { evaluateSolution } from '../simulate-solution.ts';

/** These bugs violate no invariant under the tested seeds. Other tests of their exercises catch them. */
const harmless = [
  'announces-a-commit-as-a-follower',
  'counts-what-was-sent',
  'drops-a-retry-of-its-own-last-entry',
  'follows-a-deposed-leader',
  'follows-a-deposed-leader-as-a-candidate',
  'gives-its-candidate-no-time',
  'keeps-a-vote-from-an-earlier-term',
  'keeps-the-last-1000-entries',
  'keeps-the-progress-of-an-earlier-term',
  'lets-late-replies-count',
  'looks-at-the-term-of-its-last-entry-only',
  'lowers-the-commit-index',
  'postpones-its-heartbeat-after-a-rejection',
  'reads-the-last-1000-records',
  'records-a-vote-that-it-refused',
  'replicates-before-it-appends',
  'resets-the-timer-for-an-old-heartbeat-of-its-leader',
  'resets-the-timer-for-an-old-request-of-its-candidate',
  'responds-as-a-follower',
  'resumes-at-the-next-index-of-an-earlier-term',
  'retries-as-a-candidate',
  'retries-at-the-next-heartbeat',
  'runs-the-machine-that-it-knows',
  'shares-one-progress',
  'starts-over-at-every-heartbeat',
  'stays-a-candidate-on-its-own',
  'steps-down-for-every-candidate',
  'stops-its-timer-when-it-leads',
  'voter-follows-candidate',
  'waits-for-its-own-election',
  'waits-for-the-first-heartbeat',
];
const stages = ['server-elections', 'server-replication', 'server-commit', 'server-restart', 'raft-node'];
const bugs = stages
  .flatMap((stage, at) =>
    readBuggySolutions(`raft/${stage}`, repoRoot).map((bug) => ({ ...bug, handlers: `stage${at + 1}` })),
  )
  .filter(({ name }) => !harmless.includes(name));

interface FailureReport {
  readonly story: string;
  /** The number of steps between consecutive yields of the suite. */
  readonly pieces: readonly number[];
}

function runCase(
  server: AnyServer,
  { drive, ...testCase }: ClusterTestCase,
  seed: number,
): FailureReport | null {
  const pieces: number[] = [];
  const counted: AnyServer = {
    ...server,
    step(state, input) {
      pieces[pieces.length - 1]! += 1;
      return server.step(state, input);
    },
  };
  const run = checkClusterInSteps(counted, { ...testCase, seed, rerunHint: 'Again.' }, (it) =>
    drive(it, clusterTestRandom(seed)),
  );
  try {
    do pieces.push(0);
    while (!run.next().done);
    return null;
  } catch (error) {
    return { story: (error as Error).message, pieces };
  }
}

function firstFailure(server: AnyServer): { report: FailureReport; again: () => FailureReport | null } {
  for (let seed = 1; seed <= 20; seed++)
    for (const testCase of clusterTestCases) {
      const report = runCase(server, testCase, seed);
      if (report) return { report, again: () => runCase(server, testCase, seed) };
    }
  throw new Error('No test case failed with seeds 1 to 20.');
}

/**
 * The grader stops a worker that makes no progress for 3 seconds, and the machine may be slow. So the suite
 * yields after each run, and no run has more events than this.
 */
const maxStepsWithoutYield = maxClusterTestEvents;
/** A correct solution takes more steps than this. */
const maxTotalSteps = 100_000;

/** A complete server with this bug in one of its stages. */
const load = async ({ text, handlers }: (typeof bugs)[number]): Promise<AnyServer> =>
  withLaterStages((await evaluateSolution(text))[handlers] as Handlers);

describe('the failure report for the bug', { tags: 'sampled' }, () => {
  it.each(bugs)('$name is produced within the step limits', async (bug) => {
    const { report } = firstFailure(await load(bug));
    expect(report.story).toMatch(
      /^With seed \d+: .+\n((Minimal reproduction|Steps|It fails even)[\s\S]+\n)?(At the end, n\d .+\n)+Again\.\nOpen in the cluster lab: \/lab\/#lab=0\.\S+$/,
    );
    expect(Math.max(...report.pieces)).toBeLessThan(maxStepsWithoutYield);
    expect(report.pieces.reduce((sum, steps) => sum + steps)).toBeLessThan(maxTotalSteps);
  });

  it.each(bugs.slice(0, 3))('$name is deterministic', async (bug) => {
    const { report, again } = firstFailure(await load(bug));
    expect(again()).toEqual(report);
  });
});
