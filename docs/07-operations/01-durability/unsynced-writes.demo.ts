import type { LaneStateBand, Lane } from '../../../src/figures/lanes/lanes.ts';
import {
  parseScenario,
  setTimer,
  startScenario,
  sync,
  type Append,
  type Effect,
  type Persist,
  type System,
  type Time,
  type TraceEvent,
} from '../../../src/sim/index.ts';
import { seededRandom } from '../../../src/sim/random.ts';
import {
  isRead,
  keyValueStore,
  retryingClients,
  raftServer,
  readCommand,
} from '../../../src/systems/raft/index.ts';
import type { Demo } from '../../../src/demos/demo.ts';
import precomputed from './unsynced-writes.demo.json' with { type: 'json' };

const servers = ['n1', 'n2', 'n3'];
const raft = raftServer(keyValueStore, { isRead, heartbeatEvery: 1_000, electionTimeout: [3_000, 6_000] });
type Member = Parameters<typeof raft.step>[0];
type Write = Persist | Append;

const end = 46_000;
const killAt = 12_000;
const outage = 2_000;
/** How long Linux typically leaves a dirty page in the cache before writing it back, in ms. */
const writeBackDelay = 30_000;

/** Unsynced writes survive a process crash, but not a power failure on every server. */
export default {
  title: 'A process crash and a power failure',
  description:
    'A shop acknowledges Ana’s order once two of its three servers have written it to their log files. Each server’s lane shows where the order is: in process memory, in the operating system’s page cache, or on disk.',
  simplification: 'The Raft servers reply without waiting for their writes to reach the disk.',
  time: [0, end],
  legend: { pending: 'not on disk' },
  prediction: {
    id: 'kill-or-plug',
    question:
      'At 12 s, all three processes are killed with kill -9 and restarted. At 24 s, all three machines lose power. Which failure loses Ana’s order?',
    at: 10_000,
    answers: [
      {
        id: 'kill-9',
        answer: 'The kill -9',
        reason:
          'That only ends the processes. Their writes are in the page cache, and the operating system keeps running.',
        on: 'shop',
      },
      {
        id: 'the-power-cut',
        answer: 'The power failure',
        reason: 'The order was only in three page caches, and all three lost power at the same moment.',
        isRight: true,
        on: 'shop',
      },
      {
        id: 'neither-three-servers-have-stored-it',
        answer: 'Neither, because three servers have written it',
        reason: 'Their writes had only reached the page caches, and all three lost power at the same moment.',
        on: 'n2',
      },
    ],
  },
  fault: {
    label: 'Power fails',
    instruction: 'Drag the power failure to a time at which Ana’s order survives.',
    sign: 'crash',
    on: 'shop',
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
    const world = startScenario(system, parseScenario(scriptOf(orderAt, at, seed), system), {
      checks: false,
    });
    world.run({ until: at + outage + 100 });
    const { events } = world.trace();
    const isBroken = !servers.some((name) => hasOrder(world.state(name) as Member));
    return {
      isBroken,
      headline: isBroken ? 'The acknowledged order is lost on all three servers.' : 'Ana’s order survives.',
      why: isBroken
        ? 'It was only in the page caches, and the power failure erased all three.'
        : isFixed
          ? 'Each server synced the order to disk before acknowledging it.'
          : 'Linux happened to write it to disk in time, 30 seconds after she ordered.',
      draw: () => ({
        lanes: [shopOf(orderAt, at), ...servers.map((name) => layersOf(name, events, at))],
        messages: [],
      }),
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

const shopOf = (orderAt: Time, cut: Time): Lane => ({
  name: 'shop',
  statuses: [
    { at: cut, words: 'no power' },
    { at: cut + outage, words: '' },
  ],
  downtime: [[cut, cut + outage]],
  bands: [
    { from: orderAt, to: killAt, words: 'confirmed', tone: 'good' },
    { from: killAt, to: killAt + 5_000, words: 'kill -9' },
  ],
});

const layers = ['disk', 'cache', 'memory'] as const;

/** When a server has the order in memory, in the page cache and on disk. */
function layersOf(name: string, events: readonly TraceEvent[], cut: Time): Lane {
  const since: Partial<Record<(typeof layers)[number], Time>> = {};
  const holds: LaneStateBand[] = [];
  const put = (layer: (typeof layers)[number], at: Time) => void (since[layer] ??= at);
  const take = (layer: (typeof layers)[number], to: Time) => {
    const from = since[layer];
    delete since[layer];
    if (from === undefined || from >= end) return;
    holds.push({
      ...{ from, to: Math.min(to, end), words: layer },
      layer: { nth: layers.indexOf(layer), of: layers.length },
      isUnsure: layer !== 'disk',
    });
  };
  for (const event of events) {
    if (!('node' in event) || event.node !== name) continue;
    const { at } = event;
    if (event.kind === 'sync' && since.cache !== undefined) put('disk', at);
    if (event.kind === 'crash') {
      take('memory', at);
      if (at === cut) take('cache', at);
    }
    // A restarted process reads its log file, which loads it into the cache.
    if ('state' in event && event.state && hasOrder(event.state as Member)) {
      put('memory', at);
      put('cache', at);
    }
  }
  const onDisk = Math.min(since.disk ?? end, end);
  for (const layer of layers) take(layer, end);
  if (onDisk > 0)
    holds.push({
      ...{ from: 0, to: onDisk, words: 'empty disk', isUnsure: true },
      layer: { nth: 0, of: layers.length },
    });
  return {
    name,
    bands: holds,
    downtime: [
      [killAt, killAt + 1_000],
      [cut, cut + outage],
    ],
  };
}
