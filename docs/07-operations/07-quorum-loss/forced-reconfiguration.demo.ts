import { eventsFrom } from '../../../src/figures/lanes/bands.ts';
import type { LaneStateBand } from '../../../src/figures/lanes/lanes.ts';
import { lanesFromTrace } from '../../../src/figures/lanes/from-trace.ts';
import type { System, Time } from '../../../src/sim/index.ts';
import { startRun } from '../../../src/figures/demos/start-run.ts';
import { seededRandom } from '../../../src/sim/random.ts';
import { raftSystem } from '../../../src/systems/raft/index.ts';
import type { Demo } from '../../../src/figures/demos/demo.ts';
import precomputed from './forced-reconfiguration.demo.json' with { type: 'json' };

const raft = raftSystem({ heartbeatEvery: 100, electionTimeout: [250, 400] });
const server = raft.program('n1');
type Member = Parameters<typeof server.step>[0] & { readonly cluster: string };
type Input = Parameters<typeof server.step>[1];
interface Message {
  readonly cluster: string;
}

const day = 1_000;
/** The run starts on Monday, 8 March 2021. */
const march = (date: number): Time => (date - 8) * day;
const end = march(23);
const time = [march(14), end] as const;
const oldMembers = 'n2 and n3';
/** Ana pays on a Thursday. */
const paymentTime = march(18);

/** A survivor is forced to be the only member of its cluster, and then the old majority returns. */
export default {
  title: 'The old members come back',
  description:
    'n2 and n3 go down on March 10, and an operator forces n1 to continue as a one-server cluster. On March 18, Ana pays €30 of her €100. The lanes show her balance on each server.',
  time,
  timeOf: (at) => `Mar ${Math.floor(at / day) + 8}`,
  prediction: {
    id: 'the-dead-come-back',
    question: 'On March 19, n2 and n3 restart with their disks intact. What balance does n1 end up with?',
    at: march(19),
    answers: [
      {
        id: '100-her-payment-is-gone',
        answer: '€100, so her payment is lost',
        reason:
          'n2 and n3 still have the three-server configuration, in which they’re a majority. Their leader overwrites n1’s log.',
        isRight: true,
        on: 'n1',
      },
      {
        id: '70-n1-leads-and-the-other-two-follow',
        answer: '€70, because n1 is the leader and the other two follow it',
        reason:
          'n1 is alone in its configuration, so it sends them nothing, and they never learn that they were removed.',
        on: 'n1',
      },
      {
        id: 'nothing-there-are-two-leaders-and-neither-can',
        answer: 'None, because two leaders block each other',
        reason: 'Leaders don’t block each other. The one with the lower term steps down.',
        on: 'n1',
      },
    ],
  },
  fault: {
    label: 'n2 and n3 restart',
    instruction: 'Drag the restart to a day on which Ana’s payment survives.',
    sign: 'event',
    on: oldMembers,
    start: march(19),
    from: march(15),
    to: march(20),
    step: day,
  },
  seedVariation: 'In those runs, Ana pays between March 15 and 20.',
  precomputed,
  play({ at, isFixed, seed }) {
    const program = {
      init: (self: string, nodes: readonly string[]) => ({ ...server.init(self, nodes), cluster: 'A' }),
      step(member: Member, input: Input) {
        if (input.kind === 'timer' && (input.timer as string) === 'rebuild')
          return { state: forceNewCluster(member), effects: [] };
        return input.kind === 'message' ? receive(input.message as unknown as Message) : handle();
        // BEGIN DISPLAYED CODE
        function receive({ cluster }: Message) {
          if (isFixed && cluster !== member.cluster) return ignore();
          return handle();
        }
        // END DISPLAYED CODE
        function ignore() {
          return { state: member, effects: [] };
        }
        function handle() {
          const { cluster } = member;
          const { state, effects } = server.step(member, input);
          return {
            state: { ...state, cluster },
            effects: effects.map((effect) =>
              effect.kind === 'send' ? { ...effect, message: { ...effect.message, cluster } } : effect,
            ),
          };
        }
      },
    };
    const system = { ...raft, program: () => program } as unknown as System;
    const paidAt = seed === 0 ? paymentTime : march(15) + seededRandom(seed).integer(5 * day + 1);
    const world = startRun(system, scriptOf(paidAt, at, seed));
    world.run({ until: end });
    const isBroken = balanceIn(world.state('n1') as Member) !== '€70';
    return {
      isBroken,
      headline: isBroken ? 'Ana’s payment is lost.' : 'n1 still has Ana’s payment.',
      why: isBroken
        ? 'n2 and n3 never learned that they were removed. They’re a majority of the old configuration, and elect a leader with a higher term, which overwrites n1’s log.'
        : isFixed
          ? 'n1 has a new cluster ID and ignores the other two. They still have €100.'
          : 'She paid after n2 and n3 had returned, so all three have the payment.',
      draw() {
        const {
          lanes: [n1, n2],
        } = lanesFromTrace(world.trace(), {
          names: { n1: 'n1', n2: oldMembers },
          time,
          cellsOfState: (state) => balanceIn(state as Member),
        });
        const overwrittenAt = n1!.bands[2]?.from;
        const bands = n1!.bands.map((band, index): LaneStateBand => ({
          ...band,
          tone: ([undefined, 'filled', 'wrong'] as const)[index],
        }));
        const afterRestart = n2!.bands.flatMap((band) =>
          band.to > at ? [{ ...band, from: Math.max(band.from, at) }] : [],
        );
        return {
          lanes: [
            { name: 'Ana', bands: eventsFrom(time, [[paidAt, 'pays €30']]) },
            { ...n1!, bands },
            { ...n2!, bands: afterRestart },
          ],
          messages: overwrittenAt
            ? [{ from: oldMembers, to: 'n1', at: [overwrittenAt, overwrittenAt], words: 'overwrite' }]
            : [],
        };
      },
    };
  },
} satisfies Demo;

/** Ana’s balance according to the log, which can be overwritten after it was applied. */
function balanceIn({ log }: Member): string {
  const commands = log.entries.flatMap((entry) => (entry.kind === 'command' ? [String(entry.command)] : []));
  return commands.at(-1)?.replace('set ana ', '€') ?? '';
}

/** Keeps the whole log, and appends a configuration with this server alone (docs/07-operations/07-quorum-loss/cluster-id.ts). */
function forceNewCluster(member: Member): Member {
  const { self, currentTerm: term, log } = member;
  const entry = { kind: 'configuration', term, members: [self], client: 'operator', request: 1 } as const;
  return { ...member, cluster: 'B', members: [self], log: { ...log, entries: [...log.entries, entry] } };
}

const scriptOf = (paidAt: Time, restartAt: Time, seed: number): string => `
  seed ${seed + 1}
  latency 10ms
  fire election of n1
  at 60ms client monday sends set ana 100 to n1
  at ${march(10)}ms crash n2
  crash n3
  at ${march(11)}ms fire rebuild of n1
  after 10ms fire election of n1
  at ${paidAt}ms client thursday sends set ana 70 to n1
  at ${restartAt}ms restart n2
  after 400ms restart n3`;
