import { compareLog, nextCanvassState, type LogEnd } from '#solution/aeron-cluster/election';
import { handleAppendEntries } from '#solution/raft/append-entries';
import { ClientSessions } from '#solution/raft/client-sessions';
import { handleRequestVote, type RequestVote, type Voter } from '#solution/raft/request-vote';
import { vote } from '#solution/state-machines/majority-vote';
import { PartitionLeader } from '#solution/total-ordering/high-watermark';
import { onRequest, recover } from '#solution/total-ordering/sequencer';
import type { Random } from '../../sim/random.ts';
import { conflictAt } from '../../systems/raft/append-entries.ts';
import { advanceCommit } from '../../systems/raft/commit.ts';
import { quorumValue } from '../../systems/raft/majority.ts';
import { progressAfter } from '../../systems/raft/progress.ts';
import { receive } from '../../systems/ordering/lamport.ts';
import { commitPosition } from '../../systems/ordering/quorum/commit-position.ts';
import { onMessage, type Receiver } from '../../systems/ordering/sequenced/receiver.ts';
import {
  randomBetween,
  formatList,
  serverNames,
  randomLogTerms,
  randomLogPair,
  type GeneratedQuestion,
  type QuestionGenerator,
} from './generate-question.ts';

const entries = (terms: readonly number[]) => terms.map((term, at) => ({ term, command: `c${at + 1}` }));
const raftLog = (terms: readonly number[]) => ({
  base: { index: 0, term: 0 },
  entries: terms.map((term) => ({ term, kind: 'no-op' as const })),
});
const describeLog = (terms: readonly number[]) =>
  terms.length === 1 ? `one entry from term ${terms[0]}` : `entries with terms ${formatList(terms)}`;
const entriesUpTo = (index: number) =>
  index === 0 ? 'nothing' : index === 1 ? 'entry 1' : `entries 1 to ${index}`;

/** Numeric choices. Adds `right + 1` if there are fewer than two distinct distractors. */
function numbers(right: number, others: readonly number[]) {
  const needsMoreChoices = new Set(others.filter((other) => other !== right)).size < 2;
  return { right: String(right), wrong: [...others, ...(needsMoreChoices ? [right + 1] : [])].map(String) };
}

const voteRejections = {
  term: 'No: the request is from an older term',
  vote: 'No: it has already voted for another candidate',
  log: 'No: its own log is more up to date',
} as const;

function voteQuestion(random: Random): GeneratedQuestion | undefined {
  const { one, other } = randomLogPair(random);
  const [own, theirs] = random.chance(0.5) ? [one, other] : [other, one];
  const voter: Voter = {
    currentTerm: randomBetween(random, 4, 6),
    votedFor: random.pick([null, null, 'n1', 'n2']),
    log: entries(own),
    commitIndex: 0,
  };
  const request: RequestVote = {
    term: randomBetween(random, 4, 7),
    lastLogIndex: theirs.length,
    lastLogTerm: theirs.at(-1)!,
  };
  const isGranted = (voter: Voter, request: RequestVote) =>
    handleRequestVote(voter, 'n1', request).reply.voteGranted;
  // A candidate starts a new term, so it has no entry from that term.
  if (request.lastLogTerm >= request.term) return undefined;
  // The logs explain an earlier vote for n1 only if this is a retry of a request that n3 granted.
  const isRetry = request.term === voter.currentTerm && isGranted(voter, request);
  if (voter.votedFor === 'n1' && !isRetry) return undefined;
  // Find each rule that blocks the vote by itself. If two rules do, there is no single correct answer.
  const reasons = [
    isGranted(voter, request) && 'Yes',
    isGranted(voter, { ...request, term: Math.max(request.term, voter.currentTerm) }) && voteRejections.term,
    isGranted({ ...voter, votedFor: null }, request) && voteRejections.vote,
    isGranted({ ...voter, log: [] }, request) && voteRejections.log,
  ].filter((reason) => reason !== false);
  const [right] = reasons;
  if (right === undefined || (right !== 'Yes' && reasons.length > 1)) return undefined;
  return {
    facts: [
      ['n3', `is in term ${voter.currentTerm} and has ${describeLog(own)}`],
      [
        'n3’s vote',
        voter.votedFor === null ? 'not yet cast in this term' : `cast for ${voter.votedFor} in this term`,
      ],
      ['n1', `requests a vote in term ${request.term} and has ${describeLog(theirs)}`],
    ],
    question: 'Does n3 grant n1 its vote?',
    right,
    wrong: ['Yes', ...Object.values(voteRejections)],
    explanation:
      'A server votes at most once per term and rejects requests from older terms. The candidate’s log must also be at least as up to date as its own: compare the last terms first, and then the lengths.',
  };
}

function commitIndexQuestion(random: Random): GeneratedQuestion | undefined {
  const terms = randomLogTerms(random, randomBetween(random, 4, 7), 3);
  const [, ...others] = serverNames;
  const matchIndex = Object.fromEntries(others.map((each) => [each, randomBetween(random, 0, terms.length)]));
  const commitIndex = randomBetween(random, 0, 1);
  const reached = [terms.length, ...Object.values(matchIndex)];
  const majority = quorumValue(reached);
  // A committed entry is always on a majority.
  if (majority < commitIndex) return undefined;
  const right = advanceCommit(raftLog(terms), commitIndex, 3, reached);
  return {
    facts: [
      ['n1', `is the leader in term 3 and has ${describeLog(terms)}`],
      ['followers', others.map((each) => `${each} has ${entriesUpTo(matchIndex[each]!)}`).join('; ')],
      ['committed', commitIndex === 0 ? 'nothing yet' : 'entry 1'],
    ],
    question: 'What is n1’s commit index now? (0 means that nothing is committed.)',
    ...numbers(right, [majority, terms.length, Math.max(...Object.values(matchIndex)), commitIndex]),
    explanation:
      majority === right
        ? right === 0
          ? 'No entry is stored on a majority (at least three of the five servers) yet.'
          : `A majority (at least three of the five servers) has ${entriesUpTo(right)}.`
        : `A majority (at least three of the five servers) has ${entriesUpTo(majority)}, but entry ${majority} isn’t from term 3. A leader commits by counting replicas only for entries from its current term.`,
  };
}

function appendEntriesQuestion(random: Random): GeneratedQuestion {
  const { one: own, other: leader } = randomLogPair(random);
  const prevLogIndex = randomBetween(random, 0, leader.length - 1);
  const prevLogTerm = leader[prevLogIndex - 1] ?? 0;
  const sent = leader.slice(prevLogIndex, prevLogIndex + randomBetween(random, 1, 2));
  const follower = { currentTerm: 4, votedFor: null, log: entries(own), commitIndex: 0 };
  const request = { term: 4, prevLogIndex, prevLogTerm, entries: entries(sent), leaderCommit: 0 };
  const reply = handleAppendEntries(follower, request);
  const inTerms = (terms: readonly number[]) => terms.join(' ');
  return {
    facts: [
      ['follower', `has ${describeLog(own)}`],
      ['leader', `sends ${describeLog(sent)}`],
      ['preceding entry', prevLogIndex === 0 ? 'none' : `index ${prevLogIndex}, term ${prevLogTerm}`],
    ],
    question: 'What are the terms of the entries in the follower’s log afterward?',
    right: inTerms(follower.log.map(({ term }) => term)),
    wrong: [
      inTerms([...own.slice(0, prevLogIndex), ...sent]),
      inTerms([...own, ...sent]),
      inTerms(own),
      inTerms(own.slice(0, prevLogIndex)),
    ],
    explanation: reply.success
      ? 'The consistency check passes. The follower deletes an entry only if its term conflicts with a new one, and then deletes everything after it too.'
      : 'The consistency check fails: the preceding entry is missing from the follower’s log or has a different term. The follower rejects the request and leaves its log unchanged.',
  };
}

function logRepairQuestion(random: Random): GeneratedQuestion | undefined {
  const { one: follower, other: leader } = randomLogPair(random);
  const prevLogIndex = leader.length;
  if (follower[prevLogIndex - 1] === leader.at(-1)) return undefined;
  const conflict = conflictAt(raftLog(follower), prevLogIndex);
  const progress = { nextIndex: prevLogIndex + 1, matchIndex: 0 };
  const { nextIndex } = progressAfter(raftLog(leader), progress, { success: false, conflict });
  return {
    facts: [
      ['leader', `has ${describeLog(leader)}`],
      ['follower', `has ${describeLog(follower)}`],
      [
        'heartbeat',
        `has prevLogIndex ${prevLogIndex} and prevLogTerm ${leader.at(-1)}, and the follower rejects it`,
      ],
    ],
    question: 'Using the follower’s conflict hint, which entry does the leader send next?',
    ...numbers(nextIndex, [conflict.index, prevLogIndex, prevLogIndex + 1, 1, follower.length]),
    explanation:
      conflict.term === null
        ? 'The follower’s log is too short, so the leader resumes right after the follower’s last entry.'
        : `The follower’s entry at that index is from term ${conflict.term}, and its first entry from that term is at index ${conflict.index}. If the leader has entries from that term, it resumes after the last of them. Otherwise, it resumes at index ${conflict.index}.`,
  };
}

function clientSessionQuestion(random: Random): GeneratedQuestion {
  const [first, second] = [randomBetween(random, 1, 9) * 10, randomBetween(random, 1, 9) * 10];
  const [request, cents] = random.pick([
    [1, first],
    [2, second],
    [2, second],
    [3, first],
  ] as const);
  let balance = 0;
  const sessions = new ClientSessions(
    { pay: ({ euros }) => ({ status: 'paid', balance: (balance += euros) }) },
    1,
  );
  const clientId = sessions.applyRegistration(1);
  sessions.applyPayment(2, { clientId, seq: 1, euros: first });
  sessions.applyPayment(3, { clientId, seq: 2, euros: second });
  const result = sessions.applyPayment(4, { clientId, seq: request, euros: cents });
  const answer =
    result.status === 'rejected' ? 'The request is rejected' : `The balance is ${result.balance}`;
  const sum = first + second;
  return {
    facts: [
      ['Ana', 'starts with a balance of 0, and one client sends all her requests'],
      ['applied', `request 1: deposit ${first}. Request 2: deposit ${second}`],
      ['next entry', `request ${request}: deposit ${cents}`],
    ],
    question: 'Which response does the client get?',
    right: answer,
    wrong: [
      'The request is rejected',
      `The balance is ${sum}`,
      `The balance is ${sum + cents}`,
      `The balance is ${first}`,
    ],
    explanation:
      'Each request takes effect once. A higher sequence number is applied, a retry of the latest request gets the stored response, and a lower number is rejected because the client has moved on.',
  };
}

function lamportClockQuestion(random: Random): GeneratedQuestion {
  const [own, sent] = [randomBetween(random, 1, 20), randomBetween(random, 1, 20)];
  return {
    facts: [
      ['p', `has a Lamport clock at ${own}`],
      ['message', `arrives with timestamp ${sent}`],
    ],
    question: 'What is p’s clock after it receives the message?',
    ...numbers(receive({ process: 'p', time: own }, { process: 'q', time: sent }).time, [
      own + 1,
      sent + 1,
      Math.max(own, sent),
      Math.max(own, sent) + 2,
      own + sent,
    ]),
    explanation:
      'Receiving a message happens after it was sent and after all of p’s earlier events, so the clock becomes the larger of the two values, plus one.',
  };
}

function quorumCommitQuestion(random: Random): GeneratedQuestion {
  const members = serverNames.slice(0, random.pick([3, 4, 5]));
  const positions = members.map(() => randomBetween(random, 1, 9) * 10);
  const end = Math.max(...positions);
  const acknowledged = Object.fromEntries(
    members.slice(1).map((each, index) => [each, positions[index + 1]!]),
  );
  const sorted = [end, ...positions.slice(1)].toSorted((one, other) => other - one);
  return {
    facts: [
      [
        'n1',
        `is the leader of ${members.length} nodes (including itself), and its log ends at position ${end}`,
      ],
      [
        'followers',
        Object.entries(acknowledged)
          .map(([each, at]) => `${each} has stored up to ${at}`)
          .join(', '),
      ],
    ],
    question: 'What is the commit position?',
    ...numbers(commitPosition({ self: 'n1', members, end, acknowledged, commit: 0 }), [
      ...sorted,
      0,
      end + 10,
    ]),
    explanation: `A majority of ${members.length} nodes is ${Math.floor(members.length / 2) + 1}, counting the leader. The commit position is the highest position that a majority has stored.`,
  };
}

function deliveryQuestion(random: Random): GeneratedQuestion | undefined {
  const next = randomBetween(random, 3, 9);
  const waiting = [next + 1, next + 2, next + 3, next + 4].filter(() => random.chance(0.5));
  const arrives = random.pick([next, next, next + 1, next - 1]);
  if (waiting.length === 0 || waiting.includes(arrives)) return undefined;
  const messages = waiting.map((sequence) => ({ sequence, command: '' }));
  const receiver: Receiver = { next, highest: waiting.at(-1)!, buffered: messages };
  const delivered = onMessage(receiver, { sequence: arrives, command: '' }).effects.flatMap((effect) =>
    effect.kind === 'deliver' ? [effect.message.sequence] : [],
  );
  return {
    facts: [
      ['state machine', `has received all messages up to ${next - 1}`],
      ['buffered', formatList(waiting)],
      ['new arrival', `message ${arrives}`],
    ],
    question: 'Which messages are delivered to the state machine now?',
    right: formatList(delivered),
    wrong: [
      formatList([arrives]),
      formatList([arrives, ...waiting].toSorted((one, other) => one - other)),
      'none',
      formatList([next, next + 1]),
    ],
    explanation:
      'Each message is delivered once, in order and without gaps. Messages after a gap stay in the buffer.',
  };
}

function sequencerQuestion(random: Random): GeneratedQuestion {
  const requests = Array.from({ length: randomBetween(random, 3, 5) }, () => ({
    client: random.pick(['ana', 'bo']),
    id: randomBetween(random, 1, 2),
    command: '',
  }));
  let sequencer = recover([]);
  let number = 0;
  for (const request of requests) {
    const step = onRequest(sequencer, request);
    sequencer = step.state;
    number = step.effects[0]!.entry.sequence;
  }
  const last = requests.at(-1)!;
  return {
    facts: [
      ['requests (client and ID)', requests.map(({ client, id }) => `${client} ${id}`).join(', ')],
      ['sequencer', 'numbers from 1, and receives the requests in this order'],
    ],
    question: `Which sequence number does the last request (${last.client} ${last.id}) get?`,
    ...numbers(number, [requests.length, sequencer.nextSequence, sequencer.nextSequence - 1, last.id]),
    explanation:
      'A request is a duplicate if it has the same client and request ID as an earlier one. A duplicate keeps its original sequence number, and a new request gets the next one.',
  };
}

function highWatermarkQuestion(random: Random): GeneratedQuestion | undefined {
  const [leader, ...followers] = ['b1', 'b2', 'b3', 'b4'];
  const ends = Object.fromEntries(followers.map((each) => [each, randomBetween(random, 1, 8)]));
  const isr = [leader!, ...followers.filter(() => random.chance(0.6))];
  const length = randomBetween(random, 8, 10);
  // With the leader alone, the answer would depend on min.insync.replicas.
  if (isr.length === 1) return undefined;
  const partition = new PartitionLeader();
  partition.onIsrChange(isr);
  for (let offset = 0; offset < length; offset++) partition.append('');
  for (const follower of followers) partition.onFollowerFetch(follower, ends[follower]!);
  const sorted = [length, ...Object.values(ends)].toSorted((one, other) => one - other);
  return {
    facts: [
      ['b1', `is the partition’s leader and has ${length} records`],
      ['followers', followers.map((each) => `${each} has ${ends[each]}`).join(', ')],
      ['in-sync replicas', formatList(isr)],
    ],
    question: 'How many records can a consumer read?',
    ...numbers(partition.read(0).length, sorted),
    explanation:
      'Consumers can read up to the high watermark: the end of the shortest log among the in-sync replicas, including the leader. Other replicas don’t count.',
  };
}

function faultyReplicaQuestion(random: Random): GeneratedQuestion {
  const reports = [1, 2, 3, 4, 5].map((replica) => ({
    replica,
    position: random.pick([70, 70, 70, 60]),
    state: new Map([['Ana', random.pick([10, 10, 10, 12])]]),
  }));
  const decision = vote(reports);
  const differ = reports.filter(({ state }) => state.get('Ana') !== 10).map(({ replica }) => replica);
  const behind = reports.filter(({ position }) => position < 70).map(({ replica }) => replica);
  const none = 'None: a state has a majority, and no replica contradicts it';
  const describe = (replicas: readonly number[]) => (replicas.length === 0 ? none : formatList(replicas));
  const open = 'None: no state has a majority';
  return {
    facts: reports.map(({ replica, position, state }) => [
      `replica ${replica}`,
      `at position ${position}, Ana’s balance is ${state.get('Ana')}`,
    ]),
    question: 'Which replicas does the vote identify as faulty?',
    right: decision.outcome === 'majority' ? describe(decision.suspects) : open,
    wrong: [open, describe(differ), describe(behind), none],
    explanation:
      'A majority of all replicas must report the same state at the same position. A replica with a different state at that position is faulty. A replica at another position can’t be compared. Without a majority, the voter suspects nobody.',
  };
}

function fencingQuestion(random: Random): GeneratedQuestion {
  const tokens = Array.from({ length: 3 }, () => randomBetween(random, 2, 6));
  const kinds = tokens.map(() => random.pick(['read', 'write'] as const));
  const isRejected = tokens[2]! < Math.max(...tokens);
  return {
    facts: tokens.map((token, index) => [
      `request ${index + 1}`,
      `a ${kinds[index]} with fencing token ${token}`,
    ]),
    question: 'What does the database do with request 3?',
    right: isRejected ? 'It rejects it' : 'It executes it',
    wrong: ['It rejects it', 'It executes it'],
    explanation:
      'The database remembers the highest token it has seen in any read or write, and rejects every request with a lower one.',
  };
}

function readYourWritesQuestion(random: Random): GeneratedQuestion {
  const [shown, wanted, timeoutMs] = [
    randomBetween(random, 3, 6),
    randomBetween(random, 3, 7),
    random.pick([0, 500]),
  ];
  const ifBehind = timeoutMs === 0 ? 'not-yet' : 'waits';
  const answers = {
    answer: 'It returns the data immediately',
    'not-yet': 'It responds “not yet” immediately',
    waits: 'It waits',
  };
  return {
    facts: [
      ['read model', `has reached position ${shown}`],
      ['query', `requires position ${wanted} or later, with a timeout of ${timeoutMs} ms`],
    ],
    question: 'How does the read side handle the query?',
    right: answers[shown >= wanted ? 'answer' : ifBehind],
    wrong: Object.values(answers),
    explanation:
      'If the read model has reached the required position, the query gets its data immediately. Otherwise, it waits for that position until its timeout, so a timeout of 0 means an immediate “not yet”.',
  };
}

function nominationQuestion(random: Random): GeneratedQuestion {
  const end = (): LogEnd => ({
    logLeadershipTermId: randomBetween(random, 2, 3),
    logPosition: randomBetween(random, 6, 8) * 64,
  });
  const own = end();
  const others = [random.chance(0.3) ? null : end(), random.chance(0.3) ? null : end()];
  const isOver = random.chance(0.5);
  const describe = (log: LogEnd | null) =>
    log ? `term ${log.logLeadershipTermId}, position ${log.logPosition}` : 'hasn’t reported its log';
  const better = others.filter((log) => log && compareLog(log, own) > 0).length;
  const answers = { NOMINATE: 'It nominates itself', CANVASS: 'It keeps canvassing' };
  return {
    facts: [
      ['member 0', describe(own)],
      ['member 1', describe(others[0]!)],
      ['member 2', describe(others[1]!)],
      ['canvass timeout', isOver ? 'expired' : 'not expired yet'],
    ],
    question: 'What does member 0 do?',
    right: answers[nextCanvassState(own, others, isOver)],
    wrong: Object.values(answers),
    explanation: `${better === 0 ? 'None' : better} of the reported logs ${better > 1 ? 'are' : 'is'} more up to date than member 0’s. Before the timeout, it nominates itself only if every member has reported and none is ahead of it. After the timeout, a majority is enough, counting itself.`,
  };
}

const changeRejections = {
  'more-than-one-server': 'No: it changes more than one server',
  'latest-not-committed': 'No: the previous change isn’t committed',
  'nothing-committed-in-term': 'No: the leader hasn’t committed an entry in its term',
} as const;

function membershipQuestion(random: Random): GeneratedQuestion | undefined {
  const fourth = random.pick(['n4', 'n5', 'n6']);
  const members = ['n1', 'n2', 'n3'];
  const next = random.pick([
    [...members, fourth],
    members.slice(0, 2),
    ['n1', 'n2', fourth],
    [...members, fourth, 'n7'],
  ]);
  const currentTerm = randomBetween(random, 4, 7);
  const commitIndex = randomBetween(random, 2, 3);
  const changesSeveral = next.includes(fourth) && next.length !== members.length + 1;
  // Two reasons to reject would make two answers correct.
  if (changesSeveral && commitIndex < 3) return undefined;
  const [change, noOp] = [`members ${formatList(members)}`, `no-op from term ${currentTerm}`];
  const [second, third, waitsFor] = random.pick([
    [change, noOp, 'nothing-committed-in-term'],
    [noOp, change, 'latest-not-committed'],
  ] as const);
  const rejection = changesSeveral ? 'more-than-one-server' : commitIndex < 3 && waitsFor;
  return {
    facts: [
      ['n1’s log', `1: no-op from term ${currentTerm - 1}. 2: ${second}. 3: ${third}`],
      ['n1', `is the leader in term ${currentTerm} and has committed up to entry ${commitIndex}`],
      ['operator', `wants to change the members to ${formatList(next)}`],
    ],
    question: 'Can n1 append this change now?',
    right: rejection ? changeRejections[rejection] : 'Yes',
    wrong: ['Yes', ...Object.values(changeRejections)],
    explanation:
      'A change can add or remove only one server. The previous change must be committed first, and so must an entry from the leader’s current term.',
  };
}

function readIndexQuestion(random: Random): GeneratedQuestion | undefined {
  const terms = randomLogTerms(random, randomBetween(random, 5, 8), 4);
  const firstOfTerm = terms.indexOf(4) + 1;
  if (firstOfTerm === 0) return undefined;
  const [commitIndex, lastApplied] = [randomBetween(random, 2, terms.length), randomBetween(random, 1, 2)];
  return {
    facts: [
      ['n1', `is the leader in term 4 and has ${describeLog(terms)}`],
      ['committed', `up to entry ${commitIndex}, as far as n1 knows`],
      ['applied', `up to entry ${lastApplied}`],
    ],
    question: 'Up to which index must n1 apply the log before it serves a read?',
    ...numbers(Math.max(commitIndex, firstOfTerm), [commitIndex, firstOfTerm, terms.length, lastApplied]),
    explanation: `The read index is the commit index or the first entry of n1’s own term (entry ${firstOfTerm}), whichever is higher. Until that entry is committed, n1 might not know everything that earlier leaders committed.`,
  };
}

/** All question generators, in lesson order. An ID must never change, because results are stored under it. */
export const questionGenerators: readonly QuestionGenerator[] = [
  { id: 'state-machines/majority-vote#?suspect', make: faultyReplicaQuestion },
  { id: 'total-ordering/lamport-clock#?time', make: lamportClockQuestion },
  { id: 'total-ordering/in-order-delivery#?delivered', make: deliveryQuestion },
  { id: 'total-ordering/sequencer#?number', make: sequencerQuestion },
  { id: 'total-ordering/high-watermark#?readable', make: highWatermarkQuestion },
  { id: 'total-ordering/quorum-commit#?position', make: quorumCommitQuestion },
  { id: 'raft/request-vote#?vote', make: voteQuestion },
  { id: 'raft/append-entries#?log', make: appendEntriesQuestion },
  { id: 'raft/replicate-log#?next', make: logRepairQuestion },
  { id: 'raft/lost-booking#?committed', make: commitIndexQuestion },
  { id: 'raft/client-sessions#?answer', make: clientSessionQuestion },
  { id: 'raft/read-index#?index', make: readIndexQuestion },
  { id: 'raft/membership-change#?allowed', make: membershipQuestion },
  { id: 'aeron-cluster/election#?nominates', make: nominationQuestion },
  { id: 'events/read-your-writes#?gate', make: readYourWritesQuestion },
  { id: 'beyond-the-log/fencing#?refused', make: fencingQuestion },
];
