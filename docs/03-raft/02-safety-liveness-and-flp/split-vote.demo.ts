import { lanesFromTrace } from '../../../src/figures/lanes/from-trace.ts';
import type { LaneCell, LaneStateBand } from '../../../src/figures/lanes/lanes.ts';
import { startRun } from '../../../src/figures/demos/start-run.ts';
import { raftSystem, type Message, type Server } from '../../../src/systems/raft/index.ts';
import type { Demo } from '../../../src/figures/demos/demo.ts';
import precomputed from './split-vote.demo.json' with { type: 'json' };

const time = [80, 500] as const;
/** Without randomization, every election timer expires at this time. */
const timeout = 200;

/** Three healthy servers with the same election timeout split the vote in every term. */
export default {
  title: 'Three servers with the same election timeout',
  simplification: 'Raft picks each election timeout at random, but here it’s always 200 ms.',
  description:
    'Three servers have no leader. When its election timer expires, a server votes for itself and requests the others’ votes. It needs two of the three to win.',
  time,
  legend: { message: 'n2’s request for votes (the others’ aren’t drawn)' },
  fault: {
    label: 'n2 times out',
    instruction: 'Drag n2’s first timeout earlier, until n2 wins.',
    sign: 'request',
    on: 'n2',
    start: 195,
    from: 150,
    to: 195,
    step: 5,
  },
  seedVariation: 'In those runs, the message delay is between 5 and 70 ms.',
  precomputed,
  play({ at, isFixed, seed }) {
    const delay = seed === 0 ? 10 : 5 + ((seed * 7) % 66);
    // BEGIN DISPLAYED CODE
    function electionTimeoutRange() {
      const range = { min: 200, max: 200 };
      if (isFixed) range.max += 100;
      return range;
    }
    // END DISPLAYED CODE
    const { min, max } = electionTimeoutRange();
    const system = raftSystem({ preVote: false, electionTimeout: [min, max] });
    const world = startRun(system, `seed ${seed + 1}\nlatency ${delay}ms\nat ${at}ms fire election of n2`);
    const servers = () => system.nodes.map((name) => world.state(name) as Server<unknown, unknown>);
    const leader = () => servers().find(({ role }) => role.kind === 'leader');
    world.run({ until: time[1] });
    const trace = world.trace();
    world.run({ until: 3_000, stopIf: () => leader() && 'There is a leader.' });
    const winner = leader();
    return {
      isBroken: !winner,
      headline: winner ? `${winner.self} is the leader.` : 'Every election ends in a split vote.',
      why: !winner
        ? 'Each server votes for itself before another’s request arrives, so none gets a second vote.'
        : isFixed
          ? 'Each timeout is now random, so sooner or later one request arrives before the other timers expire.'
          : `n2 times out at ${at} ms, and its request takes ${delay} ms. It arrives before the other timers expire at ${timeout} ms.`,
      draw() {
        const { lanes, messages } = lanesFromTrace(trace, {
          names: Object.fromEntries(system.nodes.map((name) => [name, name])),
          time,
          cellsOfState: (state) => cellsOf(state as Server<unknown, unknown>),
          // Only n2's first election is drawn in full.
          labelMessage(sent, { from, to }) {
            const message = sent as Message<unknown, unknown>;
            if (message.kind === 'RequestVote')
              return from === 'n2' && message.term === 1 ? 'request' : undefined;
            if (message.kind !== 'RequestVoteReply') return undefined;
            if (message.voteGranted) return { words: 'yes', isReply: true };
            return to === 'n2' && message.term === 1 ? { words: 'no', isReply: true } : undefined;
          },
        });
        // A winner is a candidate too briefly for the word to fit.
        const isBrief = ({ tone, from, to }: LaneStateBand) => tone === 'candidate' && to - from < 50;
        return {
          messages,
          lanes: lanes.map((lane) => ({ ...lane, bands: lane.bands.filter((band) => !isBrief(band)) })),
        };
      },
    };
  },
} satisfies Demo;

/** A server's vote, and above it its role. */
const cellsOf = ({
  self,
  role: { kind },
  votedFor,
  currentTerm,
}: Server<unknown, unknown>): readonly LaneCell[] => [
  {
    words: votedFor === null ? 'no vote' : `votes for ${votedFor === self ? 'itself' : votedFor}`,
  },
  {
    words: currentTerm > 0 ? `${kind}, term ${currentTerm}` : kind,
    tone: kind === 'pre-candidate' ? 'candidate' : kind,
  },
];
