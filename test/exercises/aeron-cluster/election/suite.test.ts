import { failRequirement } from '#suite';
import { it } from 'vitest';
import { nextBallotState, nextCanvassState, type LogEnd, type Vote } from '#exercise/aeron-cluster/election';

const end = (logLeadershipTermId: number, logPosition: number): LogEnd => ({
  logLeadershipTermId,
  logPosition,
});

/** Every list of these values for the other members, in clusters of 3, 5, 4, 2, 1 and 6. */
function everyCluster<Value>(values: Value[]): Value[][] {
  const lists = (length: number): Value[][] =>
    length === 0 ? [[]] : lists(length - 1).flatMap((list) => values.map((value) => [...list, value]));
  return [2, 4, 3, 1, 0, 5].flatMap(lists);
}

const timing = (timedOut: boolean) =>
  timedOut ? 'The timeout has passed.' : 'The timeout hasn’t passed yet.';

/** How many members support this one, including itself, and how many there are. */
interface Tally {
  support: number;
  members: number;
}

const isUnanimous = ({ support, members }: Tally) => support === members;
const isMajority = ({ support, members }: Tally) => 2 * support > members;

const ownLog = end(1, 960);
const supportingLogs = [ownLog, end(1, 896), end(0, 1_024)];
const canvasses = everyCluster([...supportingLogs, null, end(1, 1_024), end(2, 96)])
  .filter((logs) => logs.length < 5)
  .map((logs) => ({
    own: ownLog,
    logs,
    members: 1 + logs.length,
    support: 1 + logs.filter((log) => log && supportingLogs.includes(log)).length,
  }));

function checkCanvasses(
  cases: typeof canvasses,
  timedOut: boolean,
  expected: string,
  consequence: (tally: Tally) => string,
  requirement?: number,
): void {
  const describe = (log: LogEnd | null) =>
    log ? `term ${log.logLeadershipTermId}, position ${log.logPosition}` : 'no report';
  for (const { own, logs, ...tally } of cases) {
    const state = nextCanvassState(
      { ...own },
      logs.map((log) => log && { ...log }),
      timedOut,
    );
    if (state === expected) continue;
    failRequirement(
      requirement,
      [
        consequence(tally),
        `Its own log: ${describe(own)}`,
        ...logs.map((log) => `Another member: ${describe(log)}`),
        `${timing(timedOut)} Your next state is ${state}, and it should be ${expected}.`,
      ].join('\n'),
    );
  }
}

const ballots = everyCluster<Vote>(['yes', null, 'no']).map((votes) => ({
  votes,
  members: 1 + votes.length,
  support: 1 + votes.filter((vote) => vote === 'yes').length,
}));

function checkBallots(
  cases: typeof ballots,
  timedOut: boolean,
  expected: string,
  consequence: (tally: Tally, state: string) => string,
): void {
  for (const { votes, ...tally } of cases) {
    const state = nextBallotState([...votes], timedOut);
    if (state === expected) continue;
    failRequirement(
      timedOut && state === 'CANDIDATE_BALLOT' ? 4 : undefined,
      [
        consequence(tally, state),
        `The other members’ votes: ${votes.map((vote) => vote ?? 'missing').join(', ') || 'none, because it’s the only member'}`,
        `${timing(timedOut)} Your next state is ${state}, and it should be ${expected}.`,
      ].join('\n'),
    );
  }
}

const stuckInBallot = 'The ballot has timed out, but the candidate keeps waiting, so nobody can bid.';

it(
  'nominates a member as soon as it can count on all members',
  {
    meta: {
      requirement: 2,
      hint: [
        'In a new cluster, all logs are equal. Who could become the leader if equal weren’t enough?',
        'Count the member itself, and each reported log for which `compareLog(log, ownLog) <= 0`.',
      ],
    },
  },
  () => {
    const newCluster = { own: end(-1, 0), logs: [end(-1, 0), end(-1, 0)], members: 3, support: 3 };
    // After the timeout, only the comparison of the logs can be wrong.
    for (const timedOut of [true, false])
      checkCanvasses(
        [...canvasses.filter(isUnanimous), newCluster],
        timedOut,
        'NOMINATE',
        ({ members }) =>
          `Every member of this cluster of ${members} would vote for this one, but it doesn’t run, so nobody can bid.`,
        timedOut ? 1 : undefined,
      );
  },
);

it(
  'keeps canvassing until the timeout while another member could have a better log',
  {
    meta: {
      requirement: 2,
      hint: [
        'What do you know about the log of a member that hasn’t reported?',
        'Before the timeout, every other member must have reported a log that isn’t more up to date, according to `compareLog`.',
      ],
    },
  },
  () =>
    checkCanvasses(
      canvasses.filter((each) => !isUnanimous(each)),
      false,
      'CANVASS',
      ({ support, members }) =>
        `The member didn’t wait for the timeout, although it can count on only ${support} of ${members} members, and another could have a better log.`,
    ),
);

it(
  'nominates a member that can count on a majority after the timeout',
  {
    meta: {
      requirement: 3,
      hint: [
        'If the member with the best log has crashed, how long should the others wait for it?',
        'After the timeout, a majority (`> members / 2`, counting the member itself) is enough, even if another member reported a better log. That member might have crashed since.',
      ],
    },
  },
  () =>
    checkCanvasses(
      canvasses.filter(isMajority),
      true,
      'NOMINATE',
      ({ support, members }) =>
        `The member can count on ${support} of ${members} members, but it doesn’t run. If the rest have crashed, nobody can bid until they’re back.`,
    ),
);

it(
  'never nominates a member without a majority',
  {
    meta: {
      requirement: 1,
      hint: [
        'Is two of four a majority, and do the members that haven’t reported count toward the total?',
        'There are `otherLogs.length + 1` members, and the member needs more than half of them.',
      ],
    },
  },
  () =>
    checkCanvasses(
      canvasses.filter((each) => !isMajority(each)),
      true,
      'CANVASS',
      ({ support, members }) =>
        `The member stops canvassing although it can count on only ${support} of ${members} members, so it disrupts the others with a ballot that it can’t expect to win.`,
    ),
);

it(
  'ends a ballot early only if every member has voted yes',
  {
    meta: {
      requirement: 2,
      hint: [
        'In Raft, two of three votes win immediately. What could the third member still say here?',
        'If every other vote is yes, the candidate is elected. Otherwise it stays in `CANDIDATE_BALLOT` until the timeout, even after a no.',
      ],
    },
  },
  () => {
    checkBallots(
      ballots.filter(isUnanimous),
      false,
      'LEADER_LOG_REPLICATION',
      ({ members }) =>
        `The candidate has every vote in a cluster of ${members}, but it doesn’t take over, so nobody can bid yet.`,
    );
    checkBallots(
      ballots.filter((each) => !isUnanimous(each)),
      false,
      'CANDIDATE_BALLOT',
      ({ support, members }, state) =>
        state === 'LEADER_LOG_REPLICATION'
          ? `The candidate took over before the timeout with ${support} of ${members} votes, although another member could have a better log.`
          : `The candidate left the ballot early with ${support} of ${members} votes. Only a yes from every member ends a ballot before its timeout, even if it’s already lost.`,
    );
  },
);

it(
  'elects a candidate with a majority when the ballot times out',
  {
    meta: {
      requirement: 3,
      hint: [
        'The crashed leader never votes. Is a missing vote a vote against?',
        'Count the yes votes and the candidate’s own. After the timeout, more than half of all members is enough. Unlike in Java, `3 / 2` is 1.5, so test for `> members / 2`.',
      ],
    },
  },
  () =>
    checkBallots(
      ballots.filter((each) => isMajority(each) && !each.votes.includes('no')),
      true,
      'LEADER_LOG_REPLICATION',
      ({ support, members }) =>
        `The candidate has ${support} of ${members} votes and none against it, but it doesn’t take over, so nobody can bid.`,
    ),
);

it(
  'never elects a candidate without a majority',
  {
    meta: {
      requirement: 1,
      hint: [
        'Could the members that haven’t voted elect another leader in the meantime?',
        'A majority is more than half of all members, not of those that voted. Without one, return to `CANVASS`.',
      ],
    },
  },
  () =>
    checkBallots(
      ballots.filter((each) => !isMajority(each)),
      true,
      'CANVASS',
      ({ support, members }, state) =>
        state === 'LEADER_LOG_REPLICATION'
          ? `The candidate took over with ${support} of ${members} votes, so the other members could elect a second leader, and confirmed bids could be lost.`
          : stuckInBallot,
    ),
);

it(
  'doesn’t elect a candidate that has a vote against it',
  {
    meta: {
      requirement: 4,
      hint: [
        'What could a no say about that member’s log?',
        'After the timeout, return to `CANVASS` if any vote is no, whatever the others are.',
      ],
    },
  },
  () =>
    checkBallots(
      ballots.filter(({ votes }) => votes.includes('no')),
      true,
      'CANVASS',
      (_, state) =>
        state === 'LEADER_LOG_REPLICATION'
          ? 'The candidate took over although a member voted against it. That member could have a better log, whose last entries would be discarded.'
          : stuckInBallot,
    ),
);
