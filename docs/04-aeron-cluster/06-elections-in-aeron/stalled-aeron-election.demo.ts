import { stackScenarios } from '../../../src/figures/lanes/stack-scenarios.ts';
import type { LaneStateBand } from '../../../src/figures/lanes/lanes.ts';
import { lanesFromTrace } from '../../../src/figures/lanes/from-trace.ts';
import { parseScenario, startScenario, type Time } from '../../../src/sim/index.ts';
import { clusterSystem } from '../../../src/systems/aeron/cluster.ts';
import type { AeronMemberState } from '../../../src/systems/aeron/consensus/state.ts';
import { auction } from '../../../src/systems/aeron/services/auction.ts';
import { quick } from '../../../src/systems/aeron/timings.ts';
import type { Demo } from '../../../src/demos/demo.ts';
import precomputed from './stalled-aeron-election.demo.json' with { type: 'json' };

const crashAt = 700;
const decideAt = 3_500;
const time = [500, 5_000] as const;
/** When the operator checks the status. */
const statusCheckTimes: readonly Time[] = [1_350, 2_050, 2_750, 3_450];

const incidents = [
  { name: 'Incident A', truth: 'm0 and m1 are partitioned.', trouble: 'partition m0 | m1' },
  { name: 'Incident B', truth: 'The network is slow.', trouble: 'latency 60ms' },
] as const;

/** Two stalled elections report the same state. Only `candidateTermId` tells their causes apart. */
export default {
  title: 'Two stalled elections',
  description:
    'In two incidents, an Aeron cluster’s leader crashes, and the survivors, m0 and m1, fail to elect a new one. Both times, m1’s status is “canvass”: it’s checking who would vote for it before it runs for leader. Each time m1 does run, its term rises.',
  time,
  prediction: {
    id: 'which-night',
    question: 'In one of the incidents, no messages get through between m0 and m1. Which one?',
    at: decideAt,
    answers: [
      {
        id: 'tonight-m1-has-tried-term-after-term-and',
        answer: 'Incident B: m1 starts term after term and never wins',
        reason:
          'That’s how basic Raft behaves. An Aeron member first checks who would vote for it, and doesn’t start a term if it can’t reach a majority.',
        on: 'm1, Incident B',
      },
      {
        id: 'a-month-ago-m1-has-not-even-tried',
        answer: 'Incident A: m1 never becomes a candidate',
        reason:
          'A member starts a term only when it knows that a majority could vote for it, and m1 has received nothing from m0.',
        isRight: true,
        on: 'm1, Incident A',
      },
      {
        id: 'you-cannot-tell-both-are-without-a-leader',
        answer: 'You can’t tell: neither has a leader',
        reason: 'That’s all that clients can see, but m1’s term tells the two apart.',
      },
    ],
  },
  choice: { at: decideAt, actions: ['Repair the link', 'Raise the timeout'] },
  precomputed,
  play({ at: action, isFixed }) {
    // BEGIN DISPLAYED CODE
    function status(member: Member) {
      let text = member.state;
      if (isFixed) text += ` ${member.candidateTermId}`;
      return text;
    }
    // END DISPLAYED CODE
    const runIncident = ({ name, truth, trouble }: (typeof incidents)[number]) => {
      const timings = { ...quick };
      const system = clusterSystem(auction, { timings });
      const script = `
        seed 17
        latency 1ms to 5ms
        at ${crashAt}ms stop m2
        at ${crashAt}ms ${trouble}`;
      const world = startScenario(system, parseScenario(script, system), { checks: false });
      const statuses = statusCheckTimes.map((at) => {
        world.run({ until: at });
        const { electionState, candidateTermId } = world.state('m1') as AeronMemberState;
        return { at, words: status({ state: electionState.toLowerCase(), candidateTermId }) };
      });
      world.run({ until: decideAt });
      const repairsLink = isFixed ? statuses.at(-1)!.words.endsWith(' 0') : action === 0;
      if (repairsLink) world.do({ kind: 'heal-all' });
      else timings.electionTimeout = 400;
      const hasLeader = () =>
        ['m0', 'm1'].some((name) => (world.state(name) as AeronMemberState).role === 'leader');
      world.run({ until: time[1], stopIf: () => (hasLeader() ? 'led' : undefined) });
      if (hasLeader()) statuses.push({ at: world.now, words: 'elected' });
      const isBroken = !hasLeader();
      world.run({ until: time[1] });
      return {
        ...{ name, truth, isBroken, seen: statuses, trace: world.trace() },
        outcome: isBroken ? 'Still no leader.' : 'A leader is elected.',
      };
    };
    const [incidentA, incidentB] = [runIncident(incidents[0]), runIncident(incidents[1])];
    return {
      isBroken: incidentA.isBroken || incidentB.isBroken,
      ...(incidentB.isBroken
        ? {
            headline: 'Repairing the link doesn’t help in incident B.',
            why: 'The status is the same in both incidents. But in B the link works, and the votes arrive after the ballot has timed out.',
          }
        : incidentA.isBroken
          ? {
              headline: 'A longer timeout doesn’t help in incident A.',
              why: 'Waiting longer for votes fixes incident B. Across a network partition, no message ever arrives.',
            }
          : {
              headline: 'With the term in the status, you can fix both incidents.',
              why: 'If candidateTermId stays at 0, m1 can’t reach a majority, so you repair the link. If it keeps rising, ballots are timing out, so you raise the election timeout.',
            }),
      draw: () =>
        stackScenarios(decideAt, [incidentA, incidentB], ({ trace, seen: statuses }) => {
          const { lanes, messages } = lanesFromTrace(trace, {
            names: { m1: 'm1' },
            time,
            level: {
              name: 'term',
              legend: 'm1’s term (candidateTermId)',
              of: (state) => Math.max(0, (state as AeronMemberState).candidateTermId),
              max: 24,
            },
          });
          return { lanes: [...lanes, { name: 'm1’s status', bands: bandsOf(statuses) }], messages };
        }),
    };
  },
} satisfies Demo;

interface Member {
  readonly state: string;
  readonly candidateTermId: number;
}

/** One band for each status, until it changes. */
const bandsOf = (
  statuses: readonly { readonly at: Time; readonly words: string }[],
): readonly LaneStateBand[] =>
  statuses
    .filter(({ words }, index) => words !== statuses[index - 1]?.words)
    .map(({ at, words }, index, all) => ({
      ...{ from: at, to: all[index + 1]?.at ?? time[1], words },
      ...(words === 'elected' ? { tone: 'good' } : { isUnsure: true }),
    }));
