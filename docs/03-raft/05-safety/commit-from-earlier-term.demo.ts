import { buildSequence } from '../../../src/figures/sequence/build-sequence.ts';
import type { Time, Trace } from '../../../src/sim/index.ts';
import { startRun } from '../../../src/figures/demos/start-run.ts';
import { formatList } from '../../../src/lib/text/format-list.ts';
import { raftSystem, termAt, type Message, type Server } from '../../../src/systems/raft/index.ts';
import type { MessageFlight } from '../../../src/figures/cluster-state.ts';
import { omitRows } from '../../../src/figures/sequence/omit-rows.ts';
import { subjectOf } from '../../../src/lib/text/subject.ts';
import type { NodeStep, Sequence, SequenceRow } from '../../../src/figures/sequence/types.ts';
import { lastTerm } from '../../../src/systems/raft/log.ts';
import type { Demo } from '../../../src/figures/demos/demo.ts';
import { raftDescription } from '../../../src/systems/raft/description/index.ts';
import type { VisibleState } from '../../../src/sim/trace/description.ts';
import precomputed from './commit-from-earlier-term.demo.json' with { type: 'json' };

const servers = ['n1', 'n2', 'n3', 'n4', 'n5'];
/** The index of Ana's booking in the log. */
const booking = 2;
/** n1 is the leader of term 3, and hasn't yet replicated the booking to n3. */
const startAt = 178;
const end = 300;

type RaftMessage = Message<unknown, unknown>;

/** Figure 8 of the Raft paper: a leader counts replicas of an entry from an earlier term, and the entry is lost. */
export default {
  title: 'Committing an entry from an earlier term',
  simplification:
    'Unlike in real Raft, this leader commits any entry that a majority has stored, whatever its term.',
  description:
    'Ana’s booking is an entry from term 1. n1 now leads term 3, can’t reach n4, and copies the booking to a third server. A server’s “last term” is that of its last log entry: it denies its vote to a candidate whose last term is lower.',
  time: [startAt, end],
  fault: {
    label: 'n1 crashes',
    instruction: 'Drag n1’s crash later to save the booking.',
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
        advanceCommit(log, commitIndex, term, matchIndexes) {
          // BEGIN DISPLAYED CODE
          function canCommit(index: number) {
            if (isFixed && termAt(log, index) !== term) return false;
            return replicas(index) > servers.length / 2;
          }
          // END DISPLAYED CODE
          const replicas = (index: number) => matchIndexes.filter((last) => last >= index).length;
          let last = log.base.index + log.entries.length;
          while (last > commitIndex && !canCommit(last)) last--;
          return Math.max(last, commitIndex);
        },
      },
    });
    const world = startRun(system, scriptOf(at, seed));
    const n1 = () => world.state('n1') as Server<unknown, unknown>;
    world.run({ until: at });
    const isCommitted = n1().commitIndex >= booking;
    world.run({ until: end + 30 });
    const { events } = world.trace();
    const votes = events.flatMap((event) => {
      if (event.kind !== 'send' || event.to !== 'n5' || event.at < at) return [];
      const message = messageOf(event);
      return message.kind === 'RequestVoteReply' && message.voteGranted ? [event.node] : [];
    });
    const leader = servers.find((name) => {
      const { role, currentTerm } = world.state(name) as Server<unknown, unknown>;
      return world.status(name) === 'up' && role.kind === 'leader' && currentTerm > 3;
    });
    const isLost = leader === 'n5';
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
            why: ['n2', 'n3'].every((name) => lastTermOf(world.state(name)) === 3)
              ? 'n5 doesn’t get three votes, because n2 and n3 both have n1’s entry from term 3.'
              : 'n5 doesn’t win its election in this run, so nothing overwrites the booking.',
          }),
      draw: () => sequenceOf(world.trace()),
    };
  },
} satisfies Demo;

/** The two facts about a log that decide the outcome: its last term, which voters compare, and whether it has the booking. */
const summaryOf = ({ log, role, commitIndex }: Server<unknown, unknown>): VisibleState => ({
  text: `last term ${lastTerm(log)}`,
  cells:
    termAt(log, booking) === 1
      ? [{ label: 'booking', isCommitted: role.kind === 'leader' && commitIndex >= booking }]
      : [],
});

const lastTermOf = (state: unknown) => lastTerm((state as Server<unknown, unknown>).log);
const messageOf = ({ message }: { readonly message: unknown }) => message as RaftMessage;
const deletesBooking = ({ before, after }: NodeStep) => before.cells!.length > after.cells!.length;

function sequenceOf(trace: Trace): Sequence {
  // n5's timer fires twice in a row, because its first term may already be taken. Only the last try is drawn.
  const { term } = messageOf(
    trace.events
      .filter((event) => event.kind === 'send')
      .findLast((event) => messageOf(event).kind === 'RequestVote')!,
  );
  const labelOf = (flight: MessageFlight): string | undefined => {
    const message = messageOf(flight);
    if (flight.end?.lost === 'down') return undefined;
    switch (message.kind) {
      case 'AppendEntries': {
        const entryTerm = message.entries[0]?.term;
        if (entryTerm === undefined) return undefined;
        return entryTerm === 1 ? 'append booking' : `append term-${entryTerm} entry`;
      }
      case 'AppendEntriesReply':
        return message.success && flight.from === 'n3' && flight.to === 'n1' ? 'ack' : undefined;
      case 'RequestVote':
        return message.term === term ? `RequestVote, last term ${message.lastLogTerm}` : undefined;
      case 'RequestVoteReply':
        return message.term === term ? `vote ${message.voteGranted ? 'granted' : 'denied'}` : undefined;
      default:
        return undefined;
    }
  };
  const sequence = buildSequence(trace, raftDescription, {
    columns: Object.fromEntries(servers.map((name) => [name, name])),
    from: startAt,
    state: ({ role }, state) => ({ role, ...summaryOf(state as Server<unknown, unknown>) }),
    label: labelOf,
    showsMessage: (flight) => labelOf(flight) !== undefined,
    caption: captionOf,
  });
  // The figure ends with the loss of the booking, or with the election if there is none.
  const isLast = ({ label, steps }: SequenceRow) => label.startsWith('vote') || steps.some(deletesBooking);
  const rows = sequence.rows.slice(0, sequence.rows.findLastIndex(isLast) + 1);
  // An append that changes nothing matters only if it's the one that would have saved the booking.
  const n3 = servers.indexOf('n3');
  const missed = rows.find(
    ({ label, arrows: [arrow], before }) =>
      label === 'append term-3 entry' &&
      arrow!.end === 'lost' &&
      arrow!.to === n3 &&
      before[n3]!.text === 'last term 1',
  );
  return omitRows(
    { ...sequence, rows },
    (row) => row.kind === 'local' || (row.label.startsWith('append') && row !== missed),
  );
}

function captionOf({ kind, label, steps, after, caption }: SequenceRow): string | undefined {
  if (label === 'vote granted') return caption.replace('“seat=14”', 'the booking');
  const subject = (test: (step: NodeStep) => boolean) => {
    const names = steps.filter(test).map(({ node }) => node);
    return names.length > 0 ? subjectOf(names.toSorted()) : undefined;
  };
  const truncating = subject(deletesBooking);
  if (truncating)
    return `${truncating.name} must match the new leader’s log, so ${truncating.it} ${truncating.verb('deletes')} the booking.`;
  if (kind === 'start') return 'n5 restarts. It has an entry from term 2, but not the booking.';
  if (label === '' && steps[0]!.before.role === 'candidate' && steps[0]!.message?.from === 'n1')
    return 'A last message from n1 reaches n5, which becomes a follower again.';
  if (label === 'timeout') return 'n5’s election timer fires, so it asks for votes.';
  if (label === 'append booking')
    return `n3 stores the booking. ${after.filter(({ cells }) => cells!.length > 0).length} of 5 servers now have it.`;
  if (label === 'ack') {
    const { commitIndex } = steps[0]!.observed!.after as Server<unknown, unknown>;
    if (commitIndex < booking)
      return 'A majority has the booking, but it’s from term 1, so n1 doesn’t commit it yet.';
    return commitIndex === booking
      ? 'A majority has the booking, so n1 commits it, although it’s from term 1.'
      : 'A majority has the entry from term 3, so n1 commits it, and with it everything before it.';
  }
  if (label.startsWith('append')) {
    const storing = subject(({ before, after }) => before.text !== after.text);
    if (steps.length === 0)
      return 'The entry from term 3 that n1 had sent to n3 is lost, so n3’s last term stays 1.';
    if (!storing) return undefined;
    const lagging = subject(
      ({ node, before, after }) => node === 'n3' && before === after && label.includes('3'),
    );
    return `${storing.name} ${storing.verb('stores')} the entry.${lagging ? ' n3 can’t yet: it lacks the booking, which comes first.' : ''}`;
  }
  const votes = ({ effects }: NodeStep) =>
    effects.some(
      (effect) => effect.kind === 'send' && (effect.message as { voteGranted?: boolean }).voteGranted,
    );
  // The standard caption explains a vote that the last terms don't decide.
  if (
    !label.startsWith('RequestVote') ||
    steps.some((step) => votes(step) !== lastTermOf(step.observed!.after) < 2)
  )
    return undefined;
  const [voters, rejecting] = [subject(votes), subject((step) => !votes(step))];
  return [
    rejecting &&
      `${rejecting.name} ${rejecting.verb('denies', 'deny')} the vote: ${rejecting.its} last term, 3, is higher than n5’s.`,
    voters && `${voters.name} ${voters.verb('votes')} for n5: ${voters.its} last term, 1, is lower.`,
  ]
    .filter(Boolean)
    .join(' ');
}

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
