import type { LaneStateBand } from '../../../src/figures/lanes/lanes.ts';
import { lanesFromTrace } from '../../../src/figures/lanes/from-trace.ts';
import { startRun } from '../../../src/figures/demos/start-run.ts';
import { seededRandom } from '../../../src/sim/random.ts';
import { raftSystem, type KeyValues, type Server } from '../../../src/systems/raft/index.ts';
import type { Demo } from '../../../src/figures/demos/demo.ts';
import precomputed from './log-compaction.demo.json' with { type: 'json' };

const customers = ['Ana', 'Ben', 'Mia', 'Tom'];
const time = [40, 240] as const;

/** A server takes a snapshot and deletes its whole log, including entries that it hasn't applied yet. */
export default {
  title: 'Compacting the log during a sale',
  simplification: 'Unlike in real Raft, this server deletes its whole log after it takes a snapshot.',
  description:
    'The leader, n1, sells theater seats. Each sale is appended to its log, and added to the count of sold seats once it’s committed. To free disk space, n1 saves that count as a snapshot.',
  time,
  legend: {
    pending: 'appended, not yet applied',
    safe: 'committed and applied',
  },
  fault: {
    label: 'n1 compacts its log',
    instruction: 'Drag the compaction to a time at which no sale is lost.',
    sign: 'cut',
    on: 'n1’s log',
    start: 155,
    from: 80,
    to: 200,
    step: 5,
  },
  seedVariation: 'In those runs, each customer arrives up to 30 ms later.',
  precomputed,
  play({ at, isFixed, seed }) {
    const system = raftSystem({ preVote: false });
    const world = startRun(system, scriptOf(seed));
    world.run({ until: at });
    const { log, lastApplied, machine } = world.state('n1') as Server<KeyValues, unknown>;
    const { entries } = log;
    // BEGIN DISPLAYED CODE
    function entriesToKeep() {
      let last = entries.length;
      if (isFixed) last = lastApplied;
      return entries.slice(last);
    }
    // END DISPLAYED CODE
    const sold = machine.seat ?? 0;
    const waiting = entries.slice(lastApplied).map(nameOf);
    const isBroken = entriesToKeep().length < waiting.length;
    return {
      isBroken,
      headline: isBroken ? `${waiting[0]}’s sale is lost.` : 'No sale is lost.',
      why: isBroken
        ? `The snapshot says ${sold} sold. The sale to ${waiting.join(' and ')} hadn’t been applied yet, so it was only in the deleted log.`
        : waiting.length > 0
          ? `The snapshot says ${sold} sold. The sale to ${waiting.join(' and ')} hasn’t been applied yet, so it stays in the log.`
          : `Every sale so far had been applied, so the snapshot (${sold} sold) includes them all.`,
      draw: () => {
        const trace = world.trace();
        const until = [time[0], at] as const;
        const [stored] = lanesFromTrace(trace, {
          names: { n1: 'n1’s log' },
          cellsOfState: (state) => salesIn(state as Server<KeyValues, unknown>),
          time: until,
        }).lanes;
        const [count] = lanesFromTrace(trace, {
          names: { n1: 'n1’s state' },
          time: until,
          cellsOfState: (state) => formatSold((state as Server<KeyValues, unknown>).machine.seat),
        }).lanes;
        const logged = stored!.bands.map((band) => ({ ...band, layer: rowOf(band.layer?.nth) }));
        const pendingBands = waiting.map((name, index): LaneStateBand => {
          const after = { from: at, to: time[1], layer: rowOf(sold + index) };
          return isBroken
            ? {
                ...after,
                words: `${name}’s sale is lost`,
                tone: 'wrong',
              }
            : { ...after, words: name, isPending: true };
        });
        const saved: LaneStateBand = {
          from: at,
          to: time[1],
          words: `snapshot: ${sold} sold`,
          tone: 'filled',
        };
        return {
          messages: [],
          lanes: [
            { ...stored!, bands: [...logged, ...pendingBands] },
            { ...count!, bands: [...count!.bands, saved] },
          ],
        };
      },
    };
  },
} satisfies Demo;

const formatSold = (sold: number | undefined): string => (sold === undefined ? '' : `${sold} sold`);

const nameOf = (entry: Server<KeyValues, unknown>['log']['entries'][number]): string =>
  entry.kind === 'command' ? entry.client : '';

/** One cell for each sale in the log. Entry 1 is the leader's no-op. */
const salesIn = ({ log, commitIndex }: Server<KeyValues, unknown>) =>
  log.entries.slice(1).map((entry, nth) => ({ words: nameOf(entry), isPending: nth + 2 > commitIndex }));

/** Every customer has a row, even one who hasn't arrived yet. */
const rowOf = (nth = 0) => ({ nth, of: customers.length });

function scriptOf(seed: number): string {
  const random = seededRandom(seed);
  const sales = customers.map((name, index) => {
    const at = 50 + index * 40 + (seed === 0 ? 0 : random.integer(30));
    return `at ${at}ms client ${name} sends add seat 1 to n1`;
  });
  return ['seed 1', 'latency 10ms', 'fire election of n1', ...sales].join('\n');
}
