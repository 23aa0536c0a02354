import { bandsFrom } from '../../../src/figures/lanes/bands.ts';
import { stackScenarios } from '../../../src/figures/lanes/stack-scenarios.ts';
import { parseScenario, startScenario, type Time } from '../../../src/sim/index.ts';
import { clusterSystem } from '../../../src/systems/aeron/cluster.ts';
import type { AeronMemberState } from '../../../src/systems/aeron/consensus/state.ts';
import { auction } from '../../../src/systems/aeron/services/auction.ts';
import { quick } from '../../../src/systems/aeron/timings.ts';
import type { Demo } from '../../../src/demos/demo.ts';
import precomputed from './stalled-aeron-election.demo.json' with { type: 'json' };

const crashAt = 700;
const decideAt = 3_500;
const time = [1_350, 5_000] as const;
/** When the operator checks the status. */
const statusCheckTimes: readonly Time[] = [1_350, 2_050, 2_750];
const lastCheckAt = 4_150;

const incidents = [
  { name: 'Incident A', truth: 'The link between the members is cut.', trouble: 'partition m0 | m1' },
  { name: 'Incident B', truth: 'The network is slow.', trouble: 'latency 60ms' },
] as const;

/** Two stalled elections report the same state. Only `candidateTermId` tells their causes apart. */
export default {
  title: 'Two stalled elections',
  description:
    'In two incidents, an Aeron cluster’s leader crashes, and Members 0 and 1 fail to elect a new one. Both times, Member 1’s status is “canvass”: it’s checking who would vote for it. Each time it does run for leader, its term rises.',
  time,
  prediction: {
    id: 'which-night',
    question: 'In one of the incidents, no messages get through between Members 0 and 1. Which one?',
    at: decideAt,
    answers: [
      {
        id: 'tonight-m1-has-tried-term-after-term-and',
        answer: 'Incident B: Member 1 starts term after term and never wins',
        reason:
          'That’s how basic Raft behaves. An Aeron member first checks who would vote for it, and doesn’t start a term if it can’t reach a majority.',
        on: 'Term, Incident B',
      },
      {
        id: 'a-month-ago-m1-has-not-even-tried',
        answer: 'Incident A: Member 1 never becomes a candidate',
        reason:
          'A member starts a term only when it knows that a majority could vote for it, and Member 1 has received nothing from Member 0.',
        isRight: true,
        on: 'Term, Incident A',
      },
      {
        id: 'you-cannot-tell-both-are-without-a-leader',
        answer: 'You can’t tell: neither has a leader',
        reason: 'That’s all that clients can see, but the term tells the two apart.',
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
      const checkStatus = (at: Time) => {
        world.run({ until: at });
        const { electionState, candidateTermId } = world.state('m1') as AeronMemberState;
        const words = status({ state: electionState.toLowerCase(), candidateTermId });
        return { at, words, term: candidateTermId };
      };
      const statuses = statusCheckTimes.map(checkStatus);
      world.run({ until: decideAt });
      const repairsLink = isFixed ? statuses.at(-1)!.words.endsWith(' 0') : action === 0;
      if (repairsLink) world.do({ kind: 'heal-all' });
      else timings.electionTimeout = 400;
      const hasLeader = () =>
        ['m0', 'm1'].some((name) => (world.state(name) as AeronMemberState).role === 'leader');
      const last = checkStatus(lastCheckAt);
      const isBroken = !hasLeader();
      if (!isBroken) last.words = 'leader elected';
      return {
        ...{ name, truth, isBroken, seen: [...statuses, last] },
        action: repairsLink ? 'link repaired' : 'timeout raised',
        outcome: isBroken ? 'Still no leader.' : 'A leader is elected.',
      };
    };
    const [incidentA, incidentB] = [runIncident(incidents[0]), runIncident(incidents[1])];
    return {
      isBroken: incidentA.isBroken || incidentB.isBroken,
      ...(incidentB.isBroken
        ? {
            headline: 'Repairing the link doesn’t help in incident B.',
            why: 'In A, the term stayed at 0 because the canvass couldn’t reach a majority. In B, it keeps rising: the link works, but the votes arrive after each ballot has timed out.',
          }
        : incidentA.isBroken
          ? {
              headline: 'A longer timeout doesn’t help in incident A.',
              why: 'Waiting longer for votes fixes incident B. Across a network partition, no message ever arrives.',
            }
          : {
              headline: 'With the term in the status, you can fix both incidents.',
              why: 'If candidateTermId stays at 0, Member 1 can’t reach a majority, so you repair the link. If it keeps rising, ballots are timing out, so you raise the election timeout.',
            }),
      draw: () =>
        stackScenarios(decideAt, [incidentA, incidentB], ({ seen, action }) => ({
          messages: [],
          lanes: [
            {
              name: 'Term',
              moments: [{ at: decideAt, words: action }],
              bands: bandsFrom(
                time,
                seen.map(({ at, term }) => [at, `term ${term}`]),
              ),
            },
            {
              name: 'Status',
              bands: bandsFrom(
                time,
                seen.map(({ at, words }) => [
                  at,
                  { words, tone: words === 'leader elected' ? 'good' : undefined },
                ]),
              ),
            },
          ],
        })),
    };
  },
} satisfies Demo;

interface Member {
  readonly state: string;
  readonly candidateTermId: number;
}
