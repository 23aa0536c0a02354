import { lanesFromTrace } from '../../../src/figures/lanes/from-trace.ts';
import {
  parseScenario,
  startScenario,
  type Time,
} from '../../../src/sim/index.ts';
import { formatList } from '../../../src/lib/text/format-list.ts';
import {
  raftSystem,
  termAt,
  type Server,
} from '../../../src/systems/raft/index.ts';
import type { Demo } from '../../../src/demos/demo.ts';
import precomputed from './commit-from-earlier-term.demo.json' with { type: 'json' };

const servers = ['n1', 'n2', 'n3', 'n4', 'n5'];
/** The index of Ana's booking in the log. */
const booking = 2;
/** n1 is the leader of term 3, and hasn't yet replicated the booking to n3. */
const startAt = 178;
const end = 300;

/** Figure 8 of the Raft paper: a leader counts replicas of an entry from an earlier term, and the entry is lost. */
export default {
  title: 'Committing an entry from an earlier term',
  simplification:
    'Unlike in real Raft, this leader commits any entry that a majority has stored, whatever its term.',
  description:
    'Ana’s booking (seat=14) dates from term 1, the first leadership period. n1, now leading term 3 over failing links, copies it to a third server and crashes. Then n5, which lacks it, requests votes. A server votes for n5 unless its “last term”, that of its last entry, is higher than n5’s.',
  time: [startAt, end],
  fault: {
    label: 'n1 crashes',
    instruction: 'Drag n1’s crash later to save the booking.',
    sign: 'crash',
    on: 'n1',
    start: 225,
    from: 220,
    to: 245,
    step: 5,
  },
  seedVariation: 'In those runs, a message takes 6 to 18 ms.',
  precomputed,
  play({ at, isFixed, seed }) {
    const system = raftSystem({
      servers,
      preVote: false,
      entriesPerMessage: 1,
      rules: {
        advanceCommit(log, commitIndex, term, reached) {
          // BEGIN DISPLAYED CODE
          function canCommit(index: number) {
            if (isFixed && termAt(log, index) !== term) return false;
            return replicas(index) > servers.length / 2;
          }
          // END DISPLAYED CODE
          const replicas = (index: number) =>
            reached.filter((last) => last >= index).length;
          let last = log.after.index + log.entries.length;
          while (last > commitIndex && !canCommit(last)) last--;
          return Math.max(last, commitIndex);
        },
      },
    });
    const world = startScenario(
      system,
      parseScenario(scriptOf(at, seed), system),
      { checks: false },
    );
    const n1 = () => world.state('n1') as Server<unknown, unknown>;
    world.run({ until: at });
    const isCommitted = n1().commitIndex >= booking;
    world.run({ until: end + 30 });
    const { events } = world.trace();
    const votes = events.flatMap((event) => {
      if (event.kind !== 'send' || event.to !== 'n5' || event.at < at)
        return [];
      const { kind, voteGranted } = event.message as {
        kind: string;
        voteGranted?: boolean;
      };
      return kind === 'RequestVoteReply' && voteGranted ? [event.node] : [];
    });
    const leads = servers.find((name) => {
      const { role, currentTerm } = world.state(name) as Server<
        unknown,
        unknown
      >;
      return (
        world.status(name) === 'up' && role.kind === 'leader' && currentTerm > 3
      );
    });
    const isLost = leads === 'n5';
    const voters = formatList([...new Set(votes)].toSorted());
    return {
      isBroken: isCommitted && isLost,
      ...(isLost
        ? isCommitted
          ? {
              headline: 'Ana’s booking was committed, and it’s lost.',
              why: `${voters} vote for n5, whose last term (2) is higher than theirs (1). n5 overwrites the booking.`,
            }
          : {
              headline: 'The booking is lost, but was never committed.',
              why: 'No guarantee is broken: Ana never got a confirmation, so her app retries.',
            }
        : {
            headline: 'Ana’s booking survives.',
            why: 'n5 doesn’t get three votes, because n2 and n3 both have n1’s entry from term 3.',
          }),
      draw: () =>
        lanesFromTrace(world.trace(), {
          names: Object.fromEntries(servers.map((name) => [name, name])),
          time: [startAt, end],
          cellsOfState: (state) => summaryOf(state as Server<unknown, unknown>),
        }),
    };
  },
} satisfies Demo;

/** The two facts about a log that decide the outcome: its last term, which voters compare, and whether it has the booking. */
const summaryOf = ({ log }: Server<unknown, unknown>): readonly string[] => [
  `last term ${log.entries.at(-1)?.term ?? 0}`,
  termAt(log, booking) === 1 ? 'has the booking' : '',
];

/** The script of the lesson's own example (docs/03-raft/05-safety/figure-8.ts). */
const scriptOf = (crashAt: Time, seed: number): string => `
  seed ${seed + 1}
  latency 10ms
  fire election of n1
  at 60ms partition n1 n2 | n3 n4 n5
  at 62ms client phone sends set seat 14 to n1
  at 95ms crash n1
  at 100ms heal everything
  at 105ms fire election of n5
  at 120ms crash n5 before send
  at 150ms restart n1
  cut n1 <-> n4
  at 155ms fire election of n1
  at 156ms fire election of n1
  ${seed === 0 ? '' : 'at 177ms latency 6ms to 18ms'}
  at ${crashAt - 5}ms cut n1 -> n3
  at ${crashAt}ms crash n1
  after 5ms restart n5
  after 5ms fire election of n5
  after 1ms fire election of n5`;
