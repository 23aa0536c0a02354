import { eventsFrom } from '../../../src/figures/lanes/bands.ts';
import { lanesFromTrace } from '../../../src/figures/lanes/from-trace.ts';
import { stackScenarios } from '../../../src/figures/lanes/stack-scenarios.ts';
import type { Time } from '../../../src/sim/index.ts';
import { startRun } from '../../../src/figures/demos/start-run.ts';
import { clusterSystem } from '../../../src/systems/aeron/cluster.ts';
import type { AeronMemberState } from '../../../src/systems/aeron/consensus/state.ts';
import type { ConsensusMessage } from '../../../src/systems/aeron/messages.ts';
import { auction } from '../../../src/systems/aeron/services/auction.ts';
import { defaultTimings } from '../../../src/systems/aeron/timings.ts';
import type { Demo } from '../../../src/figures/demos/demo.ts';
import precomputed from './stalled-aeron-election.demo.json' with { type: 'json' };

const crashAt = 700;
const decideAt = 3_500;
const time = [1_300, 4_900] as const;
/** When the operator checks the status. */
const statusCheckTimes: readonly Time[] = [1_350, 2_050, 2_750];
const lastCheckAt = 4_150;

const incidents = [
  {
    name: 'Incident A',
    description: 'The link is cut, so the canvass finds no majority.',
    fault: 'partition m0 | m1',
  },
  {
    name: 'Incident B',
    description: 'The link is slow: a vote takes 120 ms, and a ballot lasts 100.',
    fault: 'latency 60ms',
  },
] as const;

/** Two stalled elections report the same state. Only `candidateTermId` tells their causes apart. */
export default {
  title: 'Two stalled elections',
  description:
    'In two incidents, an Aeron cluster’s leader crashes, and Members 0 and 1 fail to elect a new one. You check Member 1 four times. Its status “canvass” means that it’s asking who would vote for it. Each ballot, a round of voting, raises the term by one.',
  time,
  prediction: {
    id: 'which-night',
    question: 'In one of the incidents, no messages get through between Members 0 and 1. Which one?',
    at: decideAt,
    answers: [
      {
        id: 'incident-b',
        answer: 'Incident B: Member 1 starts term after term and never wins',
        reason:
          'That’s how basic Raft behaves. An Aeron member first checks who would vote for it, and doesn’t start a term if it can’t reach a majority.',
        on: 'Member 1, Incident B',
      },
      {
        id: 'incident-a',
        answer: 'Incident A: Member 1 never becomes a candidate',
        reason:
          'A member starts a term only when it knows that a majority could vote for it, and Member 1 has received nothing from Member 0.',
        isRight: true,
        on: 'Member 1, Incident A',
      },
      {
        id: 'you-cannot-tell-both-are-without-a-leader',
        answer: 'You can’t tell: neither has a leader',
        reason: 'That’s all that clients can see, but the term tells the two apart.',
      },
    ],
  },
  choice: { at: decideAt, actions: ['Repair the link', 'Raise the timeout'] },
  legend: { message: 'vote request' },
  precomputed,
  play({ at: action, isFixed }) {
    // BEGIN DISPLAYED CODE
    function status(member: Member) {
      let text = member.state;
      if (isFixed) text += ` ${member.candidateTermId}`;
      return text;
    }
    // END DISPLAYED CODE
    const runIncident = ({ name, description, fault }: (typeof incidents)[number]) => {
      const timings = { ...defaultTimings };
      const system = clusterSystem(auction, { timings });
      const script = `
        seed 17
        latency 1ms to 5ms
        at ${crashAt}ms stop m2
        at ${crashAt}ms ${fault}`;
      const world = startRun(system, script);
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
      const last = checkStatus(lastCheckAt);
      const isBroken = ['m0', 'm1'].every(
        (name) => (world.state(name) as AeronMemberState).role !== 'leader',
      );
      if (!isBroken) last.words = 'done';
      world.run({ until: time[1] });
      return {
        ...{ name, description, isBroken, trace: world.trace(), seen: [...statuses, last] },
        action: repairsLink ? 'link repair' : 'longer timeout',
        outcome: isBroken ? 'Still no leader.' : 'A leader is elected.',
      };
    };
    const [incidentA, incidentB] = [runIncident(incidents[0]), runIncident(incidents[1])];
    return {
      isBroken: incidentA.isBroken || incidentB.isBroken,
      ...(incidentB.isBroken
        ? {
            headline: 'Repairing the link doesn’t help in incident B.',
            why: 'In A, the canvass found no majority, so no ballot started and the term stayed at 0. In B, there’s nothing to repair: the canvass succeeds, but each vote arrives after its ballot has timed out, and the next ballot raises the term.',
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
        stackScenarios(isFixed ? undefined : decideAt, [incidentA, incidentB], ({ seen, action, trace }) => {
          const { lanes, messages } = lanesFromTrace(trace, {
            names: { m0: 'Member 0', m1: 'Member 1' },
            time,
            cellsOfState(state) {
              const { role, electionState } = state as AeronMemberState;
              return role === 'leader' || electionState === 'CLOSED'
                ? { words: role, tone: role }
                : 'no leader';
            },
            labelMessage: (message) =>
              (message as ConsensusMessage).kind === 'RequestVote' ? '' : undefined,
          });
          const terms = eventsFrom(
            time,
            seen.map(({ at, term }) => [at, `term ${term}`]),
          );
          return {
            messages,
            lanes: [
              { ...lanes[0]!, moments: [{ at: decideAt, words: action }] },
              { ...lanes[1]!, bands: terms },
              {
                name: 'Status',
                bands: eventsFrom(
                  time,
                  seen.map(({ at, words }) => [at, words]),
                ),
              },
            ],
          };
        }),
    };
  },
} satisfies Demo;

interface Member {
  readonly state: string;
  readonly candidateTermId: number;
}
