import { assertRequirement, clearHistory, dependentTest, failRequirement, recordStep } from '#suite';
import { it } from 'vitest';
import {
  advanceCommitIndex,
  loseBooking,
  type Cluster,
  type Leader,
  type Server,
} from '#exercise/raft/lost-booking';

const servers: readonly Server[] = ['n1', 'n2', 'n3'];

interface Entry {
  readonly term: number;
  readonly passenger: string;
}

type PerServer<Value> = Readonly<Record<Server, Value>>;

/** A Raft cluster without timers: a message is delivered when a step says so, and otherwise never. */
interface State {
  readonly term: number;
  readonly leader?: Server;
  readonly logs: PerServer<readonly Entry[]>;
  readonly matchIndex: PerServer<number>;
  readonly commitIndex: PerServer<number>;
  /** The entries that any leader has committed, and so confirmed to their passengers. */
  readonly confirmed: readonly Entry[];
  readonly violation?: string;
  readonly previous?: State;
  readonly step?: string;
  readonly isRejected?: boolean;
}

type CommitRule = (leader: Leader) => number;

const zeros = { n1: 0, n2: 0, n3: 0 };
const start: State = {
  term: 0,
  logs: { n1: [], n2: [], n3: [] },
  matchIndex: zeros,
  commitIndex: zeros,
  confirmed: [],
};

/** The starter code's rule. The learner's run uses this copy, so that it still works after the fix. */
const originalRule: CommitRule = ({ commitIndex, matchIndex }) => Math.max(commitIndex, ...matchIndex);

const lastTerm = (log: readonly Entry[]) => log.at(-1)?.term ?? 0;

/** The election restriction: why the voter rejects the candidate, if it does. */
function rejection({ logs }: State, candidate: Server, voter: Server): string | undefined {
  const [own, other] = [lastTerm(logs[voter]), lastTerm(logs[candidate])];
  if (own > other)
    return `its log ends in term ${own}, and ${candidate}’s ${other === 0 ? 'is empty' : `in term ${other}`}`;
  if (own === other && logs[voter].length > logs[candidate].length)
    return `both logs end in term ${own}, and its own is longer`;
  return undefined;
}

function elect(state: State, candidate: Server, voter: Server): State {
  const lost = state.confirmed.find((entry, at) => state.logs[candidate][at] !== entry);
  const term = state.term + 1;
  return {
    ...state,
    previous: state,
    step: `elect('${candidate}', '${voter}')`,
    term,
    leader: candidate,
    matchIndex: zeros,
    violation:
      state.violation ??
      (lost &&
        `${lost.passenger}’s seat was confirmed, but ${candidate} leads term ${term} without that booking.`),
  };
}

function book(state: State, passenger: string): State {
  const leader = state.leader!;
  const logs = { ...state.logs, [leader]: [...state.logs[leader], { term: state.term, passenger }] };
  return { ...state, previous: state, step: `book('${passenger}')`, logs };
}

function replicateTo(state: State, follower: Server, rule: CommitRule): State {
  const leader = state.leader!;
  const log = state.logs[leader];
  const lacking = log.findIndex((entry, at) => state.logs[follower][at] !== entry);
  const matchIndex = { ...state.matchIndex, [follower]: lacking < 0 ? log.length : lacking + 1 };
  const before = state.commitIndex[leader];
  const after = rule({
    currentTerm: state.term,
    commitIndex: before,
    log: log.map(({ term }, at) => ({ index: at + 1, term })),
    matchIndex: servers.filter((server) => server !== leader).map((server) => matchIndex[server]),
  });
  return {
    ...state,
    previous: state,
    step: `replicateTo('${follower}')`,
    logs: lacking < 0 ? state.logs : { ...state.logs, [follower]: log.slice(0, lacking + 1) },
    matchIndex,
    commitIndex: { ...state.commitIndex, [leader]: after },
    confirmed: after > state.confirmed.length ? log.slice(0, after) : state.confirmed,
    violation:
      state.violation ??
      (!Number.isInteger(after) || after > log.length
        ? `${leader} set its commitIndex to ${after}, but its log ends at index ${log.length}.`
        : after < before
          ? `${leader} took back a confirmed seat: its commitIndex fell from ${before} to ${after}.`
          : undefined),
  };
}

/** One sentence for each step that led to this state. */
function history(state: State): string[] {
  const { previous, step, leader, term, confirmed } = state;
  if (!previous) return [];
  if (state.isRejected) return [...history(previous), `\`${step}\` is REJECTED`];
  const added = confirmed.slice(previous.confirmed.length).map(({ passenger }) => passenger);
  if (term > previous.term) return [...history(previous), `\`${step}\`: ${leader} leads term ${term}`];
  return [...history(previous), `\`${step}\`${added.length > 0 ? ` COMMITS ${added.join(' and ')}` : ''}`];
}

function fail(state: State, consequence: string, requirement?: number): never {
  const logOf = (server: Server) =>
    state.logs[server].map(({ passenger, term }) => `${passenger} (term ${term})`).join(', ') || 'nothing';
  const logs = servers.map((server) => `${server} has ${logOf(server)}`).join('; ');
  if (state.previous) [...history(state), `Now ${logs}`].forEach(recordStep);
  return failRequirement(requirement, consequence);
}

/** A rejected call can have any arguments, because type errors are only warnings. */
const formatCall = (method: string, ...args: unknown[]) =>
  `${method}(${args.map((each) => (typeof each === 'string' ? `'${each}'` : String(each))).join(', ')})`;

function run(script: (cluster: Cluster) => void, rule: CommitRule): State {
  let state = start;
  const reject = (call: string, reason: string) =>
    fail({ ...state, previous: state, step: call, isRejected: true }, reason);
  const requireServer = (call: string, server: Server) =>
    servers.includes(server) || reject(call, `There is no server ${server}.`);
  const requireLeader = (call: string) =>
    state.leader ?? reject(call, 'There is no leader yet. Start with `elect`.');
  script({
    elect(candidate, voter) {
      const call = formatCall('elect', candidate, voter);
      for (const server of [candidate, voter]) requireServer(call, server);
      if (candidate === voter) reject(call, `${candidate} has its own vote already, and needs a second one.`);
      const reason = rejection(state, candidate, voter);
      if (reason) reject(call, `${voter} won’t vote for ${candidate}: ${reason}.`);
      state = elect(state, candidate, voter);
    },
    book(passenger) {
      requireLeader(formatCall('book', passenger));
      state = book(state, passenger);
    },
    replicateTo(follower) {
      const call = formatCall('replicateTo', follower);
      requireServer(call, follower);
      if (follower === requireLeader(call))
        reject(call, `${follower} is the leader. Replicate to a follower.`);
      state = replicateTo(state, follower, rule);
    },
  });
  return state;
}

/** Visits every state with up to five terms and three bookings, the shortest runs first. */
function* reachableStates(rule: CommitRule): Iterable<State> {
  const passengers = ['Ana', 'Ben', 'Cleo'];
  const queue = [{ state: elect(start, 'n1', 'n2'), booked: 0 }];
  const seen = new Set<string>();
  for (const { state, booked } of queue) {
    yield state;
    const visit = (next: State, nowBooked = booked) => {
      const { term, leader, logs, matchIndex, commitIndex, confirmed, violation } = next;
      const describe = (at: Server) =>
        `${logs[at].map((entry) => entry.term).join('')}/${at === leader ? 'L' : matchIndex[at]}/${commitIndex[at]}`;
      // Sorted, because the servers are interchangeable.
      const key = `${term} ${nowBooked} ${confirmed.length} ${violation} ${servers.map(describe).sort().join(' ')}`;
      if (!seen.has(key)) queue.push({ state: next, booked: nowBooked });
      seen.add(key);
    };
    if (booked < passengers.length) visit(book(state, passengers[booked]!), booked + 1);
    for (const server of servers) {
      if (server !== state.leader) visit(replicateTo(state, server, rule));
      const voter = servers.find((other) => other !== server && !rejection(state, server, other));
      if (voter && state.term < 5) visit(elect(state, server, voter));
    }
  }
}

it(
  'your run makes the original code lose a committed booking',
  {
    meta: {
      requirement: 1,
      hint: [
        'In the last election, a server that has the booking votes for one that doesn’t. What must be true of their last entries?',
        'The winner needs an entry from a later term than the booking. It can only get one while the booking isn’t on a majority yet.',
        'Let two leaders each append a booking and replicate nothing. Then bring the first leader back.',
      ],
    },
  },
  () => {
    const state = run(loseBooking, originalRule);
    if (state.violation) return;
    const last = state.confirmed.at(-1);
    if (!last) fail(state, 'No booking was committed, so nobody has been promised a seat yet.');
    const canLose = servers.some(
      (candidate) =>
        !state.logs[candidate].includes(last) &&
        servers.some((voter) => voter !== candidate && !rejection(state, candidate, voter)),
    );
    fail(
      state,
      canLose
        ? `${last.passenger}’s seat is confirmed and in danger, but not lost yet. Who can win the next election?`
        : `${last.passenger}’s seat is safe: no server that lacks the booking can win an election now.`,
    );
  },
);

// Any rule passes this on a run that doesn't expose the bug.
dependentTest(
  'with your fix, the same run loses nothing',
  {
    meta: {
      requirement: 2,
      hint: [
        'You can’t stop the last election. Which step promised too much?',
        'At the step marked COMMITS, compare the term of the booking with the term of the leader.',
      ],
    },
  },
  () => {
    const state = run(loseBooking, advanceCommitIndex);
    if (state.violation) fail(state, `${state.violation} Your run works, so now fix \`advanceCommitIndex\`.`);
  },
);

it(
  'commits a new booking as soon as two servers have it',
  {
    meta: {
      requirement: 3,
      hint: [
        'The leader has the booking too, but `matchIndex` lists only the two followers. Do you count the leader?',
        'Waiting for all three servers is safe, but then one crash stops every sale. Which entries are safe on two?',
      ],
    },
  },
  () => {
    for (const follower of ['n2', 'n3'] as const) {
      const state = run((cluster) => {
        cluster.elect('n1', follower);
        cluster.book('Ana');
        cluster.book('Ben');
        cluster.replicateTo(follower);
      }, advanceCommitIndex);
      if (state.confirmed.length === 0)
        fail(
          state,
          'Ana is still waiting, although two servers have her booking and the third might never return.',
        );
    }
  },
);

it(
  'commits an older booking together with a new one',
  {
    meta: {
      requirement: 3,
      hint: 'An older entry can’t be committed by counting its replicas. Does that have to stop you from looking at the entries after it?',
    },
  },
  () => {
    const state = run((cluster) => {
      cluster.elect('n1', 'n2');
      cluster.book('Ana');
      cluster.elect('n3', 'n2');
      cluster.elect('n1', 'n2');
      cluster.book('Ben');
      cluster.replicateTo('n2');
      cluster.replicateTo('n2');
    }, advanceCommitIndex);
    if (state.confirmed.length < 2)
      fail(
        state,
        'Ben is still waiting, although two servers have his booking and it’s from the current term.',
      );
  },
);

dependentTest(
  'no other run loses a committed booking either',
  {
    meta: {
      requirement: 2,
      hint: 'Find the step marked COMMITS. What does the follower’s log end in at that moment, and whom would it still vote for?',
    },
  },
  () => {
    // The learner's own run again, in later terms than the search reaches.
    const later = run((cluster) => {
      cluster.elect('n1', 'n2');
      cluster.elect('n1', 'n2');
      loseBooking(cluster);
    }, advanceCommitIndex);
    if (later.violation) fail(later, later.violation);

    for (const state of reachableStates(advanceCommitIndex)) {
      if (state.violation) fail(state, state.violation);
      const replicated = Math.max(...Object.values(state.matchIndex));
      const booking = state.logs[state.leader!][replicated - 1];
      if (booking?.term === state.term && state.commitIndex[state.leader!] < replicated)
        fail(
          state,
          `${booking.passenger} is still waiting, although two servers have that booking from the current term.`,
          3,
        );
    }
  },
);

it(
  'commits the right bookings in a longer log',
  {
    meta: {
      hint: [
        'Which is the last entry that the leader and one follower both have?',
        'If that entry is from the current term, commit up to it. If you sort the indexes, pass `(a, b) => a - b`: `sort()` alone puts 10 before 9.',
      ],
    },
  },
  () => {
    // The search above ends at three bookings, so its indexes have one digit.
    for (const { older, commitIndex, matchIndex } of [
      { older: 0, commitIndex: 8, matchIndex: [9, 2] },
      { older: 0, commitIndex: 9, matchIndex: [9, 10] },
      { older: 9, commitIndex: 0, matchIndex: [10, 0] },
    ]) {
      const log = Array.from({ length: 15 }, (_, at) => ({ index: at + 1, term: at < older ? 8 : 10 }));
      const replicated = Math.max(...matchIndex);
      clearHistory();
      recordStep(
        `The leader of term 10 has 15 bookings, and those from entry ${older + 1} on are from its term`,
      );
      recordStep(`Its \`commitIndex\` is ${commitIndex}, and \`matchIndex\` is [${matchIndex.join(', ')}]`);
      const after = advanceCommitIndex({ currentTerm: 10, commitIndex, log, matchIndex });
      recordStep(`\`advanceCommitIndex\` returns ${after}`);
      assertRequirement(
        3,
        after >= replicated,
        `The booking in entry ${replicated} isn’t confirmed, although two servers have it and it’s from the current term.`,
      );
      assertRequirement(
        2,
        after <= replicated,
        `The booking in entry ${replicated + 1} is confirmed, although only the leader has it. The next election can lose it.`,
      );
    }
  },
);
