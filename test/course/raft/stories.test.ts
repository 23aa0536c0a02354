import { mkdirSync, writeFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { describe, expect, it } from 'vitest';
import { root } from '../../../src/lib/node/repo-root.ts';
import {
  checkClusterInSteps,
  clusterTestRandom,
  clusterTestCases,
  type AnyServer,
  type ClusterTestCase,
} from '../../../src/systems/raft/index.ts';
import { readBuggySolutions, type BuggySolution } from '../../../src/grading/cli/solution-patches.ts';
import { maxEvents } from '../../../src/systems/raft/cluster-tests/failure-message.ts';

/** Clusters with these mistakes keep all invariants under the tested seeds: another test catches each. */
const harmless = [
  'believes-a-heartbeat-beyond-what-it-shows',
  'believes-the-leader-beyond-the-message',
  'counts-acknowledgements-of-an-older-term',
  'counts-votes-of-an-old-term',
  'keeps-the-last-100-entries',
  'keeps-the-votes-of-its-last-election',
  'lets-late-answers-count',
  'looks-at-the-term-of-its-last-entry-only',
  'runs-the-machine-that-it-knows',
  'stops-its-timer-when-it-leads',
  'takes-an-answer-of-0-for-no-answer',
  'takes-every-refusal-for-a-deposition',
  'waits-for-its-own-election',
  'waits-only-for-a-leader-whose-log-fits',
  'writes-its-vote-before-its-term',
  'writes-only-when-it-says-something',
  'writes-the-last-100-entries',
];
const mistakes = readBuggySolutions('raft/raft-node', root).filter(({ name }) => !harmless.includes(name));

interface Told {
  readonly story: string;
  /** The number of steps between each two moments at which the suite yields. */
  readonly pieces: readonly number[];
}

function tell(server: AnyServer, { drive, ...trial }: ClusterTestCase, seed: number): Told | null {
  const pieces: number[] = [];
  const counted: AnyServer = {
    ...server,
    step(state, input) {
      pieces[pieces.length - 1]! += 1;
      return server.step(state, input);
    },
  };
  const run = checkClusterInSteps(counted, { ...trial, seed, again: 'Again.' }, (it) =>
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

function firstStory(server: AnyServer): { told: Told; again: () => Told | null } {
  for (let seed = 1; seed <= 20; seed++)
    for (const trial of clusterTestCases) {
      const told = tell(server, trial, seed);
      if (told) return { told, again: () => tell(server, trial, seed) };
    }
  throw new Error('Nothing went wrong.');
}

/**
 * The grader stops a thread that shows no sign of progress for 3 seconds, and the machine may be slow. So the suite
 * yields after each run, and no run has more events than this.
 */
const mostWithoutPause = maxEvents;
/** With a correct answer, the suite makes three times as many steps. */
const mostInAll = 40_000;

/** Inside the repository, so that its imports are found. */
async function load({ name, text }: BuggySolution) {
  const folder = `${root}/.lockstep/mistakes`;
  mkdirSync(folder, { recursive: true });
  writeFileSync(`${folder}/${name}.ts`, text);
  return (await import(/* @vite-ignore */ pathToFileURL(`${folder}/${name}.ts`).href)) as {
    raftNode: AnyServer;
  };
}

describe('the story of a node that', () => {
  it.each(mistakes)('$name is found in short pieces of work', async (mistake) => {
    const { raftNode } = await load(mistake);
    const { told } = firstStory(raftNode);
    expect(told.story).toMatch(
      /^With seed \d+: .+\n((Minimal reproduction|Steps|It fails even if)[\s\S]+\n)?Again\.\nOpen in the cluster lab: \/lab\/#lab=0\.\S+$/,
    );
    expect(Math.max(...told.pieces)).toBeLessThan(mostWithoutPause);
    expect(told.pieces.reduce((sum, steps) => sum + steps)).toBeLessThan(mostInAll);
  });

  it.each(mistakes.slice(0, 3))('$name is the same each time', async (mistake) => {
    const { raftNode } = await load(mistake);
    const { told, again } = firstStory(raftNode);
    expect(again()).toEqual(told);
  });
});
