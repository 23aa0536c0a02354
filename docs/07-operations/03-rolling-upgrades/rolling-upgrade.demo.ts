import { bandsFrom, stackRows } from '../../../src/figures/lanes/bands.ts';
import type { Lane, LaneStateBand } from '../../../src/figures/lanes/lanes.ts';
import { lanesFromTrace } from '../../../src/figures/lanes/from-trace.ts';
import type { NodeId, System } from '../../../src/sim/index.ts';
import { startRun } from '../../../src/figures/demos/start-run.ts';
import { retryingClients, raftServer, type Server } from '../../../src/systems/raft/index.ts';
import type { Demo } from '../../../src/figures/demos/demo.ts';
import precomputed from './rolling-upgrade.demo.json' with { type: 'json' };

type Release = 1 | 2;
interface Ledger {
  /** All fees, in cents. */
  readonly fees: number;
  /** The active version of the fee rule. */
  readonly version: Release;
}

const hour = 1_000;
/** Converts an hour of the day to simulated time. */
const clock = (hours: number) => Math.round((hours - 12) * hour);
const time = [clock(13.15), clock(17.5)] as const;
/** When each server gets release 2. */
const upgrades: readonly (readonly [NodeId, number])[] = [
  ['n3', clock(14)],
  ['n2', clock(15)],
  ['n1', clock(16)],
];

/** Release 2 no longer rounds down. */
const round = { 1: Math.floor, 2: Math.round };

/** Each upgraded replica replays its log under the new rule, which changes past fees. */
export default {
  title: 'A rolling upgrade that changes a rule',
  description:
    'Three replicas add up a fee of 1.95 cents per payment. Release 1 rounds it down to 1 cent, and release 2 rounds it to 2. They’re restarted with release 2 one at a time. The lanes show the total fees.',
  time,
  timeOf: (at) =>
    `${12 + Math.floor(at / hour)}:${String(Math.floor(((at % hour) * 60) / hour)).padStart(2, '0')}`,
  prediction: {
    id: 'first-upgraded',
    question:
      'After two payments, every replica has a total of 2 cents. n3 is restarted with release 2 at 14:00. What’s its total after the third payment?',
    at: clock(14.1),
    answers: [
      {
        id: '3-cents',
        answer: '3 cents',
        reason: 'That’s the total on n1 and n2, but n3 no longer rounds down.',
        on: 'n3',
      },
      {
        id: '4-cents-the-2-that-it-had-and',
        answer: '4 cents: the 2 that it had, plus 2 more',
        reason: 'Its total was in memory, so after the restart it has to rebuild it from the log.',
        on: 'n3',
      },
      {
        id: '6-cents-2-for-each-of-the-three',
        answer: '6 cents: 2 for each of the three payments',
        reason:
          'After the restart it replays its log, and recalculates the first two fees under the new rule.',
        isRight: true,
        on: 'n3',
      },
    ],
  },
  precomputed,
  play({ isFixed }) {
    const installed: Record<NodeId, Release> = { n1: 1, n2: 1, n3: 1 };
    const system = {
      nodes: Object.keys(installed),
      program: (node: NodeId) =>
        raftServer({
          initial: { fees: 0, version: 1 } as Ledger,
          apply(ledger: Ledger, command: string) {
            const release = installed[node]!;
            // Release 1 doesn’t recognize this command, and ignores it.
            if (command === 'use version 2') return { state: { ...ledger, version: release }, output: 0 };
            const output = feeOf(1.95, ledger);
            return { state: { ...ledger, fees: ledger.fees + output }, output };
            // BEGIN DISPLAYED CODE
            function feeOf(cents: number, ledger: Ledger) {
              let version = release;
              if (isFixed) version = ledger.version;
              return round[version](cents);
            }
            // END DISPLAYED CODE
          },
        }),
      clients: retryingClients,
      readCommand: (words: string) => words,
    } as unknown as System;
    const world = startRun(system, script);
    for (const [node, at] of upgrades) {
      world.run({ until: at });
      installed[node] = 2;
    }
    world.run({ until: time[1] });
    const trace = world.trace();
    let paid = 0;
    const receipts = trace.events.flatMap((event) => {
      if (event.kind !== 'return') return [];
      const { output } = event.reply as { readonly output: number };
      paid += output;
      return output === 0 ? [] : [{ at: event.at, paid }];
    });
    const { fees } = (world.state('n1') as Server<Ledger, string>).machine;
    const isBroken = fees !== paid;
    return {
      isBroken,
      headline: isBroken
        ? `The ledger shows ${fees - paid} cents that nobody paid.`
        : 'The ledger matches what customers paid.',
      why: isBroken
        ? `After its restart, each replica replayed the old payments under the new rule. All three have ${fees} cents, but customers paid ${paid}.`
        : 'All three replicas switch rules at the same log entry, also during replay.',
      draw() {
        const { lanes } = lanesFromTrace(trace, {
          names: { n1: 'n1', n2: 'n2', n3: 'n3' },
          time,
          cellsOfState: (state) => String((state as Server<Ledger, string>).machine.fees || ''),
        });
        const paidAt = (now: number) => receipts.findLast(({ at }) => at <= now)?.paid;
        const replicas = lanes.map(({ name, bands }): Lane => {
          const upgradedAt = upgrades.find(([node]) => node === name)![1];
          const releases = bandsFrom(time, [
            [time[0], 'release 1'],
            [upgradedAt, { words: 'release 2', tone: 'filled' }],
          ]);
          const totals = bands.map((band): LaneStateBand => {
            const to = band.from < upgradedAt ? Math.min(band.to, upgradedAt) : band.to;
            return {
              ...band,
              to,
              words: `${band.words}¢`,
              tone: Number(band.words) === paidAt((band.from + to) / 2) ? undefined : 'wrong',
            };
          });
          return { name, bands: stackRows(releases, totals) };
        });
        const charged = bandsFrom(
          time,
          receipts.map(({ at, paid }) => [at, `${paid}¢`]),
        );
        return { lanes: [{ name: 'Paid by customers', bands: charged }, ...replicas], messages: [] };
      },
    };
  },
} satisfies Demo;

/** Each server stops for five minutes, and comes back with the new release. */
const script = `
  seed 1
  latency 5ms
  fire election of n1
  at 1200ms client customers sends pay to n1
  at 1600ms client customers sends pay to n1
  at 2s stop n3
  after 80ms restart n3
  at 2600ms client customers sends pay to n1
  at 3s stop n2
  after 80ms restart n2
  at 3600ms client customers sends pay to n1
  at 4s stop n1
  after 80ms restart n1
  at 4500ms client customers sends use version 2 to n1
  at 4800ms client customers sends pay to n1`;
