import { bandsFrom, type LaneChange } from '../../../src/figures/lanes/bands.ts';
import type { LaneCell, Lanes } from '../../../src/figures/lanes/lanes.ts';
import {
  setTimer,
  sync,
  type Append,
  type Effect,
  type Persist,
  type System,
  type Time,
  type TraceEvent,
} from '../../../src/sim/index.ts';
import { startRun } from '../../../src/figures/demos/start-run.ts';
import { seededRandom } from '../../../src/sim/random.ts';
import {
  isRead,
  keyValueStore,
  retryingClients,
  raftServer,
  readCommand,
} from '../../../src/systems/raft/index.ts';
import type { Demo } from '../../../src/figures/demos/demo.ts';
import precomputed from './unsynced-writes.demo.json' with { type: 'json' };

const servers = ['n1', 'n2', 'n3'];
const raft = raftServer(keyValueStore, { isRead, heartbeatEvery: 1_000, electionTimeout: [3_000, 6_000] });
type Member = Parameters<typeof raft.step>[0];
type Write = Persist | Append;

const time = [0, 46_000] as const;
const killAt = 12_000;
const outage = 2_000;
/** How long Linux typically leaves a dirty page in the cache before writing it back, in ms. */
const writeBackDelay = 30_000;

/** Unsynced writes survive a process crash, but not a power failure on every server. */
export default {
  title: 'A process crash and a power failure',
  description:
    'A shop acknowledges Ana’s order once two of its three servers have written it to their log files. The lanes show where the order is, which is the same on all three: in the process’s memory, in the operating system’s page cache, or on disk.',
  simplification: 'The Raft servers reply without waiting for their writes to reach the disk.',
  time,
  prediction: {
    id: 'kill-or-plug',
    question:
      'At 12 s, all three processes are killed with kill -9 and restarted. At 24 s, all three machines lose power. Which failure loses Ana’s order?',
    at: killAt + 1,
    answers: [
      {
        id: 'kill-9',
        answer: 'The kill -9',
        reason:
          'That only ends the processes. Their writes are in the page cache, and the operating system keeps running.',
        on: 'Page cache',
      },
      {
        id: 'the-power-cut',
        answer: 'The power failure',
        reason: 'The order was only in three page caches, and all three lost power at the same moment.',
        isRight: true,
        on: 'Page cache',
      },
      {
        id: 'neither-three-servers-have-stored-it',
        answer: 'Neither, because three servers have written it',
        reason: 'Their writes had only reached the page caches, and all three lost power at the same moment.',
        on: 'Disk',
      },
    ],
  },
  fault: {
    label: 'All three lose power',
    instruction: 'Drag the power failure to a time at which Ana’s order survives.',
    sign: 'crash',
    on: 'Disk',
    start: 24_000,
    from: 18_000,
    to: 38_000,
    step: 2_000,
  },
  seedVariation: 'In those runs, Ana orders up to 8 seconds later.',
  precomputed,
  play({ at, isFixed, seed }) {
    const orderAt = 2_000 + (seed === 0 ? 0 : seededRandom(seed).integer(8_001));
    // BEGIN DISPLAYED CODE
    function persist(write: Write) {
      const effects = [writeToCache(write)];
      if (isFixed) effects.push(sync());
      return effects;
    }
    // END DISPLAYED CODE
    const system = {
      nodes: servers,
      program: () => ({
        ...raft,
        step(server: Member, input: Parameters<typeof raft.step>[1]) {
          if (input.kind === 'timer' && input.timer === 'write back')
            return { state: server, effects: [sync()] };
          const { state, effects } = raft.step(server, input);
          const writesBack =
            input.kind === 'start' && input.clock < orderAt + writeBackDelay
              ? [setTimer('write back', orderAt + writeBackDelay - input.clock)]
              : [];
          return {
            state,
            effects: [
              ...writesBack,
              ...effects.flatMap<Effect<unknown>>((each) => (isWrite(each) ? persist(each) : [each])),
            ],
          };
        },
      }),
      clients: retryingClients,
      readCommand,
    } as unknown as System;
    const world = startRun(system, scriptOf(orderAt, at, seed));
    world.run({ until: at + outage + 100 });
    const { events } = world.trace();
    const isBroken = !servers.some((name) => hasOrder(world.state(name) as Member));
    return {
      isBroken,
      headline: isBroken ? 'The acknowledged order is lost on all three servers.' : 'Ana’s order survives.',
      why: isBroken
        ? 'The order survived the kill -9 in the page caches, but it never reached a disk. The power failure erased all three caches.'
        : isFixed
          ? 'Each server synced the order to disk before acknowledging it.'
          : 'Linux happened to write it to disk in time, 30 seconds after she ordered.',
      draw: () => lanesOf(events, at),
    };
  },
} satisfies Demo;

const isWrite = (effect: Effect<unknown>): effect is Write =>
  effect.kind === 'persist' || effect.kind === 'append';

const writeToCache = (write: Write): Effect<unknown> => ({ ...write, sync: false });

const hasOrder = ({ log }: Member): boolean => log.entries.some(({ kind }) => kind === 'command');

const scriptOf = (orderAt: Time, cut: Time, seed: number): string => `
  seed ${seed + 1}
  latency 10ms
  unsynced writes are kept
  fire election of n1
  at ${orderAt}ms client ana sends set lamp 1 to n1
  at ${killAt}ms crash n1
  crash n2
  crash n3
  after 1s restart n1
  restart n2
  restart n3
  at ${cut}ms unsynced writes are lost
  crash n1
  crash n2
  crash n3
  after ${outage}ms restart n1
  restart n2
  restart n3`;

/** Where n1 has the order. The other servers differ only by a few milliseconds. */
function lanesOf(events: readonly TraceEvent[], powerFailsAt: Time): Lanes {
  const stored: LaneCell = { words: 'has the order', tone: 'filled' };
  const memory: LaneChange[] = [];
  const cache: LaneChange[] = [];
  const disk: LaneChange[] = [];
  for (const event of events) {
    if (!('node' in event) || event.node !== 'n1') continue;
    const { at } = event;
    if (event.kind === 'sync' && cache.at(-1)?.[1] === stored) disk.push([at, stored]);
    if (event.kind === 'crash') {
      const erased =
        at === powerFailsAt && disk.length === 0 ? ({ words: 'erased', tone: 'wrong' } as const) : undefined;
      memory.push([at, erased]);
      if (at === powerFailsAt) cache.push([at, erased]);
    }
    // A restarted process reads its log file, which loads it into the cache.
    if ('state' in event && event.state && hasOrder(event.state as Member)) {
      memory.push([at, stored]);
      cache.push([at, stored]);
    }
  }
  const acknowledgedAt = events.find(({ kind }) => kind === 'return')!.at;
  return {
    messages: [],
    lanes: [
      {
        name: 'Shop',
        moments: [{ at: killAt, words: 'kill -9' }],
        bands: bandsFrom(time, [[acknowledgedAt, 'order confirmed']]),
      },
      { name: 'Memory', bands: bandsFrom(time, memory) },
      { name: 'Page cache', bands: bandsFrom(time, cache) },
      { name: 'Disk', bands: bandsFrom(time, [[cache[0]![0], 'doesn’t have the order'], ...disk]) },
    ],
  };
}
