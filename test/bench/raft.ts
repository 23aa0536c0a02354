/**
 * How many entries per second three servers commit in one process, compared with the engine's maximum and with
 * another Raft in JavaScript: `npm run maintain -- bench raft`. Each message has one entry, and 64 are uncommitted at a time.
 *
 * The loops take turns, in short rounds of about the same length, so that a busy machine slows them all down; the
 * best round of each counts. The required values are for the reference machine when it is idle. As shares of the
 * maximum in the same run, they also apply to a busy one.
 */
import { missedTargetExitCode } from './exit-code.ts';
import { watchInvariants } from '../../src/systems/raft/invariants/checker.ts';
import type { World } from '../../src/sim/index.ts';
import { allCases, checkWithAllSeeds, mitTestCoverage, seedsPerCase } from '../course/raft/mit.ts';
import { bare } from './raft/bare.ts';
import { ceiling } from './raft/ceiling.ts';
import { inWorld } from './raft/world.ts';
import { liferaft } from './liferaft/run.ts';

const commits = 20_000;
/** Few enough for the default trace of a world, which keeps every state of every server. */
const traced = 5_000;
const rounds = 15;
const outstanding = 64;
/**
 * A log is copied with each entry, so short logs are fast. A real server also discards entries this often, a segment
 * at a time.
 */
const snapshotAfter = 64;

type Loops = Readonly<Record<string, readonly [commits: number, run: () => number]>>;

/** It is several times as fast as the others, so it gets more work: its rounds should be as long as theirs. */
const top: Loops = { ceiling: [4 * commits, () => ceiling(4 * commits, outstanding)] };
const watched = (world: World) => {
  const look = watchInvariants(world);
  return () => look()?.sentence;
};
/** V8 gives a frozen state another shape, and code that has seen both shapes remains slower. So checks come last. */
const phases: readonly Loops[] = [
  {
    ...top,
    'bare core': [commits, () => bare(commits, outstanding, snapshotAfter)],
    'bare core, 64 clients': [commits, () => bare(commits, outstanding, snapshotAfter, 64)],
    'bare core, a snapshot every 512 entries': [commits, () => bare(commits, outstanding, 512)],
  },
  {
    ...top,
    'in a world': [commits, () => inWorld(commits, snapshotAfter, { trace: false, checks: false })],
    'in a world with a trace': [traced, () => inWorld(traced, snapshotAfter, { trace: true, checks: false })],
    'in a world with trace and invariants': [
      traced,
      () => inWorld(traced, snapshotAfter, { trace: true, checks: false }, watched),
    ],
  },
  { 'in a world with trace and checks': [traced, () => inWorld(traced, snapshotAfter, {})] },
];

interface Best {
  readonly perSecond: number;
  readonly messages: number;
}

const best = new Map<string, Best>();
for (const loops of phases) {
  for (let round = 0; round < rounds; round++) {
    for (const [name, [count, run]] of Object.entries(loops)) {
      globalThis.gc?.();
      const begin = performance.now();
      const delivered = run();
      const seconds = (performance.now() - begin) / 1_000;
      if (count / seconds > (best.get(name)?.perSecond ?? 0))
        best.set(name, { perSecond: count / seconds, messages: delivered / seconds });
    }
  }
}
const other = Math.max(await liferaft(2_000, outstanding), await liferaft(2_000, outstanding));
best.set('@markwylde/liferaft 1.4.0', { perSecond: other, messages: NaN });

const highest = best.get('ceiling')!.perSecond;
console.log(`${commits} commits, best of ${rounds} rounds, node ${process.versions.node}\n`);
for (const [name, { perSecond, messages }] of best) {
  const sent = Number.isNaN(messages) ? '' : `${(messages / 1e6).toFixed(2)} M messages/s`;
  console.log(
    `${name.padEnd(40)}${`${(perSecond / 1_000).toFixed(0)} k commits/s`.padStart(18)}${sent.padStart(20)}${(perSecond / highest).toFixed(3).padStart(8)}`,
  );
}

/** The required commits per second, and their share of the maximum on the reference machine when it is idle. */
const bars = [
  { name: 'bare core', perSecond: 250_000, share: 0.24 },
  { name: 'in a world with trace and invariants', perSecond: 50_000, share: 0.05 },
];
for (const { name, perSecond, share } of bars) {
  const measured = best.get(name)!.perSecond;
  if (measured >= perSecond || measured >= highest * share) continue;
  console.log(`\n${name}: ${Math.round(measured)} commits a second, but ${perSecond} are required.`);
  process.exitCode = missedTargetExitCode;
}

/**
 * Ten seconds on the reference machine when it is idle, which commits this many entries with the maximum in that time.
 * The maximum runs after each trial, so that a busy machine slows both down.
 */
const mostSeconds = 10;
const mostCommits = 10_400_000;
const secondsOf = (work: () => void): number => {
  const began = process.cpuUsage();
  work();
  const { user, system } = process.cpuUsage(began);
  return (user + system) / 1e6;
};
let seconds = 0;
let atMaximum = 0;
for (const trial of allCases) {
  seconds += secondsOf(() => checkWithAllSeeds(trial));
  atMaximum += secondsOf(() => ceiling(4 * commits, outstanding));
}
const worth = (seconds / atMaximum) * allCases.length * 4 * commits;
console.log(
  `\nMIT’s list of ${Object.keys(mitTestCoverage).length} tests, ${allCases.length} trials, ${seedsPerCase} seeds of each: ${seconds.toFixed(1)} s of a processor, in which the maximum commits ${(worth / 1e6).toFixed(1)} M entries`,
);
if (seconds > mostSeconds && worth > mostCommits) {
  console.log(`The limit is ${mostSeconds} s, or ${mostCommits / 1e6} M entries on a slower machine.`);
  process.exitCode = missedTargetExitCode;
}
// The nodes of liferaft would keep the process alive.
process.exit();
