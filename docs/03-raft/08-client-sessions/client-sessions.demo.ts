import { stackScenarios } from '../../../src/figures/lanes/stack-scenarios.ts';
import type { Lane, LaneCell } from '../../../src/figures/lanes/lanes.ts';
import { lanesFromTrace } from '../../../src/figures/lanes/from-trace.ts';
import { startRun } from '../../../src/figures/demos/start-run.ts';
import { raftSystem, type Server } from '../../../src/systems/raft/index.ts';
import type { Demo } from '../../../src/figures/demos/demo.ts';
import precomputed from './client-sessions.demo.json' with { type: 'json' };

const phone = 'Ana’s phone';
const sendAt = 50;
const decideAt = 200;
const time = [20, 310] as const;

const scenarios = [
  {
    name: 'Scenario 1: request lost',
    description: 'n1 crashes before it receives the payment.',
    crash: 55,
  },
  {
    name: 'Scenario 2: response lost',
    description: 'n1 crashes after it replicates the payment.',
    crash: 75,
  },
] as const;

/** The leader crashes, and the client can't tell whether its command was replicated. */
export default {
  title: 'Retrying after the leader crashes',
  simplification: 'These servers have no client sessions: they execute every committed command.',
  description:
    'Ana’s phone sends a €10 payment to the leader, n1, which crashes. n2 takes over. The phone gets no response, and can’t tell which of these two scenarios it’s in.',
  time,
  choice: {
    question: 'The request times out. What should the phone do?',
    at: decideAt,
    actions: ['Retry the payment', 'Give up'],
  },
  precomputed,
  play({ at: action, isFixed }) {
    const retries = isFixed || action === 0;
    const runCase = ({ name, description, crash }: (typeof scenarios)[number]) => {
      const cluster = raftSystem({
        preVote: false,
        rules: {
          applyOnce(machine, before, { client, request, command }) {
            const [last] = before.sessions.map(({ request, output }) => ({
              seq: request,
              response: output,
            }));
            let after = before.machine;
            const execute = () => {
              const { state, output } = machine.apply(before.machine, command);
              after = state;
              return output;
            };
            // BEGIN DISPLAYED CODE
            function pay(seq: number) {
              if (isFixed && last?.seq === seq) return last.response;
              return execute();
            }
            // END DISPLAYED CODE
            const output = pay(request);
            const sessions = [{ client, request, output }];
            return {
              machine: after,
              sessions,
              reply: { kind: 'done', output },
              isNew: after !== before.machine,
            };
          },
        },
      });
      const system = {
        ...cluster,
        clients: {
          ...cluster.clients,
          retryAfter: decideAt - sendAt,
          maxAttempts: retries ? 2 : 1,
        },
      };
      const script = `
        seed 1
        latency 10ms
        fire election of n1
        at ${sendAt}ms client ana sends add ana 10 to n1
        at ${crash}ms crash n1
        at 100ms fire election of n2`;
      const world = startRun(system, script);
      world.run({ until: time[1] });
      const paid = paidIn(world.state('n2'));
      return {
        name,
        description,
        outcome: `Ana has paid €${paid}.`,
        isBroken: paid !== 10,
        trace: world.trace(),
      };
    };
    const [requestLost, responseLost] = [runCase(scenarios[0]), runCase(scenarios[1])];
    return {
      isBroken: requestLost.isBroken || responseLost.isBroken,
      ...(responseLost.isBroken
        ? {
            headline: 'In scenario 2, Ana pays twice.',
            why: 'Retrying is right in scenario 1. In scenario 2, n2 already had the payment, and executes it a second time.',
          }
        : requestLost.isBroken
          ? {
              headline: 'In scenario 1, the payment is lost.',
              why: 'Giving up is harmless in scenario 2. In scenario 1, no server ever received the payment.',
            }
          : {
              headline: 'Ana pays exactly once in both scenarios.',
              why: 'The phone retries with the same sequence number. In scenario 2, n2 recognizes it and returns the saved response.',
            }),
      draw: () =>
        stackScenarios(decideAt, [requestLost, responseLost], ({ trace }) => {
          const { lanes, messages } = lanesFromTrace(trace, {
            names: { n2: 'n2', n1: 'n1', ana: phone },
            time,
            cellsOfState: (state) =>
              (state as Server<unknown, unknown>).self === 'n1' ? '' : labelOf(state),
            labelMessage(_, { role, from, to, changesLane, sentAt }) {
              if (role === 'request') return to === 'n1' ? 'pay' : 'retry';
              if (role === 'reply') return 'OK';
              return from === 'n1' && changesLane && sentAt > sendAt ? 'replicate' : undefined;
            },
            cellOfReply: (reply) => `paid €${(reply as { readonly output: number }).output}`,
          });
          return { lanes: retries ? lanes : lanes.map(withGiveUp), messages };
        }),
    };
  },
} satisfies Demo;

const paidIn = (state: unknown): number =>
  (state as { readonly machine: Readonly<Record<string, number>> }).machine['ana'] ?? 0;

/** What Ana has paid, or her payment before it is committed. */
function labelOf(state: unknown): LaneCell | string {
  const paid = paidIn(state);
  if (paid > 0) return { words: `paid €${paid}`, tone: paid > 10 ? 'wrong' : 'filled' };
  const { log } = state as Server<unknown, unknown>;
  return log.entries.some(({ kind }) => kind === 'command') ? { words: 'logged', isPending: true } : '';
}

/** Giving up isn't an event in the trace, so it's drawn by hand. */
const withGiveUp = (lane: Lane): Lane =>
  lane.name === phone
    ? {
        ...lane,
        bands: [
          { from: sendAt, to: decideAt, words: 'waits', isPending: true },
          { from: decideAt, to: time[1], words: 'gave up' },
        ],
      }
    : lane;
