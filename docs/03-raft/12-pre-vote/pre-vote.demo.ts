import type { LaneCell } from '../../../src/figures/lanes/lanes.ts';
import { lanesFromTrace } from '../../../src/figures/lanes/from-trace.ts';
import type { Time } from '../../../src/sim/index.ts';
import { startRun } from '../../../src/figures/demos/start-run.ts';
import { seededRandom } from '../../../src/sim/random.ts';
import {
  standardRules,
  isRead,
  keyValueStore,
  raftServer,
  raftSystem,
} from '../../../src/systems/raft/index.ts';
import type { Demo } from '../../../src/figures/demos/demo.ts';
import precomputed from './pre-vote.demo.json' with { type: 'json' };

type Member = Parameters<typeof withPreVote.step>[0];

const system = raftSystem();
const withPreVote = raftServer(keyValueStore, { isRead });
const withoutPreVote = raftServer(keyValueStore, { isRead, preVote: false });
const startAt = 450;
const end = 1_950;
/** The seed of the first run, in which n3's first election timeout is long. */
const firstSeed = 102;
/** Milliseconds from the end of the partition to Tom's request. */
const requestDelay = 60;
const acceptableWait = 100;

/** A server rejoins after a partition with a higher term, and deposes a healthy leader. */
export default {
  title: 'A rejoining server deposes a healthy leader',
  description:
    'The leader, n1, sells seats with n2 (not shown). n3 is cut off, so it keeps starting elections, and each one raises its term, the election number. Right after n3 reconnects, Tom tries to buy a seat.',
  time: [startAt, end],
  fault: {
    label: 'n3 reconnects',
    instruction: 'Drag the reconnection to a time at which Tom doesn’t have to wait.',
    sign: 'reconnect',
    on: 'n3',
    start: 1_300,
    from: 550,
    to: 1_300,
    step: 50,
  },
  seedVariation:
    'In those runs, the partition starts up to 400 ms earlier, and the random election timeouts differ.',
  precomputed,
  play({ at, isFixed, seed }) {
    const cluster: typeof system = {
      ...system,
      program: () => ({
        ...withPreVote,
        step(server, input) {
          const isTimeout = input.kind === 'timer' && input.timer === 'election';
          return isTimeout ? onElectionTimeout(server) : withPreVote.step(server, input);
          // BEGIN DISPLAYED CODE
          function onElectionTimeout(server: Member) {
            if (isFixed && !couldWin(server)) return runPreVote();
            return startElection();
          }
          // END DISPLAYED CODE
          function runPreVote() {
            return withPreVote.step(server, input);
          }
          function startElection() {
            return withoutPreVote.step(server, input);
          }
        },
      }),
    };
    const world = startRun(cluster, scriptOf(at, seed));
    world.run({ until: at + 1_000 });
    const trace = world.trace();
    const response = trace.events.find((event) => event.kind === 'return' && event.node === 'tom');
    const waitMs = Math.round((response?.at ?? Infinity) - at - requestDelay);
    const isBroken = waitMs > acceptableWait;
    const isDeposed = (world.state('n1') as Member).currentTerm > 1;
    return {
      isBroken,
      headline: isBroken ? `Tom waits ${waitMs} ms for his seat.` : 'Tom gets his seat without delay.',
      why: isBroken
        ? 'n3 rejoins with a higher term, which forces n1 to step down. Tom has to retry until a leader is elected again.'
        : isDeposed
          ? 'n1 was deposed in this run too, but not while Tom was waiting.'
          : isFixed
            ? 'The isolated n3 can’t win a pre-vote, so it stays in term 1. When it reconnects, it follows n1 again.'
            : 'n3 reconnects before its election timer fires, so it’s still in term 1.',
      draw: () =>
        lanesFromTrace(trace, {
          names: { tom: 'Tom', n1: 'n1', n3: 'n3' },
          time: [startAt, end],
          labelMessage: (_, { from, role, changesLane, sentAt }) =>
            from === 'n3' && role === 'message' && changesLane && sentAt < at + requestDelay
              ? 'higher term'
              : undefined,
          cellOfReply: () => ({
            words: 'has a seat',
            tone: isBroken ? undefined : 'good',
          }),
          cellsOfState: (state) => cellOf(state as Member),
        }),
    };
  },
} satisfies Demo;

/** Whether n1 is the leader, and n3's term. */
function cellOf({ self, currentTerm, role: { kind } }: Member): LaneCell {
  if (self === 'n1')
    return kind === 'leader' ? { words: `leader, term ${currentTerm}`, tone: kind } : { words: 'steps down' };
  return { words: `term ${currentTerm}` };
}

/** Whether a majority has granted its pre-vote. */
const couldWin = ({ role, members }: Member): boolean =>
  role.kind === 'pre-candidate' && standardRules.hasWon(role.votes, members);

/** A shorter version of the lesson's example (docs/03-raft/12-pre-vote/main.ts). */
const scriptOf = (healAt: Time, seed: number): string => `
  seed ${seed === 0 ? firstSeed : seed}
  latency 5ms to 15ms
  fire election of n1
  at ${seed === 0 ? 500 : 500 - seededRandom(seed).integer(401)}ms partition n3 | n1 n2
  after 5ms client mia sends add seat 1 to n1
  at ${healAt}ms heal everything
  after ${requestDelay}ms client tom sends add seat 1 to n1`;
