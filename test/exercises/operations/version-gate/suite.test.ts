import { failWithCause, shortSequences } from '#suite';
import { it } from 'vitest';
import { Ledger, type Entry } from '#exercise/operations/version-gate';

const pay: Entry = { kind: 'pay', cents: 130 };
const announce = (member: string, release: number): Entry => ({ kind: 'announce', member, release });
const activate = (version: number): Entry => ({ kind: 'activate', version });

const cluster = ['n1', 'n2', 'n3'];
const upgradeAll = (release: number) => cluster.map((member) => announce(member, release));

function formatEntry(entry: Entry): string {
  if (entry.kind === 'announce') return `${entry.member} announces release ${entry.release}`;
  if (entry.kind === 'pay' && entry !== pay) return `Ana pays a larger amount, ${entry.cents}¢`;
  return entry.kind === 'pay' ? 'Ana pays' : `The operator submits “activate ${entry.version}”`;
}

/** Under version N, the fee is N cents, or ten times that for a large payment. */
const feeFor = (cents: number, version: number) => (cents >= 1000 ? 10 * version : version);

/** Applies the log to a new replica with this release. */
function replay(log: readonly Entry[], release: number, members = cluster): void {
  const ledger = new Ledger([...members], {
    number: release,
    feeFor: (cents, version) => feeFor(cents, Math.min(version, release)),
  });
  const announced = new Map(members.map((member) => [member, 1]));
  let version = 1;
  let why = 'nothing has been activated';

  for (const [index, entry] of log.entries()) {
    const fail = (sentence: string, cause?: unknown) =>
      failWithCause(
        [
          sentence,
          `A replica with release ${release} starts, in a cluster of ${members.join(', ')}`,
          ...log.slice(0, index + 1).map(formatEntry),
        ].join('\n'),
        cause,
      );
    if (entry.kind === 'announce') announced.set(entry.member, entry.release);
    if (entry.kind === 'activate' && entry.version !== version) {
      const [member, oldest] = [...announced].sort(([, one], [, other]) => one - other)[0]!;
      if (entry.version < version) why = 'the version never decreases';
      else if (entry.version > oldest)
        why = `${member} had release ${oldest} when the operator asked for version ${entry.version}`;
      else [version, why] = [entry.version, 'every member supported it when the operator activated it'];
    }

    const before = ledger.totalFees;
    try {
      ledger.apply({ ...entry });
    } catch (error) {
      if (version > release) {
        if (ledger.totalFees !== before)
          fail(
            `A replica with release ${release} stops too late: it has already booked ${ledger.totalFees - before}¢, although it doesn’t have version ${version}.`,
          );
        return;
      }
      if (error instanceof TypeError || error instanceof ReferenceError) throw error;
      fail(
        `A replica with release ${release} stops, although it supports the active version, ${version}.`,
        error,
      );
    }
    const fee = ledger.totalFees - before;
    if (entry.kind !== 'pay') {
      if (fee !== 0)
        fail(`The total of the fees changes from ${before}¢ to ${ledger.totalFees}¢, although nobody paid.`);
    } else if (version > release)
      fail(
        `A replica with release ${release} diverges silently: it books ${fee}¢ where the others book ${version}¢. It doesn’t have version ${version}, and should have stopped.`,
      );
    else if (fee !== feeFor(entry.cents, version))
      fail(
        `Ana’s receipt says ${feeFor(entry.cents, version)}¢, but this replica books ${fee}¢. Version ${version} is active, because ${why}.`,
      );
  }
}

it(
  'charges the old fee until the new version is activated',
  {
    meta: {
      requirement: 1,
      hint: [
        'An upgraded server replays the log from its first entry. Which version was active then, and what may change it?',
        'Start at version 1, whatever is installed. Change the version only for an `activate` entry.',
      ],
    },
  },
  () => {
    for (const release of [1, 2]) replay([pay, ...upgradeAll(2), pay], release);
  },
);

it(
  'charges the new fee from the activation on',
  {
    meta: {
      requirement: 1,
      hint: [
        'Which version does the operator ask for, and do members with an even newer release support it?',
        'Activate exactly `entry.version`, if every member’s release is at least that.',
      ],
    },
  },
  () => {
    replay([pay, ...upgradeAll(2), pay, activate(2), pay], 2);
    replay([...upgradeAll(3), activate(2), pay, activate(3), pay], 3);
    replay([announce('n1', 10), announce('n2', 9), announce('n3', 10), activate(9), pay], 10);
  },
);

it(
  'ignores an activation until every member supports the version',
  {
    meta: {
      requirement: 2,
      hint: [
        'How many members have to apply the payments that follow?',
        'Require all members, not a majority. An ignored `activate` has no effect, now or later, and doesn’t stop a replica either.',
      ],
    },
  },
  () => {
    for (const release of [2, 1]) {
      replay([announce('n3', 2), announce('n2', 2), activate(2), pay, announce('n1', 2), pay], release);
      replay([announce('n3', 2), announce('n3', 2), announce('n3', 2), activate(2), pay], release);
    }
    replay([announce('n1', 10), announce('n2', 9), announce('n3', 10), activate(10), pay], 10);
  },
);

it(
  'ignores an activation after a member has been rolled back',
  {
    meta: {
      requirement: 2,
      hint: [
        'What does `releases` say about n2 after it has gone back to release 1?',
        'Store the release that a member announced last, even if it’s lower.',
      ],
    },
  },
  () => {
    replay([...upgradeAll(2), announce('n2', 1), activate(2), pay, announce('n2', 2), activate(2), pay], 2);
    replay([...upgradeAll(3), activate(2), announce('n2', 1), activate(3), pay], 3);
  },
);

it(
  'never goes back to an older version',
  {
    meta: {
      requirement: 3,
      hint: [
        'Every member supports version 1. Is that enough to activate it?',
        'Ignore an `activate` for a version below the active one, and never change the version for an announcement.',
      ],
    },
  },
  () => replay([...upgradeAll(2), activate(2), pay, activate(1), pay, announce('n2', 1), pay], 2),
);

it(
  'stops a replica that’s rolled back after the activation',
  {
    meta: {
      requirement: 4,
      hint: [
        'What does `feeFor` do with a version that this release doesn’t have?',
        'Activate a version whatever is installed here. Before you charge a fee, `throw new Error(…)` if it’s above `installed.number`.',
      ],
    },
  },
  () => replay([pay, ...upgradeAll(2), pay, activate(2), pay], 1),
);

it(
  'charges the right fees for every log of up to four announcements and activations',
  {
    meta: {
      hint: [
        'Follow the list with your code. What are `releases` and `activeVersion` after each entry?',
        'Neither may depend on `installed`, which only decides whether this replica has to stop.',
      ],
    },
  },
  () => {
    const members = ['n1', 'n2'];
    const entries = [1, 2, 3].flatMap((number) => [
      activate(number),
      ...members.map((member) => announce(member, number)),
    ]);
    let logs: Entry[][] = [[]];
    for (let length = 1; length <= 4; length++) {
      logs = logs.flatMap((log) => entries.map((entry) => [...log, entry]));
      for (const log of logs) for (const release of [3, 2]) replay([...log, pay], release, members);
    }
  },
);

it(
  'charges each payment the fee for its own amount',
  {
    meta: {
      requirement: 1,
      hint: 'Do all payments have the same fee? Call `feeFor` for each, with `entry.cents` and the active version, and add the result to `totalFees`.',
    },
  },
  () => replay([pay, { kind: 'pay', cents: 1300 }, pay, pay], 1),
);

it(
  'keeps the active version through short sequences of rollbacks and activations',
  {
    meta: {
      requirement: 3,
      hint: 'Can a rollback undo an activation? An announcement changes only `releases`. Ignore an `activate` unless its version is higher than the active one, and every member supports it.',
    },
  },
  () => {
    const upgrade = [announce('n1', 2), announce('n2', 2), activate(2)];
    const entries = [
      pay,
      announce('n1', 1),
      announce('n2', 1),
      announce('n2', 3),
      ...[1, 2, 3].map(activate),
    ];
    for (const log of shortSequences(entries, { maxLength: 3, maxPerLength: 343 }))
      replay([...upgrade, ...log, pay], 2, ['n1', 'n2']);
  },
);
