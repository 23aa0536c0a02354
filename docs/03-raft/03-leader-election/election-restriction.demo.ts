import { buildSequence } from '../../../src/figures/sequence/build-sequence.ts';
import { omitRows } from '../../../src/figures/sequence/omit-rows.ts';
import type { Sequence, SequenceRow } from '../../../src/figures/sequence/types.ts';
import { subjectOf } from '../../../src/lib/text/subject.ts';
import type { Time, Trace } from '../../../src/sim/index.ts';
import { startRun } from '../../../src/figures/demos/start-run.ts';
import { isUpToDate } from '../../../src/systems/raft/election.ts';
import { raftSystem, type VoteRequest, type Message, type Server } from '../../../src/systems/raft/index.ts';
import type { Demo } from '../../../src/figures/demos/demo.ts';
import { raftDescription } from '../../../src/systems/raft/description/index.ts';
import precomputed from './election-restriction.demo.json' with { type: 'json' };

const servers = ['n1', 'n2', 'n3', 'n4', 'n5'];
const crashAt = 418;
/** Entry 1 is n1's no-op. */
const depositIndex = 2;
const time = [300, 690] as const;

/** Without the election restriction, the server that missed a deposit also missed the heartbeats, so it times out first and wins. */
export default {
  title: 'An election without the election restriction',
  simplification: 'Real Raft voters compare logs. These don’t: each votes for the first candidate that asks.',
  description:
    'Ana deposits €50 while the link from the leader, n1, to n5 is failing. Then n1 crashes. A follower starts an election when it hasn’t received a heartbeat for a while.',
  time,
  prediction: {
    id: 'first-to-ask',
    question: 'n1 has crashed, and voters don’t compare logs. Which server becomes the leader?',
    at: crashAt + 6,
    answers: [
      ...['n2', 'n3', 'n4'].map((name) => ({
        id: name,
        answer: `${name}, which has the deposit`,
        reason: `${name} would be a safe choice, but its timer is still running when n5 requests its vote.`,
      })),
      {
        id: 'n5',
        answer: 'n5, which doesn’t have the deposit',
        reason: 'n5 has received no heartbeat since its link failed, so its election timer expires first.',
        isRight: true,
      },
    ],
  },
  fault: {
    label: 'Link n1–n5 fails',
    instruction: 'Drag the link failure to save the deposit.',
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
          function grantVote(request: VoteRequest) {
            if (isFixed && !isUpToDate(request, log)) return false;
            return votedFor === null;
          }
          // END DISPLAYED CODE
          return candidate.term >= currentTerm && (votedFor === name || grantVote(candidate));
        },
      },
    });
    const world = startRun(system, scriptOf(at, seed));
    world.run({ until: 1_500 });
    const trace = world.trace();
    const firstTimeout = trace.events.find(
      (event) => event.kind === 'timer' && event.timer === 'election' && event.at > crashAt,
    );
    const first = firstTimeout && 'node' in firstTimeout ? firstTimeout.node : '';
    const elected = trace.events.find(
      (event) =>
        'state' in event && event.at > crashAt && (event.state as Member | undefined)?.role.kind === 'leader',
    ) as { readonly at: Time; readonly node: string; readonly state: Member };
    const isLost = !hasDeposit(elected.state);
    const { node: leader } = elected;
    return {
      isBroken: isLost,
      headline: isLost ? 'Ana’s confirmed deposit is lost.' : 'Ana’s deposit survives.',
      why: isLost
        ? `${leader} doesn’t have the deposit, but it ${first === leader ? 'times out first and ' : ''}wins. The others then copy its log.`
        : first === leader
          ? `${leader} times out first and wins, and it has the deposit.`
          : `${first} times out first but doesn’t get three votes. ${leader} wins, and it has the deposit.`,
      draw: () => sequenceOf(trace, elected.at + 20),
    };
  },
} satisfies Demo;

type Member = Server<unknown, unknown>;

const hasDeposit = ({ log }: Member): boolean => log.entries.some(({ kind }) => kind === 'command');

function sequenceOf(trace: Trace, until: Time): Sequence {
  const sequence = buildSequence(trace, raftDescription, {
    columns: Object.fromEntries(servers.map((name) => [name, name])),
    from: time[0],
    until,
    state({ role }, state, node) {
      const server = state as Member;
      const isCommitted = node === 'n1' && server.commitIndex >= depositIndex;
      return { role, cells: hasDeposit(server) ? [{ label: '€50', isCommitted }] : [] };
    },
    label(flight) {
      const message = flight.message as Message<unknown, unknown>;
      if (message.kind === 'RequestVote') return 'RequestVote';
      if (message.kind !== 'AppendEntries') return undefined;
      if (flight.from !== 'n1') return 'copy my log';
      return message.entries.length > 0 ? 'append €50' : 'heartbeat';
    },
    // Of n1's heartbeats, only a lost one matters.
    showsMessage: ({ from, message, end }) =>
      from === 'n1' && !end?.lost && (message as { entries?: unknown[] }).entries?.length === 0
        ? false
        : undefined,
    note: (event) => (event.kind === 'deliver' && event.from === 'ana' ? 'deposit' : undefined),
    caption: captionOf,
  });
  // What the new leader sends matters only if it deletes the deposit.
  return omitRows(sequence, ({ at, label }) => at > crashAt && !/vote|timeout/i.test(label));
}

function captionOf({ label, caption, steps }: SequenceRow): string {
  if (label === 'deposit') return 'Ana deposits €50. n1 appends the deposit to its log.';
  if (steps.some(({ before, after }) => after.cells?.[0]?.isCommitted && !before.cells?.[0]?.isCommitted))
    return 'A majority has the deposit, so n1 commits it and confirms it to Ana.';
  const truncations = steps.filter(({ before, after }) => before.cells!.length > after.cells!.length);
  if (truncations.length === 0) return caption.replaceAll('“ana+50”', 'the deposit');
  const subject = subjectOf(truncations.map(({ node }) => node).toSorted());
  return `A follower’s log must match the leader’s, so ${subject.name} ${subject.verb('deletes')} the deposit.`;
}

const scriptOf = (cut: Time, seed: number): string => `
  seed ${seed === 0 ? 4 : seed + 4}
  latency 10ms
  fire election of n1
  ${seed === 0 ? '' : 'at 345ms latency 5ms to 20ms'}
  ${seed === 0 ? '' : 'at 345ms latency 5ms to 60ms on n1 -> n5'}
  at 355ms client ana sends add ana 50 to n1
  at ${cut}ms cut n1 -> n5
  at ${crashAt}ms crash n1`;
