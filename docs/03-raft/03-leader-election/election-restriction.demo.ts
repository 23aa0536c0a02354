import { lanesFromTrace } from '../../../src/figures/lanes/from-trace.ts';
import {
  parseScenario,
  startScenario,
  type Time,
} from '../../../src/sim/index.ts';
import { isUpToDate } from '../../../src/systems/raft/election.ts';
import {
  raftSystem,
  type Candidacy,
  type Server,
} from '../../../src/systems/raft/index.ts';
import type { Demo } from '../../../src/demos/demo.ts';
import precomputed from './election-restriction.demo.json' with { type: 'json' };

const servers = ['n1', 'n2', 'n3', 'n4', 'n5'];
const crashAt = 418;
const time = [300, 690] as const;

/** Without the election restriction, the server that missed a deposit also missed the heartbeats, so it times out first and wins. */
export default {
  title: 'An election without the election restriction',
  simplification:
    'Real Raft voters compare logs. These don’t: each votes for the first candidate that asks.',
  description:
    'The link from the leader, n1, to n5 fails. The other four servers store Ana’s €50 deposit, and n1 confirms it and crashes. Each follower starts an election when its timer runs out.',
  time,
  prediction: {
    id: 'first-to-ask',
    question:
      'n1 has crashed, and voters don’t compare logs. Which server becomes the leader?',
    at: crashAt + 6,
    answers: [
      ...['n2', 'n3', 'n4'].map((name) => ({
        id: name,
        answer: `${name}, which has the deposit`,
        reason: `${name} would be a safe choice, but its timer is still running when n5 requests its vote.`,
        on: name,
      })),
      {
        id: 'n5',
        answer: 'n5, which doesn’t have the deposit',
        reason:
          'n5 has received no heartbeat since its link failed, so its election timer expires first.',
        isRight: true,
        on: 'n5',
      },
    ],
  },
  fault: {
    label: 'Link n1–n5 fails',
    instruction: 'Drag the link failure to save the deposit.',
    sign: 'cut',
    on: 'n5',
    start: 350,
    from: 310,
    to: 400,
    step: 5,
  },
  seedVariation:
    'In those runs, the election timeouts differ, and a message takes 5 to 20 ms (up to 60 ms from n1 to n5).',
  precomputed,
  play({ at, isFixed, seed }) {
    const system = raftSystem({
      servers,
      preVote: false,
      rules: {
        grantVote({ log, votedFor, currentTerm }, name, candidate) {
          // BEGIN DISPLAYED CODE
          function grantVote(request: Candidacy) {
            if (isFixed && !isUpToDate(request, log)) return false;
            return votedFor === null;
          }
          // END DISPLAYED CODE
          return (
            candidate.term >= currentTerm &&
            (votedFor === name || grantVote(candidate))
          );
        },
      },
    });
    const world = startScenario(
      system,
      parseScenario(scriptOf(at, seed), system),
      { checks: false },
    );
    world.run({ until: 1_500 });
    const trace = world.trace();
    const firstTimeout = trace.events.find(
      (event) =>
        event.kind === 'timer' &&
        event.timer === 'election' &&
        event.at > crashAt,
    );
    const first =
      firstTimeout && 'node' in firstTimeout ? firstTimeout.node : '';
    const elected = trace.events.find(
      (event) =>
        'state' in event &&
        event.at > crashAt &&
        (event.state as Member | undefined)?.role.kind === 'leader',
    ) as { readonly node: string; readonly state: Member };
    const isLost = !hasDeposit(elected.state);
    const { node: leader } = elected;
    return {
      isBroken: isLost,
      headline: isLost
        ? 'Ana’s confirmed deposit is lost.'
        : 'Ana’s deposit survives.',
      why: isLost
        ? `${leader} doesn’t have the deposit, but it times out first and wins. The others then copy its log.`
        : first === leader
          ? `${leader} times out first and wins, and it has the deposit.`
          : `${first} times out first but doesn’t get three votes. ${leader} wins, and it has the deposit.`,
      draw: () =>
        lanesFromTrace(trace, {
          names: Object.fromEntries(servers.map((name) => [name, name])),
          time,
          roles: 'bands',
          cellsOfState: (state) =>
            hasDeposit(state as Member) ? 'has the deposit' : '',
        }),
    };
  },
} satisfies Demo;

type Member = Server<unknown, unknown>;

const hasDeposit = ({ log }: Member): boolean =>
  log.entries.some(({ kind }) => kind === 'command');

const scriptOf = (cut: Time, seed: number): string => `
  seed ${seed === 0 ? 4 : seed + 4}
  latency 10ms
  fire election of n1
  ${seed === 0 ? '' : 'at 345ms latency 5ms to 20ms'}
  ${seed === 0 ? '' : 'at 345ms latency 5ms to 60ms on n1 -> n5'}
  at 355ms client ana sends add ana 50 to n1
  at ${cut}ms cut n1 -> n5
  at ${crashAt}ms crash n1`;
