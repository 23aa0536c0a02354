import { defineRandomizedTest, edgeCase, longReplay } from '#suite';
import { describe, expect, it } from 'vitest';
import { balancesIn, entryOf, findFlaw, type Entry, type Posting } from '#exercise/capstone/audit-trail';

type Accounts = Parameters<typeof entryOf>[4];
type Order = Parameters<typeof entryOf>[2];

const accounts = (balances: Record<string, number>): Accounts =>
  Object.fromEntries(Object.entries(balances).map(([name, balance]) => [name, { status: 'open', balance }]));
/** An order that a customer sent on day 2. */
const order = (command: Order['command']): Order => ({ id: 'a17', day: 2, command });
const pays = order({ kind: 'transfer', from: 'Ana', to: 'Ben', cents: 4_000 });

/** The postings as text, because they may be in any order. */
const told = (postings: readonly Posting[]) =>
  postings.map(({ account, cents }) => `${account} ${cents}`).sort();
/** The entry that this order gets at position 5 on day 3 under rule 2. */
const recorded = (asked: Order, before: Accounts, after: Accounts) => {
  const entry = entryOf(5, 3, asked, 2, before, after);
  return entry && { ...entry, postings: told(entry.postings) };
};

const posting = (account: string, cents: number): Posting => ({ account, cents });
/** Builds one entry per list of postings, on days 1, 2, 3 and so on. */
const trailOf = (...postings: readonly (readonly Posting[])[]): Entry[] =>
  postings.map((each, nth) => ({
    position: nth + 1,
    day: nth + 1,
    order: `a${nth + 1}`,
    rule: 1,
    postings: each,
  }));

/** A valid trail. The final balances are 60.00 for Ana, 39.60 for Ben and 0.40 in fees. */
const right = () =>
  trailOf(
    [posting('Ana', 10_000), posting('cash', -10_000)],
    [posting('Ana', -4_000), posting('Ben', 3_960), posting('fees', 40)],
    [posting('Ben', -3_960), posting('cash', 3_960)],
    [posting('Ben', 3_960), posting('cash', -3_960)],
  );
const withEntry = (position: number, changed: Partial<Entry>) =>
  right().map((entry) => (entry.position === position ? { ...entry, ...changed } : entry));

/**
 * The position of the first error that the audit finds, or the whole message if it doesn't start with a
 * position.
 */
const placeOf = (trail: readonly Entry[]): string | null => {
  const flaw = findFlaw(trail);
  return /^Position \d+(?=: \S)/.exec(flaw ?? '')?.[0] ?? flaw;
};

describe('the entry of an order', () => {
  it(
    'records each account’s change and the day',
    {
      meta: {
        requirement: 1,
        hint: "Compare the balances before and after the order, which include the fee. Use the day that is passed in, not the order's day.",
      },
    },
    () => {
      const before = accounts({ Ana: 10_000, Ben: 0, Cem: 500, fees: 10 });
      const after = accounts({ Ana: 5_960, Ben: 4_000, Cem: 500, fees: 50 });
      expect(recorded(pays, before, after)).toEqual({
        position: 5,
        day: 3,
        order: 'a17',
        rule: 2,
        postings: ['Ana -4040', 'Ben 4000', 'fees 40'],
      });
      const toHerself = order({ kind: 'transfer', from: 'Ana', to: 'Ana', cents: 4_000 });
      const moved = recorded(
        toHerself,
        before,
        accounts({ Ana: 9_960, Ben: 0, Cem: 500, fees: 50 }),
      )?.postings;
      expect({ 'Ana pays Ana 40.00': moved }).toEqual({ 'Ana pays Ana 40.00': ['Ana -40', 'fees 40'] });
    },
  );

  it(
    'balances a deposit and a withdrawal with cash',
    { meta: { requirement: 2, hint: 'If the other postings add up to 100, cash gets -100.' } },
    () => {
      const paysIn = order({ kind: 'deposit', account: 'Ana', cents: 100 });
      const takesOut = order({ kind: 'withdraw', account: 'Ana', cents: 50 });
      expect({
        'Ana deposits 1.00': recorded(paysIn, accounts({ Ana: 50 }), accounts({ Ana: 150 }))?.postings,
        'Ana withdraws 0.50': recorded(takesOut, accounts({ Ana: 50 }), accounts({ Ana: 0 }))?.postings,
      }).toEqual({
        'Ana deposits 1.00': ['Ana 100', 'cash -100'],
        'Ana withdraws 0.50': ['Ana -50', 'cash 50'],
      });
    },
  );

  it(
    'can name any account',
    {
      meta: {
        requirement: 1,
        hint: 'Assigning to `__proto__` adds no property to an object. Use a Map, or build the postings directly from the names.',
      },
    },
    () => {
      const names = ['constructor', '__proto__', '17'];
      const paidBy = (to: string) => {
        const asked = order({ kind: 'transfer', from: 'Ana', to, cents: 100 });
        return recorded(asked, accounts({ Ana: 150, [to]: 0 }), accounts({ Ana: 50, [to]: 100 }))?.postings;
      };
      expect(names.map(paidBy)).toEqual(names.map((name) => ['Ana -100', `${name} 100`].sort()));
    },
  );

  it(
    'does not exist if no money moved',
    {
      meta: {
        requirement: 3,
        hint: "Leave out accounts whose balance didn't change. If none remain, return null.",
      },
    },
    () => {
      const before = accounts({ Ana: 100, Ben: 0 });
      const opens = order({ kind: 'open', account: 'Cem' });
      const closes = order({ kind: 'close', account: 'Ben' });
      expect({
        'a rejected transfer': recorded(pays, before, before),
        'a new account': recorded(opens, before, accounts({ Ana: 100, Ben: 0, Cem: 0 })),
        'an account that is closed': recorded(closes, before, {
          ...before,
          Ben: { status: 'closed', balance: 0 },
        }),
      }).toEqual({ 'a rejected transfer': null, 'a new account': null, 'an account that is closed': null });
    },
  );
});

describe('the balances in a trail', { meta: { requirement: 4 } }, () => {
  it(
    'are the sums of each account’s postings',
    {
      meta: {
        hint: 'Add up the postings of all entries. An account starts at 0 with its first posting, and stays in the result if it returns to 0.',
      },
    },
    () => {
      expect({
        'four entries': balancesIn(right()),
        'three entries, after which Ben has nothing': balancesIn(right().slice(0, 3)),
        'an empty trail': balancesIn([]),
      }).toEqual({
        'four entries': { Ana: 6_000, Ben: 3_960, fees: 40, cash: -10_000 },
        'three entries, after which Ben has nothing': { Ana: 6_000, Ben: 0, fees: 40, cash: -6_040 },
        'an empty trail': {},
      });
    },
  );

  it(
    'support any account name',
    {
      meta: {
        hint: 'Every object inherits `constructor` and `__proto__`. Add up in a Map, and convert it with Object.fromEntries.',
      },
    },
    () => {
      const names = ['constructor', '__proto__', '17'];
      const trail = trailOf(...names.map((name) => [posting(name, 100), posting('cash', -100)]));
      const balances = new Map(Object.entries(balancesIn(trail)));
      expect(names.map((name) => `“${name}”: ${balances.get(name)}`)).toEqual(
        names.map((name) => `“${name}”: 100`),
      );
    },
  );
});

describe('an auditor', () => {
  it(
    'finds no flaw in a valid trail',
    {
      meta: {
        requirement: 7,
        hint: 'Entries can share a day, a balance can be 0, and `cash` is negative whenever the bank holds money. An order ID can be `constructor`, so keep the IDs in a Set.',
      },
    },
    () => {
      const twoDays = right().map((entry, nth) => ({ ...entry, day: nth < 2 ? 9 : 10 }));
      const unusual = ['constructor', 'toString', '__proto__', ''];
      expect({
        'four entries': findFlaw(right()),
        'on two days': findFlaw(twoDays),
        'unusual ids of orders': findFlaw(right().map((entry, nth) => ({ ...entry, order: unusual[nth]! }))),
        'no entries': findFlaw([]),
      }).toEqual({
        'four entries': null,
        'on two days': null,
        'unusual ids of orders': null,
        'no entries': null,
      });
    },
  );

  it(
    'finds a missing or duplicated entry',
    {
      meta: {
        requirement: 5,
        hint: "The third entry must have position 3. If it doesn't, the trail is valid only up to position 2. Don't sort the entries.",
      },
    },
    () => {
      const [first, second, third, fourth] = right() as [Entry, Entry, Entry, Entry];
      expect({
        'without the first': placeOf([second, third, fourth]),
        'without the third': placeOf([first, second, fourth]),
        'with the second twice': placeOf([first, second, second, third]),
        'with the third before the second': placeOf([first, third, second, fourth]),
      }).toEqual({
        'without the first': 'Position 1',
        'without the third': 'Position 3',
        'with the second twice': 'Position 3',
        'with the third before the second': 'Position 2',
      });
    },
  );

  it(
    'finds a day that is earlier than the previous one',
    {
      meta: {
        requirement: 5,
        hint: "Compare each entry's day with the previous entry's, not the first entry's.",
      },
    },
    () => {
      expect(placeOf(withEntry(4, { day: 2 }))).toBe('Position 4');
    },
  );

  it(
    'finds an order that was executed twice',
    { meta: { requirement: 5, hint: "Keep the IDs of all orders that you've seen." } },
    () => {
      expect(placeOf(withEntry(4, { order: 'a2' }))).toBe('Position 4');
    },
  );

  it(
    'finds postings that do not add up to 0',
    { meta: { requirement: 6, hint: 'The postings of each entry must add up to 0.' } },
    () => {
      expect({
        'Ben got 39.60 of 40.00': placeOf(
          withEntry(2, { postings: [posting('Ana', -4_000), posting('Ben', 3_960)] }),
        ),
        'Ana was given 0.01': placeOf(withEntry(3, { postings: [posting('Ana', 1)] })),
      }).toEqual({ 'Ben got 39.60 of 40.00': 'Position 2', 'Ana was given 0.01': 'Position 3' });
    },
  );

  it(
    'finds a fraction of a cent, even if the sum is 0',
    {
      meta: {
        requirement: 6,
        hint: 'Number.isSafeInteger checks that an amount is a whole number that can be represented exactly.',
      },
    },
    () => {
      const half = posting('Ben', 0.5);
      expect({
        'half a cent from Ana to Ben': placeOf(withEntry(2, { postings: [posting('Ana', -0.5), half] })),
        'a cent from Ana, half of it to the bank': placeOf(
          withEntry(2, { postings: [posting('Ana', -1), half, posting('fees', 0.5)] }),
        ),
      }).toEqual({
        'half a cent from Ana to Ben': 'Position 2',
        'a cent from Ana, half of it to the bank': 'Position 2',
      });
    },
  );

  it(
    'finds an overdrawn account',
    {
      meta: {
        requirement: 6,
        hint: 'Track the balances, and check them after each entry, because a later deposit would hide the overdraft. Use a Map, since any string can be an account name.',
      },
    },
    () => {
      expect({
        'Ben, who had 39.60': placeOf(
          withEntry(3, { postings: [posting('Ben', -3_961), posting('cash', 3_961)] }),
        ),
        'the bank, which had 0.40': placeOf(
          withEntry(3, { postings: [posting('Ana', 41), posting('fees', -41)] }),
        ),
        'constructor, who had nothing': placeOf(
          withEntry(3, { postings: [posting('constructor', -1), posting('Ana', 1)] }),
        ),
      }).toEqual({
        'Ben, who had 39.60': 'Position 3',
        'the bank, which had 0.40': 'Position 3',
        'constructor, who had nothing': 'Position 3',
      });
    },
  );

  it(
    'reports the first of several flaws',
    { meta: { requirement: 7, hint: 'Run every check on one entry before you move to the next.' } },
    () => {
      const backwards = withEntry(2, { day: 0 });
      const [first, second, third, fourth] = backwards as [Entry, Entry, Entry, Entry];
      expect({
        'a day goes back, and then an entry is missing': placeOf([first, second, fourth]),
        'a day goes back, and then a cent is missing': placeOf([
          first,
          second,
          { ...third, postings: [posting('Ana', -1)] },
        ]),
      }).toEqual({
        'a day goes back, and then an entry is missing': 'Position 2',
        'a day goes back, and then a cent is missing': 'Position 2',
      });
    },
  );
});

edgeCase(
  'an order that is executed again much later is a flaw',
  {
    meta: {
      requirement: 5,
      hint: 'Remember the ID of every order in the trail, and not only the recent ones.',
    },
  },
  () => {
    const deposit = [posting('Ana', 1), posting('cash', -1)];
    const trail = trailOf(...Array.from({ length: longReplay + 1 }, () => deposit));
    trail[longReplay] = { ...trail[longReplay]!, order: 'a1' };
    if (placeOf(trail) !== `Position ${longReplay + 1}`)
      expect.fail(
        `Order a1 has a second entry, ${longReplay} entries and days after its first. \`findFlaw\` must report it, so it has to remember every order ID.`,
      );
  },
);

edgeCase(
  'an empty string is a valid order ID or account name',
  {
    meta: {
      hint: "An empty string is falsy, but any string can be an ID or a name. Don't test one with `if (name)`.",
    },
  },
  () => {
    const twice = right().map((entry) => (entry.position > 2 ? { ...entry, order: '' } : entry));
    expect(placeOf(twice), 'The order with the empty ID has two entries').toBe('Position 4');
    const deposit = order({ kind: 'deposit', account: '', cents: 100 });
    expect(
      recorded(deposit, accounts({ '': 0 }), accounts({ '': 100 }))?.postings,
      'The account with the empty name gets a posting',
    ).toEqual([' 100', 'cash -100']);
  },
);

defineRandomizedTest();
