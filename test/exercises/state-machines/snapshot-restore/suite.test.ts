import { assertRequirement, manyCalls, recordStep, reloadSolution, shortSequences } from '#suite';
import { assert, it } from 'vitest';
import {
  applyPayment,
  newLedger,
  recover,
  restore,
  takeSnapshot,
  type Ledger,
  type Payment,
} from '#exercise/state-machines/snapshot-restore';

const pay = (id: number, account: string, euros: number): Payment => ({ id, account, cents: 100 * euros });

/** Entries 4 and 7 are retries. Ben's balance is 0 after entry 5, and then negative. */
const week = [
  pay(1, 'Ana', 100),
  pay(2, 'Ana', -30),
  pay(9, 'Ben', 20),
  pay(2, 'Ana', -30),
  pay(4, 'Ben', -20),
  pay(0, 'Ben', -5),
  pay(9, 'Ben', 20),
  pay(5, 'Ana', 5),
];

const formatPayment = ({ id, account, cents }: Payment, isRetry: boolean) =>
  `Payment ${id}, ${cents < 0 ? '−' : '+'}€${Math.abs(cents) / 100} for ${account}${isRetry ? ' (a retry)' : ''}`;

const formatBalances = ({ balances }: Pick<Ledger, 'balances'>) =>
  [...balances]
    .map(([account, cents]) => `${account} €${cents / 100}`)
    .sort()
    .join(', ') || 'no accounts';

function ledgerAfter(log: readonly Payment[]): Ledger {
  const ledger = newLedger();
  for (const payment of log) applyPayment(ledger, { ...payment });
  return ledger;
}

/**
 * Compares a ledger with one that applied `before` without a restart, and then applies `after` to both.
 *
 * @param event what happened to the ledger after `before`, for the history
 */
function compare(ledger: Ledger, before: readonly Payment[], event: string, after: readonly Payment[]): void {
  const expected = ledgerAfter(before);
  const history =
    before.length > 20
      ? [`${before.length} payments are applied`]
      : before.map((payment, index) =>
          formatPayment(payment, before.findIndex(({ id }) => id === payment.id) < index),
        );
  history.push(event);
  const check = (isOk: boolean, sentence: string) => assert(isOk, [sentence, ...history].join('\n'));
  check(
    ledger?.balances instanceof Map,
    'The replica can’t start: it needs a `Ledger`, whose `balances` is a `Map`.',
  );
  const checkBalances = (cause: string) =>
    check(
      formatBalances(ledger) === formatBalances(expected),
      `${cause}This replica has ${formatBalances(ledger)}, and the others have ${formatBalances(expected)}.`,
    );
  checkBalances('');
  check(
    ledger.position === expected.position,
    `This replica reports position ${ledger.position} after ${before.length} log entries, so it can’t find its place in the log.`,
  );
  const applied = new Set(before.map(({ id }) => id));
  for (const payment of after) {
    const isRetry = applied.has(payment.id);
    applied.add(payment.id);
    history.push(formatPayment(payment, isRetry));
    const [receipt, expectedReceipt] = [ledger, expected].map((each) => applyPayment(each, { ...payment }));
    checkBalances(isRetry ? `${payment.account}’s payment ${payment.id} was applied twice. ` : '');
    check(
      receipt === expectedReceipt,
      `${payment.account} gets receipt ${receipt} for payment ${payment.id} from this replica, and receipt ${expectedReceipt} from the others.`,
    );
  }
}

const restart = 'The replica takes a snapshot, and restarts from it';

function checkRestart(before: readonly Payment[], after: readonly Payment[]): void {
  const snapshot = takeSnapshot(ledgerAfter(before));
  assert(typeof snapshot === 'string', 'The snapshot can’t be written to a file, because it isn’t a string.');
  compare(restore(snapshot), before, restart, after);
}

it(
  'restores the position and the balances',
  {
    meta: {
      requirement: 1,
      hint: [
        'Does `restore` read the same fields that `takeSnapshot` writes?',
        'Save a `Map` as `[...map]`, and read it back with `new Map(pairs)`. Keep every balance, even 0.',
      ],
    },
  },
  () => {
    for (let position = 0; position <= week.length; position++) checkRestart(week.slice(0, position), []);
    checkRestart([pay(1, 'Silva, Ana', 100)], []);
  },
);

it(
  'recognizes a retry after a restart',
  {
    meta: {
      requirement: 1,
      hint: [
        'Which field does `applyPayment` read to recognize a retry, and what’s in it after `restore`?',
        'Save and restore `receipts` in the same way as `balances`: as `[...map]`, because JSON turns a `Map` into `{}`.',
      ],
    },
  },
  () => checkRestart(week.slice(0, 3), [week[1]!, week[2]!, week[0]!]),
);

it(
  'returns the same receipts after a restart at any position',
  {
    meta: {
      requirement: 1,
      hint: [
        'Go through every field that `applyPayment` reads or changes. Does each have its old value after `restore`, even if the log had a retry?',
        'A retry advances `position`, but not `nextReceipt`. Put `nextReceipt` in the snapshot.',
      ],
    },
  },
  () => {
    for (let position = 0; position <= week.length; position++)
      checkRestart(week.slice(0, position), [...week.slice(position), ...week]);
  },
);

it(
  'keeps a snapshot and its ledger independent',
  {
    meta: {
      requirement: 2,
      hint: [
        'Does `takeSnapshot` change the ledger, or keep anything in a variable outside the function?',
        'Put everything in the text, and build a new ledger from it in every `restore`.',
      ],
    },
  },
  () => {
    const [before, after] = [week.slice(0, 3), week.slice(3)];
    const ledger = ledgerAfter(before);
    const snapshot = takeSnapshot(ledger);
    compare(ledger, before, 'The replica takes a snapshot, and keeps running', after);
    takeSnapshot(ledger);
    for (const replica of ['A second', 'A third'])
      compare(
        restore(snapshot),
        before,
        `Later, ${replica.toLowerCase()} replica starts from a snapshot of this point`,
        after,
      );
  },
);

it(
  'recognizes a retry after many other payments',
  {
    meta: {
      requirement: 1,
      hint: [
        'How late can a retry arrive?',
        'The running ledger never drops a receipt, so the snapshot can’t either.',
      ],
    },
  },
  () => {
    const log = Array.from({ length: manyCalls }, (_, index) => pay(index + 1, 'Ana', 1));
    checkRestart(log, [log[0]!, log[manyCalls / 2]!, pay(manyCalls + 1, 'Ana', 1)]);
  },
);

it(
  'recovers from a snapshot at any position and the log',
  {
    meta: {
      requirement: 3,
      hint: [
        'A snapshot at position 3 contains three entries. What’s the index of the first one that it doesn’t contain?',
        'Call `restore`, and then `applyPayment` for every entry of `log.slice(ledger.position)`, retries included.',
      ],
    },
  },
  () => {
    for (const position of [3, ...week.keys(), week.length]) {
      const snapshot = takeSnapshot(ledgerAfter(week.slice(0, position)));
      const ledger = recover(snapshot, structuredClone(week));
      const event = `The replica recovers from this log and its snapshot at position ${position}`;
      compare(ledger, week, event, [pay(6, 'Ana', 1), ...week]);
    }
  },
);

it(
  'stays correct through several snapshots and restarts',
  {
    meta: {
      hint: [
        'Go through these steps by hand. What’s in the text of each snapshot, and what’s in the ledger after each step?',
        'Leave `applyPayment` as it was. Write every field exactly into every snapshot, and keep nothing in a top-level variable, because a restart resets it.',
      ],
    },
  },
  () => {
    const payments = [pay(10, 'Ana', 100), pay(9, 'Ana', 0.01), pay(2, 'Ben', 2.5)];
    const choices = ['recover', 'restart', 'snapshot', ...payments] as const;
    const startProcess = () => reloadSolution({ newLedger, applyPayment, takeSnapshot, restore, recover });
    for (const steps of shortSequences(choices, { maxLength: 4, maxPerLength: 72 })) {
      let code = startProcess();
      let ledger = code.newLedger();
      let snapshot = '';
      // A payment can expose a bug in the latest restart, so it keeps that step's requirement.
      let requirement = 2;
      const log: Payment[] = [];
      const balances = new Map<string, number>();
      const neverRestarted = newLedger();
      const check = (what: string, actual: unknown, expected: unknown) =>
        assertRequirement(requirement, actual === expected, `${what} should be ${expected}, not ${actual}.`);
      for (const step of ['snapshot' as const, ...steps, ...payments]) {
        if (step === 'snapshot') {
          recordStep('The replica takes a snapshot, and keeps running');
          snapshot = code.takeSnapshot(ledger);
        } else if (step === 'restart') {
          recordStep(restart);
          snapshot = code.takeSnapshot(ledger);
          code = startProcess();
          ledger = code.restore(snapshot);
          requirement = 1;
        } else if (step === 'recover') {
          recordStep('The replica restarts, and recovers from its latest snapshot and the log');
          code = startProcess();
          ledger = code.recover(
            snapshot,
            log.map((each) => ({ ...each })),
          );
          requirement = 3;
        } else {
          recordStep(formatPayment(step, log.includes(step)));
          if (!log.includes(step)) balances.set(step.account, (balances.get(step.account) ?? 0) + step.cents);
          log.push(step);
          const receipt = code.applyPayment(ledger, { ...step });
          check(`${step.account}’s receipt number`, receipt, applyPayment(neverRestarted, { ...step }));
        }
        check('The replica’s position in the log', ledger?.position, log.length);
        check('The balances', `“${formatBalances(ledger)}”`, `“${formatBalances({ balances })}”`);
      }
    }
  },
);
