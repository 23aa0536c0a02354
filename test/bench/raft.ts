/**
 * How many entries per second three servers commit in one process, compared with the engine's maximum and with
 * another Raft in JavaScript: `npm run maintain -- bench raft`. Each message has one entry, and 64 are uncommitted at a time.
 *
 * The loops take turns, in short rounds of about the same length, so that a busy machine slows them all down; the
 * best round of each counts.
 */
import { cpuMs } from './measure.ts';
import { checkRatio } from './targets.ts';
import { watchInvariants } from '../../src/systems/raft/invariants/checker.ts';
import type { World } from '../../src/sim/index.ts';
import { allCases, checkWithAllSeeds, seedsPerCase } from '../course/raft/mit.ts';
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
  return () => look()?.message;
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
      let delivered = 0;
      const seconds = cpuMs(() => (delivered = run())) / 1_000;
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

console.log();
for (const [name, atLeast] of Object.entries({
  'bare core': 0.21,
  'in a world with trace and invariants': 0.017,
}))
  checkRatio(name, { ours: best.get(name)!.perSecond, baseline: highest }, { atLeast }, 'commits/s');

const mit = { ours: 0, baseline: 0 };
for (const trial of allCases) {
  mit.ours += cpuMs(() => checkWithAllSeeds(trial));
  mit.baseline += cpuMs(() => ceiling(4 * commits, outstanding));
}
checkRatio(`${allCases.length} MIT cases, ${seedsPerCase} seeds each`, mit, { atMost: 4.5 });
// The nodes of liferaft would keep the process alive.
process.exit();
