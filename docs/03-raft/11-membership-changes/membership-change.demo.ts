import { bandsFrom } from '../../../src/figures/lanes/bands.ts';
import type { LaneStateBand, Lane } from '../../../src/figures/lanes/lanes.ts';
import type { NodeId, Time } from '../../../src/sim/index.ts';
import { startRun } from '../../../src/figures/demos/start-run.ts';
import { keyValueStore, raftServer, raftSystem, type Reply } from '../../../src/systems/raft/index.ts';
import type { Demo } from '../../../src/figures/demos/demo.ts';
import precomputed from './membership-change.demo.json' with { type: 'json' };

const time = [0, 60_000] as const;
const oldMembers = ['n1', 'n2', 'n3'];
/** When each server starts with the new configuration. n3 is shut down last. */
const restarts: Readonly<Record<NodeId, Time>> = {
  n4: 10_000,
  n1: 20_000,
  n2: 30_000,
  n3: 40_000,
};

/** During a rolling change of the configuration, two disjoint majorities can exist. */
export default {
  title: 'Replacing a server with a rolling restart',
  simplification: 'These servers read their member list from a file, and n4 replaces n3 in a single step.',
  description:
    'To replace n3 with n4, the servers restart one by one with a new member list. Partway through, a partition separates n1 and n4 from n2 and n3. Mia asks n1 for the next free seat, and Tom asks n2.',
  time,
  legend: { off: 'removed' },
  fault: {
    label: 'The network partitions',
    instruction: 'Drag the partition to a time at which no seat is sold twice.',
    sign: 'cut',
    on: 'n4',
    start: 25_000,
    from: 5_000,
    to: 45_000,
    step: 5_000,
  },
  precomputed,
  play({ at, isFixed }) {
    // BEGIN DISPLAYED CODE
    function newMembers() {
      const members = ['n1', 'n2', 'n4'];
      if (isFixed) members.push('n3');
      return members;
    }
    // END DISPLAYED CODE
    const isNew = (name: NodeId) => restarts[name]! <= at;
    const seats = sell((name) => (isNew(name) ? newMembers() : oldMembers), at);
    const [mia, tom] = [seats.get('Mia'), seats.get('Tom')];
    const isSoldTwice = mia !== undefined && mia === tom;
    const bands = (name: NodeId): readonly LaneStateBand[] => {
      const next = { words: `new: ${newMembers().toSorted().join(', ')}`, tone: 'filled' } as const;
      return bandsFrom(time, [
        [time[0], name === 'n4' ? undefined : `old: ${oldMembers.join(', ')}`],
        [restarts[name]!, name === 'n3' && !isFixed ? undefined : next],
      ]);
    };
    const customer = (name: string): Lane => {
      const seat = seats.get(name);
      const words = seat === undefined ? 'waits' : `gets seat ${seat}`;
      const tone = isSoldTwice ? 'wrong' : seat === undefined ? undefined : 'good';
      return {
        name,
        bands: [{ from: at, to: time[1], words, tone }],
      };
    };
    return {
      isBroken: isSoldTwice,
      headline: isSoldTwice
        ? `Mia and Tom both have seat ${mia}.`
        : mia === undefined
          ? 'Mia and Tom have to wait.'
          : 'Mia and Tom have different seats.',
      why: isSoldTwice
        ? 'n1 and n4 are a majority of the new configuration, and n2 and n3 are a majority of the old one. Each side elects a leader.'
        : mia === undefined
          ? 'The configuration now has four members, and neither side has three. The cluster is unavailable, but safe.'
          : 'Only one side of the partition has a majority, so both sales go through its leader.',
      draw: () => ({
        messages: [],
        lanes: [
          customer('Mia'),
          ...['n1', 'n4', 'n2', 'n3'].map((name) => ({
            name,
            bands: bands(name),
            cuts:
              name === 'n4'
                ? ['n2', 'n3'].map((to) => ({
                    to,
                    during: [at, time[1]] as const,
                  }))
                : [],
            downtime: name === 'n3' && !isFixed ? [[restarts.n3!, time[1]] as const] : [],
          })),
          customer('Tom'),
        ],
      }),
    };
  },
} satisfies Demo;

/** Who gets which seat during the partition. */
function sell(listOf: (name: NodeId) => readonly NodeId[], at: Time): ReadonlyMap<NodeId, number> {
  const system = {
    ...raftSystem({ servers: ['n1', 'n2', 'n3', 'n4'] }),
    program: (name: NodeId) => raftServer(keyValueStore, { members: listOf(name) }),
  };
  const script = `
    seed 1
    latency 10ms
    ${at < restarts.n4! ? 'stop n4' : at >= restarts.n3! && !listOf('n1').includes('n3') ? 'stop n3' : ''}
    partition n1 n4 | n2 n3
    fire election of n1
    fire election of n2
    at 400ms client Mia sends add seat 1 to n1
    at 400ms client Tom sends add seat 1 to n2`;
  const world = startRun(system, script);
  world.run({ until: 1_500 });
  return new Map(
    world.trace().events.flatMap((event) => {
      const reply = event.kind === 'return' ? (event.reply as Reply) : undefined;
      return reply?.kind === 'done' && 'node' in event ? [[event.node, reply.output as number] as const] : [];
    }),
  );
}
