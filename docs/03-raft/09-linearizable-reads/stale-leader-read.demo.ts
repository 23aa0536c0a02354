import { lanesFromTrace } from '../../../src/figures/lanes/from-trace.ts';
import type { Time } from '../../../src/sim/index.ts';
import { startRun } from '../../../src/figures/demos/start-run.ts';
import { seededRandom } from '../../../src/sim/random.ts';
import { raftSystem, type KeyValues, type Reply, type Server } from '../../../src/systems/raft/index.ts';
import type { Demo } from '../../../src/figures/demos/demo.ts';
import { raftDescription } from '../../../src/systems/raft/description/index.ts';
import precomputed from './stale-leader-read.demo.json' with { type: 'json' };

const startAt = 130;
const end = 540;

/** A deposed leader serves a stale read from its local state. */
export default {
  title: 'Reading from a deposed leader',
  simplification:
    'This leader serves reads from its own state, without confirming that it’s still the leader.',
  description:
    'A partition cuts off the leader, n1. The other two servers elect n3 (n2 isn’t shown). Ana lowers her stolen card’s limit from €500 to €0 through n3. Then a shop reads the limit from n1.',
  time: [startAt, end],
  fault: {
    label: 'The shop reads from n1',
    instruction: 'Drag the read to a time at which the shop gets the new limit.',
    sign: 'request',
    on: 'Shop',
    start: 260,
    from: 245,
    to: 345,
    step: 5,
  },
  seedVariation: 'In those runs, the partition lasts 100 to 250 ms.',
  precomputed,
  play({ at, isFixed, seed }) {
    const system = raftSystem({
      preVote: false,
      rules: {
        // No entry is appended for a read.
        readIndex: (_log, commitIndex) => commitIndex,
        isReadReady(read, ackedRound, lastApplied) {
          return canServeRead();
          // BEGIN DISPLAYED CODE
          function canServeRead() {
            if (isFixed && ackedRound < read.round) return false;
            return lastApplied >= read.index;
          }
          // END DISPLAYED CODE
        },
      },
    });
    const partitionDuration = seed === 0 ? 150 : 100 + seededRandom(seed).integer(151);
    const world = startRun(system, scriptOf(at, partitionDuration));
    world.run({ until: at + 10 });
    const hasSteppedDown = (world.state('n1') as Server<KeyValues, unknown>).role.kind !== 'leader';
    world.run({ until: at + 400 });
    const trace = world.trace();
    const response = trace.events.find((event) => event.kind === 'return' && event.node === 'shop');
    const shopReply = response && 'reply' in response ? response.reply : undefined;
    const limit = limitIn(shopReply);
    const isBroken = limit !== '0';
    return {
      isBroken,
      headline: isBroken
        ? `Stale read: the thief can spend €${limit}.`
        : 'The shop reads €0 and declines the card.',
      why: isBroken
        ? 'n1 doesn’t know that n3 has replaced it, and responds from its outdated state.'
        : hasSteppedDown
          ? 'The partition has healed and n1 has stepped down, so it redirects the shop to n3.'
          : 'n1 can’t get a majority to confirm its leadership, so it doesn’t serve the read. The shop gets the limit from n3.',
      draw: () =>
        lanesFromTrace(trace, {
          names: { ana: 'Ana', n3: 'n3', n1: 'n1', shop: 'Shop' },
          time: [startAt, end],
          roles: raftDescription,
          labelMessage(message, { role, from, to }) {
            if (role === 'request') return from === 'ana' ? 'set €0' : 'read';
            if (role !== 'reply') return undefined;
            return (message as Reply).kind === 'not-leader' ? 'redirect' : to === 'ana' ? 'OK' : '';
          },
          cellOfReply: (reply) =>
            reply === shopReply
              ? { words: `reads €${limit}`, tone: isBroken ? 'wrong' : 'good' }
              : limitIn(reply) === '0'
                ? 'limit €0 confirmed'
                : undefined,
          cellsOfState(state) {
            const { limit } = (state as Server<KeyValues, unknown>).machine;
            return {
              words: `limit €${limit}`,
              tone: limit === 0 ? 'filled' : undefined,
            };
          },
        }),
    };
  },
} satisfies Demo;

const limitIn = (reply: unknown): string => String((reply as { readonly output?: number }).output);

/** The script of the lesson’s own example (docs/03-raft/09-linearizable-reads/main.ts). */
const scriptOf = (readAt: Time, partitionDuration: Time): string => `
  seed 1
  latency 10ms
  fire election of n1
  at 60ms client ana sends set limit 500 to n1
  at 150ms partition n1 | n2 n3
  at 160ms fire election of n3
  at 200ms client ana sends set limit 0 to n3
  at ${readAt}ms client shop sends get limit to n1
  at ${150 + partitionDuration}ms heal everything`;
