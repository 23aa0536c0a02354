import { stackScenarios } from '../../../src/figures/lanes/stack-scenarios.ts';
import { lanesFromTrace } from '../../../src/figures/lanes/from-trace.ts';
import { send, sendAll, setTimer, type Program } from '../../../src/sim/index.ts';
import { startRun } from '../../../src/figures/demos/start-run.ts';
import type { LaneCell } from '../../../src/figures/lanes/lanes.ts';
import type { Demo } from '../../../src/figures/demos/demo.ts';
import precomputed from './crash-or-partition.demo.json' with { type: 'json' };

const servers = ['A', 'B', 'C'];
const decideAt = 6_000;
const time = [1_000, 9_000] as const;

const cases = [
  { name: 'Scenario 1: crash', description: 'A has crashed.', fault: 'crash A' },
  {
    name: 'Scenario 2: partition',
    description: 'A is up, but the link to B is down.',
    fault: 'cut A <-> B',
  },
] as const;

/** B can't tell a crash from a network partition, so either action fails in one of the two cases. */
export default {
  title: 'A crash and a network partition look the same',
  description:
    'Servers A and B sell seats for the same show. A’s heartbeats have stopped, and Tom asks B for seat C14. You are B, and you can’t tell which of these two scenarios you’re in.',
  time,
  legend: { message: 'heartbeat', pending: 'waiting' },
  choice: {
    question: 'A isn’t responding. What should B do?',
    at: decideAt,
    actions: ['Sell the seat to Tom', 'Wait for A'],
  },
  precomputed,
  play({ at: action, isFixed }) {
    // BEGIN DISPLAYED CODE
    function canSell(votes: number) {
      if (isFixed && votes < 2) return false;
      return true;
    }
    // END DISPLAYED CODE
    const takesOver = isFixed || action === 0;
    const runCase = ({ name, description, fault }: (typeof cases)[number]) => {
      const system = { nodes: servers, program: () => server(canSell, takesOver) };
      const script = `
        seed 1
        latency 1ms
        at 2500ms ${fault}
        at 4500ms client mia sends "Mia" to A
        at ${decideAt}ms client tom sends "Tom" to B`;
      const world = startRun(system, script);
      world.run({ until: time[1] });
      const owners = ['A', 'B'].flatMap((node) => world.state(node).soldTo ?? []);
      const outcome = [
        'Nobody can buy the seat.',
        `${owners[0]} has the seat.`,
        `${owners.join(' and ')} both have the seat.`,
      ][owners.length]!;
      return {
        name,
        description,
        outcome,
        isBroken: owners.length !== 1,
        trace: world.trace(),
      };
    };
    const [crash, partition] = [runCase(cases[0]), runCase(cases[1])];
    return {
      isBroken: crash.isBroken || partition.isBroken,
      ...(partition.isBroken
        ? {
            headline: 'In the partition, the seat is sold twice.',
            why: 'Selling is right after a crash. But in the partition, A has already sold the seat to Mia.',
          }
        : crash.isBroken
          ? {
              headline: 'After the crash, nobody can buy a seat.',
              why: 'Waiting is right in the partition. But a crashed A never responds, so B waits forever.',
            }
          : {
              headline: 'In both scenarios, the seat is sold once.',
              why: 'A sale now needs two of three votes. A third server, C (not drawn), votes only for the first buyer.',
            }),
      draw: () =>
        stackScenarios(decideAt, [crash, partition], ({ trace }) =>
          lanesFromTrace(trace, {
            names: { A: 'A', B: 'B (you)' },
            time,
            cellsOfState: labelOf,
            labelMessage: (message) => (message === 'alive' ? '' : undefined),
          }),
        ),
    };
  },
} satisfies Demo;

type Message = 'alive' | { readonly proposal: string } | { readonly votedFor: string };

interface Server {
  readonly self: string;
  readonly isAUp: boolean;
  /** The first buyer that reached this server. The vote never changes. */
  readonly votedFor?: string;
  readonly votes: number;
  readonly soldTo?: string;
}

/** Sells the seat as soon as it has enough votes. */
const server = (
  canSell: (votes: number) => boolean,
  takesOver: boolean,
): Program<Server, Message, string> => {
  const withVote = (state: Server, buyer: string): Server => {
    const votes = state.votes + 1;
    return { ...state, votes, ...(canSell(votes) && { soldTo: buyer }) };
  };
  return {
    init: (self) => ({ self, isAUp: true, votes: 0 }),
    step(state, input) {
      const { self, votedFor } = state;
      switch (input.kind) {
        case 'start':
          return {
            state,
            effects: [self === 'A' ? setTimer('heartbeat', 500) : setTimer('timeout', 1_200)],
          };
        case 'timer':
          return input.timer === 'heartbeat'
            ? {
                state,
                effects: [send('B', 'alive'), setTimer('heartbeat', 1_000)],
              }
            : { state: { ...state, isAUp: false }, effects: [] };
        case 'request': {
          if (self === 'B' && !takesOver) return { state, effects: [] };
          const buyer = input.command;
          return {
            state: withVote({ ...state, votedFor: buyer }, buyer),
            effects: sendAll(
              servers.filter((name) => name !== self),
              { proposal: buyer },
            ),
          };
        }
        case 'message': {
          const { from, message } = input;
          if (message === 'alive') return { state, effects: [setTimer('timeout', 1_200)] };
          if ('votedFor' in message) return { state: withVote(state, message.votedFor), effects: [] };
          const buyer = votedFor ?? message.proposal;
          const isGranted = buyer === message.proposal;
          return {
            state: { ...state, votedFor: buyer },
            effects: isGranted ? [send(from, { votedFor: buyer })] : [],
          };
        }
      }
    },
  };
};

/** The sale that a server has made, or else what it knows about A. */
const labelOf = (state: unknown): LaneCell | string => {
  const { self, soldTo, votes, isAUp } = state as Server;
  if (soldTo !== undefined) return { words: `sold to ${soldTo}`, tone: 'filled' };
  if (self === 'A') return 'running';
  if (votes > 0) return { words: '1 of 3 votes', isPending: true };
  return isAUp ? 'A is up' : { words: 'no heartbeat', isPending: true };
};
