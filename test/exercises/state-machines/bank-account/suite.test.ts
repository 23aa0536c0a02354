import { assertRequirement } from '#suite';
import { assert, it } from 'vitest';
import {
  apply,
  newAccount,
  type Account,
  type Command,
  type Outcome,
} from '#exercise/state-machines/bank-account';

const unopened: Account = { status: 'new', balance: 0 };
const opened = (balance: number): Account => ({ status: 'open', balance });
const closed: Account = { status: 'closed', balance: 0 };

const open: Command = { kind: 'open' };
const close: Command = { kind: 'close' };
const deposit = (cents: number): Command => ({ kind: 'deposit', cents });
const withdraw = (cents: number): Command => ({ kind: 'withdraw', cents });

const formatAccount = ({ status, balance }: Account) => `${status} with ${balance} cents`;
const formatCommand = (command: Command) =>
  'cents' in command ? `${command.kind} ${command.cents}` : command.kind;

/** Applies the command to a copy, so that a solution that changes its argument fails only the test for that. */
function send(before: Account, command: Command) {
  const story = `Ana sends \`${formatCommand(command)}\` while her account is ${formatAccount(before)}`;
  const result = apply({ ...before }, { ...command });
  assert(result?.account, `${story}, and gets no result: \`apply\` must return \`{ account, outcome }\`.`);
  return {
    story,
    outcome: result.outcome,
    after: formatAccount(result.account),
    balance: result.account.balance,
  };
}

function checkAccepted(before: Account, command: Command, expected: Account): void {
  const { story, outcome, after } = send(before, command);
  assert(outcome === 'done', `${story}, which is allowed, but the outcome is \`${outcome}\`, not \`done\`.`);
  assert(
    after === formatAccount(expected),
    `${story}, and it ends up ${after} instead of ${formatAccount(expected)}.`,
  );
}

function checkRejected(before: Account, command: Command, ...reasons: Outcome[]): void {
  const { story, outcome, after, balance } = send(before, command);
  const hasMovedMoney = 'cents' in command && balance !== before.balance;
  assertRequirement(
    hasMovedMoney ? 2 : undefined,
    outcome !== 'done',
    `${story}, and the bank accepts it instead of rejecting it. The account is now ${after}.`,
  );
  assert(
    reasons.includes(outcome),
    `${story}, and is given the wrong reason: \`${outcome}\` instead of \`${reasons[0]}\`.`,
  );
  assertRequirement(
    3,
    after === formatAccount(before),
    `${story}, and it ends up ${after} although the command is rejected.`,
  );
}

it(
  'opens a new account, once',
  {
    meta: {
      requirement: 1,
      hint: [
        'What does the account look like after `open`?',
        "Return `{ account: { status: 'open', balance: 0 }, outcome: 'done' }`.",
      ],
    },
  },
  () => {
    checkAccepted(unopened, open, opened(0));
    checkRejected(opened(700), open, 'already-open');
  },
);

it(
  'rejects every other command until the account is open',
  {
    meta: {
      requirement: 1,
      hint: [
        'Which is the only command that a new account accepts?',
        'For any other `command.kind`, return the same account with `not-open`.',
      ],
    },
  },
  () => {
    checkRejected(unopened, deposit(100), 'not-open');
    checkRejected(unopened, withdraw(100), 'not-open', 'insufficient-funds');
    checkRejected(unopened, close, 'not-open');
  },
);

it(
  'adds deposits and subtracts withdrawals, down to the last cent',
  {
    meta: {
      requirement: 2,
      hint: [
        'How much can Ana withdraw from 250 cents, and what’s left?',
        'Follow the code for a deposit, but subtract. A balance of exactly 0 is allowed, and the account stays open.',
      ],
    },
  },
  () => {
    for (const balance of [250, 3_000_000_000]) {
      checkAccepted(opened(balance), deposit(100), opened(balance + 100));
      for (const cents of [100, 1, balance, balance - 1])
        checkAccepted(opened(balance), withdraw(cents), opened(balance - cents));
    }
  },
);

it(
  'rejects a withdrawal above the balance',
  {
    meta: {
      requirement: 2,
      hint: [
        'What would the balance be after this withdrawal?',
        'If it would be below 0, return the account as it was, with `insufficient-funds`.',
      ],
    },
  },
  () => {
    checkRejected(opened(250), withdraw(300), 'insufficient-funds');
    checkRejected(opened(250), withdraw(251), 'insufficient-funds');
    checkRejected(opened(0), withdraw(1), 'insufficient-funds');
  },
);

it(
  'rejects an invalid amount',
  {
    meta: {
      requirement: 2,
      hint: [
        'What would a withdrawal of -100 do to the balance?',
        'Check a withdrawal with `isValidAmount`, as the code for a deposit does.',
      ],
    },
  },
  () => {
    for (const cents of [-100, 0, 0.5, -1, 1.5, 100.25])
      for (const command of [withdraw(cents), deposit(cents)])
        checkRejected(opened(250), command, 'invalid-amount');
  },
);

it(
  'closes an account only when its balance is 0',
  {
    meta: {
      requirement: 1,
      hint: [
        'What would happen to the money in an account that is closed?',
        'Reject `close` with `non-zero-balance` if there’s money left. Otherwise, return an account whose status is `closed`.',
      ],
    },
  },
  () => {
    checkAccepted(opened(0), close, closed);
    for (const balance of [250, 1]) checkRejected(opened(balance), close, 'non-zero-balance');
  },
);

it(
  'rejects every command once the account is closed',
  {
    meta: {
      requirement: 1,
      hint: [
        'Does your code tell a closed account from a new one?',
        'Look at the status before you look at the command.',
      ],
    },
  },
  () => {
    checkRejected(closed, open, 'closed', 'already-open');
    checkRejected(closed, deposit(100), 'closed');
    checkRejected(closed, withdraw(100), 'closed', 'insufficient-funds');
    checkRejected(closed, close, 'closed');
  },
);

it(
  'doesn’t change the account that it’s given',
  {
    meta: {
      requirement: 3,
      hint: [
        'Does your code assign to the `balance` or `status` of an existing object?',
        'Build a new object, as the code for a deposit does.',
      ],
    },
  },
  () => {
    for (const before of [unopened, opened(250), opened(0), closed])
      for (const command of [open, deposit(100), withdraw(100), close, withdraw(250), withdraw(-100)]) {
        const shared = { ...before };
        apply(shared, command);
        assert(
          formatAccount(shared) === formatAccount(before),
          `\`${formatCommand(command)}\` changed the account that was passed in, from ${formatAccount(before)} to ${formatAccount(shared)}. A second replica that starts from the same object now starts in the wrong state.`,
        );
      }
    assert(
      formatAccount(newAccount) === formatAccount(unopened),
      `\`newAccount\` has changed, so the next customer’s account starts out ${formatAccount(newAccount)}.`,
    );
  },
);
