import { assertRequirement } from '#suite';
import { expect, it } from 'vitest';
import { majoritySize, vote, type Balances } from '#exercise/state-machines/majority-vote';

/** A replica's position, and either Ana's balance or all balances. */
type Report = readonly [position: number, state: number | Record<string, number>];

const toBalances = (state: Report[1]): Balances =>
  new Map(Object.entries(typeof state === 'number' ? { Ana: state } : state));

const listAccounts = (state: Balances) => [...state].map(([account, euros]) => `${account} €${euros}`);

/** Equal states have the same text. */
const formatState = (state: Balances) => listAccounts(state).sort().join(', ') || 'no accounts';

const formatReport = ({ position, state }: { position: number; state: Balances }) =>
  `“${formatState(state)}” at position ${position}`;

/** The part of a decision that each of the task's three requirements is about. */
type Part = 'state' | 'suspects' | 'lagging';

/**
 * Checks the vote on these reports, up to this part of the decision. Earlier tests check the earlier parts for the same
 * reports, so that a bug fails a test of the requirement that it violates. Replicas are numbered from 1 by default.
 */
function checkVote(part: Part, group: readonly Report[], numbers = group.map((_, index) => index + 1)): void {
  const createReports = () =>
    group.map(([position, state], index) => ({
      replica: numbers[index]!,
      position,
      state: toBalances(state),
    }));
  const reports = createReports();
  // The history keeps each map's own order, because that can be what a solution gets wrong.
  const history = reports.map(
    ({ replica, position, state }) =>
      `Replica ${replica} reports “${listAccounts(state).join(', ') || 'no accounts'}” at position ${position}`,
  );
  /** The one that's being checked. */
  let requirement = 1;
  function check(isOk: unknown, sentence: string): asserts isOk {
    assertRequirement(requirement, isOk, [sentence, ...history].join('\n'));
  }
  const votesFor = (text: string) => reports.filter((report) => formatReport(report) === text).length;
  const majority = reports.find((report) => 2 * votesFor(formatReport(report)) > reports.length);

  const decision = vote(createReports());
  check(
    decision?.outcome === 'majority' || decision?.outcome === 'no-majority',
    'The bank gets no decision: `vote` must return an `outcome` of `majority` or `no-majority`.',
  );
  const listed = (list: number[], name: string) => {
    const problem = `The bank can’t tell which replicas you mean: \`${name}\` is ${JSON.stringify(list)}`;
    check(Array.isArray(list), `${problem}, which isn’t an array.`);
    for (const [index, each] of list.entries()) {
      check(typeof each === 'number', `${problem}, but it must contain only \`replica\` numbers.`);
      check(numbers.includes(each), `${problem}, but there’s no replica ${each}.`);
      check(list.indexOf(each) === index, `${problem}, which lists replica ${each} more than once.`);
    }
    return list;
  };

  if (decision.outcome === 'majority') {
    check(decision.state instanceof Map, 'The bank gets no balances: `state` must be a report’s `state`.');
    const accepted = formatReport(decision);
    check(
      2 * votesFor(accepted) > reports.length,
      `The voter accepts ${accepted}, which has only ${votesFor(accepted)} of ${reports.length} votes.`,
    );
    if (part === 'state') return;
    requirement = 2;
    const suspects = listed(decision.suspects, 'suspects');
    for (const report of reports) {
      const { replica, position } = report;
      const isComparable = position === decision.position;
      if (isComparable && formatReport(report) !== accepted)
        check(
          suspects.includes(replica),
          `Replica ${replica} keeps serving a wrong state: it contradicts the majority at position ${position}, but isn’t a suspect.`,
        );
      else
        check(
          !suspects.includes(replica),
          `Replica ${replica} is shut down as a suspect, although ${isComparable ? 'it agrees with the majority' : `it’s at position ${position}, and can’t be compared with the majority at ${decision.position}`}.`,
        );
    }
  } else if (majority) {
    const agreed = formatReport(majority);
    check(
      false,
      `Ana can’t get her money: the voter finds no majority, although ${votesFor(agreed)} of ${reports.length} replicas report ${agreed}.`,
    );
  }

  if (part !== 'lagging') return;
  requirement = 3;
  const mark = majority?.position ?? Math.max(...reports.map(({ position }) => position));
  const reference = majority ? `the majority is at ${mark}` : `the furthest replica is at ${mark}`;
  const lagging = listed(decision.lagging, 'lagging');
  for (const { replica, position } of reports)
    check(
      lagging.includes(replica) === position < mark,
      `Replica ${replica} ${position < mark ? 'isn’t' : 'is'} listed as lagging, although it’s at position ${position} and ${reference}.`,
    );
}

type Example = readonly [group: readonly Report[], numbers?: number[]];

// oxfmt-ignore
const examples = {
  unanimous: [[[[5, 95], [5, 95], [5, 95]]]],
  contradicted: [
    [[[5, 102], [5, 95], [5, 95]]],
    [[[5, 95], [5, 95], [5, 102]]],
    [[[5, 95], [5, 102], [5, 95], [5, 88], [5, 95]], [7, 3, 12, 0, 5]],
  ],
  behind: [
    [[[5, 95], [5, 95], [3, 115]]],
    [[[5, 95], [5, 95], [0, {}]], [2, 1, 0]],
  ],
  ahead: [
    [[[5, 95], [4, 175], [4, 175]]],
    [[[4, 175], [5, 95], [4, 175], [3, 115], [4, 175]]],
  ],
  noMajority: [
    [[[5, 102], [4, 175], [5, 95]]],
    [[[5, 102], [5, 95]]],
    [[[5, 102], [5, 102], [5, 95], [5, 95]]],
    [[[5, 102], [5, 102], [5, 95], [4, 175], [3, 115]]],
    [[[9, 95], [10, 95], [8, 40]]],
    // These differ, but not in a key without separators, account names or cents.
    [[[1, 11], [11, 1]]],
    [[[5, { Ana: 95 }], [5, { Ben: 95 }]]],
    [[[5, 95], [5, 95.01]]],
    [[[5, 95], [5, 95], [5, 95], [5, 102], [5, 102], [5, 102], [4, 175]]],
  ],
  twoAccounts: [
    [[[5, { Ana: 95, Ben: 27 }], [5, { Ana: 95, Ben: 20 }], [5, { Ben: 20, Ana: 95 }]]],
    [[[5, { Ana: 20, Ben: 95 }], [5, { Ana: 95, Ben: 20 }], [5, { Ana: 95, Ben: 20 }]]],
    [[[5, 95], [5, 95], [5, { Ana: 95, Ben: 0 }]]],
    [[[5, 95], [5, { Ana: 95, Ben: 0 }], [5, { Ana: 95, Ben: 0 }]]],
  ],
} satisfies Record<string, Example[]>;

function checkExamples(part: Part, ...kinds: (keyof typeof examples)[]): void {
  for (const example of kinds.flatMap((kind): Example[] => examples[kind])) checkVote(part, ...example);
}

it(
  'a majority is more than half of the group',
  {
    meta: {
      requirement: 1,
      hint: [
        'Could two groups of this size, with no replica in common, report different states?',
        'Halve the group, round down and add one. In JavaScript, `3 / 2` is 1.5, so use `Math.floor`.',
      ],
    },
  },
  () => {
    for (let size = 1; size <= 7; size++) {
      const [actual, expected] = [majoritySize(size), Math.floor(size / 2) + 1];
      expect(actual, `In a group of ${size}, the smallest majority is ${expected}, not ${actual}.`).toBe(
        expected,
      );
    }
  },
);

it(
  'accepts the state that all replicas report',
  {
    meta: {
      requirement: 1,
      hint: [
        'How do you find out that two reports have the same state? `===` and the keys of a `Map` compare objects by identity, unlike `equals` in Java.',
        'For each report, count the reports with the same position and `sameState`. Accept one that reaches `majoritySize`.',
      ],
    },
  },
  () => checkExamples('state', 'unanimous'),
);

it(
  'accepts nothing without a majority of the whole group',
  {
    meta: {
      requirement: 1,
      hint: [
        'Does your comparison tell different states apart, and different positions? Are the matching reports more than half of all the replicas?',
        'A vote needs the same position and `sameState`, and the threshold comes from `reports.length`. If nothing reaches it, return `no-majority`. `JSON.stringify` can’t replace `sameState`, because it turns every `Map` into `{}`.',
      ],
    },
  },
  () => checkExamples('state', 'noMajority'),
);

it(
  'accepts the majority’s state, whatever the others report',
  {
    meta: {
      requirement: 1,
      hint: [
        'Does the majority have to include the first report, or be at the highest position?',
        'Count the votes for every report, at every position.',
      ],
    },
  },
  () => checkExamples('state', 'contradicted', 'behind', 'ahead'),
);

it(
  'compares all accounts, in any order',
  {
    meta: {
      requirement: 1,
      hint: [
        'Does your comparison notice an extra account with €0, and ignore the order of the accounts?',
        'Use `sameState`. `JSON.stringify` turns every `Map` into `{}`.',
      ],
    },
  },
  () => checkExamples('state', 'twoAccounts'),
);

it(
  'suspects the replicas that contradict the majority',
  {
    meta: {
      requirement: 2,
      hint: [
        'Can the faulty replica be the first in the list? Can there be two?',
        'Find the majority first. Then collect the `replica` of every report that has its position and another state.',
      ],
    },
  },
  () => checkExamples('suspects', 'unanimous', 'contradicted', 'twoAccounts'),
);

it(
  'doesn’t suspect a replica at another position',
  {
    meta: {
      requirement: 2,
      hint: [
        'Do two different balances contradict each other if they follow different numbers of commands?',
        'Compare states only at the same position. A replica that’s behind or ahead of the majority can’t be judged.',
      ],
    },
  },
  () => checkExamples('suspects', 'behind', 'ahead'),
);

it(
  'lists the replicas behind the majority as lagging',
  {
    meta: {
      requirement: 3,
      hint: [
        'Which position do you compare with? Does the majority have to be at the highest one?',
        'A replica is lagging only if its position is lower than the majority’s.',
      ],
    },
  },
  () => checkExamples('lagging', 'behind', 'ahead', 'unanimous', 'contradicted'),
);

it(
  'without a majority, lists the replicas behind any other as lagging',
  {
    meta: {
      requirement: 3,
      hint: [
        'There’s no majority here. Which position do you compare with?',
        'List every replica that’s behind the highest position. Use `Math.max` for that: `sort()` orders numbers as text.',
      ],
    },
  },
  () => checkExamples('lagging', 'noMajority'),
);

it(
  'decides correctly for every group of up to five replicas',
  {
    meta: {
      hint: [
        'Work through these reports by hand. At which step does your code do something else?',
        'Position 0 and a bank without accounts count like any others. In JavaScript, `if (0)` is false.',
      ],
    },
  },
  () => {
    const possible = [0, 9, 10].flatMap((position): Report[] => [
      [position, {}],
      [position, 95],
    ]);
    let groups: Report[][] = [[]];
    for (let size = 1; size <= 5; size++) {
      // Each combination once, and in two orders. All orders would be slow for a solution that prints.
      groups = groups.flatMap((group) =>
        possible.slice(Math.max(0, possible.indexOf(group.at(-1)!))).map((report) => [...group, report]),
      );
      for (const group of groups) {
        const interleaved = [1, 0].flatMap((parity) => group.filter((_, at) => at % 2 === parity));
        checkVote('lagging', group.toReversed());
        // A replica's number needn't be its place in the list.
        checkVote('lagging', interleaved, [7, 0, 12, 3, 1].slice(0, size));
      }
    }
  },
);
