import { lanesFromTrace } from '../../../src/figures/lanes/from-trace.ts';
import type { Time } from '../../../src/sim/index.ts';
import { startRun } from '../../../src/figures/demos/start-run.ts';
import {
  standardRules,
  lastIndex,
  raftSystem,
  termAt,
  type Entry,
  type Server,
} from '../../../src/systems/raft/index.ts';
import type { Demo } from '../../../src/figures/demos/demo.ts';
import { raftDescription } from '../../../src/systems/raft/description/index.ts';
import precomputed from './log-consistency-check.demo.json' with { type: 'json' };

const servers = ['n1', 'n2', 'n3', 'n4', 'n5'];
const healAt = 216;
const time = [95, 410] as const;

/** Without the term comparison of the consistency check, a follower appends an entry to a log that has diverged from the leader's. */
export default {
  title: 'A follower that only checks the length of its log',
  simplification: 'Unlike in real Raft, a follower here doesn’t compare the term of the preceding entry.',
  description:
    'Two of five servers are shown. The leader, n1, appends Ben’s payment while it’s cut off from the majority, which elects n4. When the network recovers, n4 sends Mia’s payment to n1. Logs grow upward, and a no-op is a new leader’s empty entry.',
  time,
  fault: {
    label: 'Partition starts',
    instruction: 'Drag the partition until the logs end up equal.',
    sign: 'cut',
    on: 'n1',
    start: 110,
    from: 100,
    to: 160,
    step: 5,
  },
  seedVariation: 'In those runs, a message takes 5 to 25 ms.',
  precomputed,
  play({ at, isFixed, seed }) {
    const system = raftSystem({
      servers,
      preVote: false,
      rules: {
        appendEntries(log, message) {
          const { prevLogIndex, prevLogTerm } = message;
          const hasEntry = (index: number) => lastIndex(log) >= index;
          const termOf = (index: number) => termAt(log, index);
          // BEGIN DISPLAYED CODE
          function matches(index: number, term: number) {
            if (!hasEntry(index)) return false;
            if (isFixed && termOf(index) !== term) return false;
            return true;
          }
          // END DISPLAYED CODE
          return standardRules.appendEntries(log, {
            ...message,
            ...(matches(prevLogIndex, prevLogTerm) && {
              prevLogTerm: termOf(prevLogIndex)!,
            }),
          });
        },
      },
    });
    const world = startRun(system, scriptOf(at, seed));
    const logOf = (name: string) => (world.state(name) as Member).log.entries;
    world.run({ until: healAt });
    const [followerEntry, leaderEntry] = [nameOf(logOf('n1')[2]), nameOf(logOf('n4')[2])];
    world.run({ until: 500 });
    const differs = logOf('n1').findIndex(({ term }, index) => term !== logOf('n4')[index]?.term) + 1;
    return {
      isBroken: differs > 0,
      headline: differs > 0 ? `Entry ${differs} differs, and nobody notices.` : 'The two logs are equal.',
      why:
        differs > 0
          ? 'n4 sends Mia’s payment as entry 4. n1 only checks that it has three entries, so it appends it, and keeps its own entry 3.'
          : followerEntry === undefined
            ? 'n1 had no entry 3 of its own when the network recovered.'
            : followerEntry === leaderEntry
              ? 'Ben’s payment reached n4 before the partition.'
              : 'n1’s entry 3 isn’t from term 2, so n1 rejects the request. n4 retries with entries 3 and 4.',
      draw: () =>
        lanesFromTrace(world.trace(), {
          names: { n1: 'n1', n4: 'n4' },
          time,
          roles: raftDescription,
          labelMessage(message, { sentAt, changesLane }) {
            const { entries = [] } = message as { entries?: readonly Entry<unknown>[] };
            const last = nameOf(entries.at(-1));
            if (last === 'Ben' && sentAt < healAt) return 'entry 3';
            if (last !== 'Mia' || !changesLane) return undefined;
            return entries.length > 1 ? 'retry' : 'append Mia';
          },
          // Only entries 3 and 4 matter: the first two are the same everywhere.
          cellsOfState: (state) =>
            (state as Member).log.entries.slice(2, 4).map((entry, nth) => ({
              words: `entry ${nth + 3}: ${nameOf(entry)}, term ${entry.term}`,
              tone: (state as Member).self === 'n1' && nth + 3 === differs ? 'wrong' : undefined,
            })),
        }),
    };
  },
} satisfies Demo;

type Member = Server<unknown, unknown>;

const nameOf = (entry: Entry<unknown> | undefined): string | undefined =>
  entry?.kind === 'command' ? entry.client : entry?.kind;

/** n3 and n5 don't receive Ben's payment, so they vote for n4. */
const scriptOf = (cut: Time, seed: number): string => `
  seed ${seed + 1}
  latency 10ms
  fire election of n1
  at 40ms client ana sends add ana 20 to n1
  ${seed === 0 ? '' : 'at 99ms latency 5ms to 25ms'}
  at 99ms latency 60ms on n1 -> n3
  at 99ms latency 60ms on n1 -> n5
  at ${cut}ms partition n1 n2 | n3 n4 n5
  at 120ms client Ben sends add ben 20 to n1
  at 165ms fire election of n4
  at ${healAt}ms heal everything
  at 217ms client Mia sends add mia 20 to n4`;
