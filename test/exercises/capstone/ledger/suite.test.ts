import { defineRandomizedTest, edgeCase } from '#suite';
import { describe, expect, it } from 'vitest';
import { post, total, type Accounts, type Command, type Name } from '#exercise/capstone/ledger';

type Account = Accounts[Name];

const open = (balance: number): Account => ({ status: 'open', balance });
const closed: Account = { status: 'closed', balance: 0 };
const transfer = (from: Name, to: Name, cents: number): Command => ({ kind: 'transfer', from, to, cents });
const deposit = (account: Name, cents: number): Command => ({ kind: 'deposit', account, cents });
const withdraw = (account: Name, cents: number): Command => ({ kind: 'withdraw', account, cents });

/** Cem has closed his account, and Dee never had one. */
const bank = (changed: Accounts = {}): Accounts => ({
  Ana: open(10_000),
  Ben: open(2_000),
  Cem: closed,
  fees: open(500),
  ...changed,
});
const done = (changed: Accounts) => ({ accounts: bank(changed), outcome: 'done' });
const refused = (outcome: string) => ({ accounts: bank(), outcome });

describe('a command for one account', () => {
  it(
    'is applied to that account, with no fee',
    {
      meta: {
        requirement: 3,
        hint: 'Pass the command and the account that it names to `apply`. Store the returned account under the same name.',
      },
    },
    () => {
      expect({
        'open Dee': post(bank(), { kind: 'open', account: 'Dee' }, 40),
        'deposit 1.00 to Ana': post(bank(), deposit('Ana', 100), 40),
        'withdraw 20.00 from Ben': post(bank(), withdraw('Ben', 2_000), 40),
        'close Eva': post(bank({ Eva: open(0) }), { kind: 'close', account: 'Eva' }, 40),
      }).toEqual({
        'open Dee': done({ Dee: open(0) }),
        'deposit 1.00 to Ana': done({ Ana: open(10_100) }),
        'withdraw 20.00 from Ben': done({ Ben: open(0) }),
        'close Eva': done({ Eva: closed }),
      });
    },
  );

  it(
    'changes nothing if the account rejects it',
    {
      meta: {
        requirement: 7,
        hint: "Check the outcome first. If it isn't `done`, return the original accounts.",
      },
    },
    () => {
      expect({
        'deposit 1.00 to Cem': post(bank(), deposit('Cem', 100), 0),
        'deposit 1.00 to Dee': post(bank(), deposit('Dee', 100), 0),
        'withdraw 20.01 from Ben': post(bank(), withdraw('Ben', 2_001), 0),
        'close Ben': post(bank(), { kind: 'close', account: 'Ben' }, 0),
      }).toEqual({
        'deposit 1.00 to Cem': refused('closed'),
        'deposit 1.00 to Dee': refused('not-open'),
        'withdraw 20.01 from Ben': refused('insufficient-funds'),
        'close Ben': refused('non-zero-balance'),
      });
    },
  );
});

describe('a transfer', () => {
  it(
    'moves the amount to the receiver and the fee to the bank',
    {
      meta: {
        requirement: 1,
        hint: "Three accounts take part: one withdrawal, and two deposits that add up to it. The total doesn't change.",
      },
    },
    () => {
      expect(post(bank(), transfer('Ana', 'Ben', 4_000), 40)).toEqual(
        done({ Ana: open(5_960), Ben: open(6_000), fees: open(540) }),
      );
    },
  );

  it(
    'is rejected if the sender cannot cover the amount plus the fee',
    {
      meta: {
        requirement: 1,
        hint: 'Withdraw both in one step, before any deposit. Otherwise a transfer to the same account could pay its fee from its own amount.',
      },
    },
    () => {
      const sent = (to: Name, cents: number) => post(bank(), transfer('Ana', to, cents), 40).outcome;
      expect({
        '99.60 to Ben': sent('Ben', 9_960),
        '99.61 to Ben': sent('Ben', 9_961),
        '100.00 to Ben': sent('Ben', 10_000),
        '99.61 to Ana herself': sent('Ana', 9_961),
        'all that fees has, to Ben': post(bank(), transfer('fees', 'Ben', 500), 40).outcome,
        '100.01 to Ana herself, for nothing': post(bank(), transfer('Ana', 'Ana', 10_001), 0).outcome,
      }).toEqual({
        '99.60 to Ben': 'done',
        '99.61 to Ben': 'insufficient-funds',
        '100.00 to Ben': 'insufficient-funds',
        '99.61 to Ana herself': 'insufficient-funds',
        'all that fees has, to Ben': 'insufficient-funds',
        '100.01 to Ana herself, for nothing': 'insufficient-funds',
      });
    },
  );

  it(
    'changes nothing if any account rejects its step',
    {
      meta: {
        requirement: 2,
        hint: 'The receiver or `fees` can reject after the sender has paid. Collect the changes in a new object, and return it only if every step succeeds.',
      },
    },
    () => {
      const before = () => bank({ fees: closed });
      const { fees: _, ...others } = bank();
      expect({
        '40.00 to Cem': post(bank(), transfer('Ana', 'Cem', 4_000), 40),
        '40.00 to Dee': post(bank(), transfer('Ana', 'Dee', 4_000), 40),
        '40.00 from Cem': post(bank(), transfer('Cem', 'Ana', 4_000), 40),
        '40.00 from Dee': post(bank(), transfer('Dee', 'Ana', 4_000), 40),
        '0.00 to Ben': post(bank(), transfer('Ana', 'Ben', 0), 40),
        '-0.30 to Ben': post(bank(), transfer('Ana', 'Ben', -30), 40),
        'half a cent to Ben, for half a cent': post(bank(), transfer('Ana', 'Ben', 0.5), 0.5),
        'NaN to Ben': post(bank(), transfer('Ana', 'Ben', NaN), 40),
        '40.00 to Ben while fees is closed': post(before(), transfer('Ana', 'Ben', 4_000), 40),
        '40.00 to Ben before fees is opened': post(others, transfer('Ana', 'Ben', 4_000), 40),
      }).toEqual({
        '40.00 to Cem': refused('closed'),
        '40.00 to Dee': refused('not-open'),
        '40.00 from Cem': refused('closed'),
        '40.00 from Dee': refused('not-open'),
        '0.00 to Ben': refused('invalid-amount'),
        '-0.30 to Ben': refused('invalid-amount'),
        'half a cent to Ben, for half a cent': refused('invalid-amount'),
        'NaN to Ben': refused('invalid-amount'),
        '40.00 to Ben while fees is closed': { accounts: before(), outcome: 'closed' },
        '40.00 to Ben before fees is opened': { accounts: others, outcome: 'not-open' },
      });
    },
  );

  it(
    'without a fee does not need the bank’s own account',
    { meta: { requirement: 3, hint: 'An account rejects a deposit of 0, so skip that step.' } },
    () => {
      const { fees: _, ...others } = bank();
      expect(post(others, transfer('Ana', 'Ben', 4_000), 0)).toEqual({
        accounts: { Ana: open(6_000), Ben: open(6_000), Cem: closed },
        outcome: 'done',
      });
    },
  );

  it(
    'to the same account costs the fee and creates no money',
    {
      meta: {
        requirement: 4,
        hint: 'The withdrawal and the deposit affect the same account. The deposit must start from the balance that the withdrawal left.',
      },
    },
    () => {
      expect(post(bank(), transfer('Ana', 'Ana', 4_000), 40)).toEqual(
        done({ Ana: open(9_960), fees: open(540) }),
      );
    },
  );

  it(
    'can also be sent or received by the bank’s own account',
    {
      meta: {
        requirement: 4,
        hint: '`fees` then has two steps in one transfer. Each must start from the balance that the previous one left.',
      },
    },
    () => {
      expect({
        '1.00 from fees to Ana': post(bank(), transfer('fees', 'Ana', 100), 40),
        '1.00 from Ana to fees': post(bank(), transfer('Ana', 'fees', 100), 40),
      }).toEqual({
        '1.00 from fees to Ana': done({ Ana: open(10_100), fees: open(400) }),
        '1.00 from Ana to fees': done({ Ana: open(9_860), fees: open(640) }),
      });
    },
  );
});

describe('the bank', () => {
  it(
    'reports the total of all balances',
    { meta: { requirement: 6, hint: 'Only an open account has a balance. Include `fees`.' } },
    () => {
      expect({ 'in these accounts': total(bank()), 'without accounts': total({}) }).toEqual({
        'in these accounts': 12_500,
        'without accounts': 0,
      });
    },
  );

  it(
    'rejects a deposit that would make its total inexact',
    {
      meta: {
        requirement: 6,
        hint: "Each balance can be exact while their sum isn't. Check `total` after the deposit.",
      },
    },
    () => {
      const most = Number.MAX_SAFE_INTEGER;
      expect({
        'up to the limit': post(bank(), deposit('Ben', most - 12_500), 0),
        'one cent more': post(bank(), deposit('Ben', most - 12_499), 0),
        'a transfer at the limit': post(bank({ Ben: open(most - 10_500) }), transfer('Ben', 'Ana', 100), 40),
      }).toEqual({
        'up to the limit': done({ Ben: open(most - 10_500) }),
        'one cent more': refused('invalid-amount'),
        'a transfer at the limit': done({ Ana: open(10_100), Ben: open(most - 10_640), fees: open(540) }),
      });
    },
  );

  it(
    'accepts any account name',
    {
      meta: {
        requirement: 5,
        hint: 'Every object inherits `constructor`, so check names with `Object.hasOwn`. Add an account with { ...accounts, [name]: account }, because assigning to `__proto__` adds no property.',
      },
    },
    () => {
      for (const name of ['constructor', '__proto__', '']) {
        expect(post(bank(), deposit(name, 100), 0).outcome).toBe('not-open');
        const { accounts } = post(bank(), { kind: 'open', account: name }, 0);
        expect(total(post(accounts, deposit(name, 100), 0).accounts)).toBe(12_600);
      }
    },
  );

  it(
    'does not mutate the accounts',
    { meta: { requirement: 7, hint: 'Build a new object with { ...accounts, [name]: account }.' } },
    () => {
      const before = bank({ Eva: open(0) });
      post(before, transfer('Ana', 'Ben', 4_000), 40);
      post(before, transfer('Ana', 'Cem', 4_000), 40);
      post(before, deposit('Ana', 100), 40);
      post(before, withdraw('Ana', 100), 40);
      post(before, { kind: 'open', account: 'Dee' }, 40);
      post(before, { kind: 'close', account: 'Eva' }, 40);
      expect(before).toEqual(bank({ Eva: open(0) }));
    },
  );
});

edgeCase(
  'an empty string is a valid account name',
  {
    meta: {
      requirement: 5,
      hint: 'An empty string is falsy, but any string can be a name. Look it up with `Object.hasOwn`.',
    },
  },
  () => {
    const { accounts } = post({}, { kind: 'open', account: '' }, 0);
    expect(
      post(accounts, { kind: 'deposit', account: '', cents: 5 }, 0),
      'The account with the empty name is open',
    ).toEqual({ accounts: { '': { status: 'open', balance: 5 } }, outcome: 'done' });
  },
);

defineRandomizedTest();
