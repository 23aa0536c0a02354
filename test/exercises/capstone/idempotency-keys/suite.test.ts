import { defineRandomizedTest, edgeCase, longHistory, longReplay, requireEarlierTests } from '#suite';
import { describe, expect, it } from 'vitest';
import { execute, startDay, type Book, type Order, type Receipt } from '#exercise/capstone/idempotency-keys';

type Accounts = Book['accounts'];
type Command = Order['command'];

const accounts = (ana: number, ben: number, fees = 0): Accounts => ({
  Ana: { status: 'open', balance: ana },
  Ben: { status: 'open', balance: ben },
  fees: { status: 'open', balance: fees },
});
const pay = (cents: number): Command => ({ kind: 'transfer', from: 'Ana', to: 'Ben', cents });
const order = (id: string, day: number, cents = 4_000): Order => ({ id, day, command: pay(cents) });
const receipt = (of: Order, outcome: Receipt['outcome'] = 'done'): Receipt => ({ order: of, outcome });

/** The book on day 10, with these receipts. */
const book = (receipts: readonly Receipt[] = [], changed: Partial<Book> = {}): Book => ({
  accounts: accounts(10_000, 0),
  today: 10,
  receipts: Object.fromEntries(receipts.map((each) => [each.order.id, each])),
  ...changed,
});

const onceOthersPass = requireEarlierTests('This follows once no other test fails.');

describe('a new order', { meta: { requirement: 1 } }, () => {
  it(
    'is executed and gets a receipt',
    {
      meta: {
        hint: '`post` returns the accounts and the outcome. Store the order unchanged: its day can be earlier than today.',
      },
    },
    () => {
      const other = receipt(order('a1', 10));
      expect(execute(book([other]), order('a2', 9), 40)).toEqual({
        book: book([other, receipt(order('a2', 9))], { accounts: accounts(5_960, 4_000, 40) }),
        outcome: 'done',
        isNew: true,
      });
    },
  );

  it(
    'gets a receipt, whatever its command is',
    {
      meta: {
        hint: "A duplicate deposit is as wrong as a duplicate transfer. Don't check the kind of command.",
      },
    },
    () => {
      const told = (command: Command) => {
        const sent = { id: 'a1', day: 10, command };
        const { a1: kept } = execute(book(), sent, 0).book.receipts;
        return kept === undefined ? 'no receipt' : `a receipt that says ${kept.outcome}`;
      };
      expect({
        'open Cem': told({ kind: 'open', account: 'Cem' }),
        'deposit 1.00 to Ana': told({ kind: 'deposit', account: 'Ana', cents: 100 }),
        'withdraw 1.00 from Ana': told({ kind: 'withdraw', account: 'Ana', cents: 100 }),
        'close Ben': told({ kind: 'close', account: 'Ben' }),
      }).toEqual({
        'open Cem': 'a receipt that says done',
        'deposit 1.00 to Ana': 'a receipt that says done',
        'withdraw 1.00 from Ana': 'a receipt that says done',
        'close Ben': 'a receipt that says done',
      });
    },
  );

  it(
    'gets a receipt even if it is rejected',
    {
      meta: {
        hint: 'The customer acts on a rejection, perhaps by paying another way. A retry must not succeed after that.',
      },
    },
    () => {
      /** Cem has closed his account, and Dee never had one. */
      const before = { accounts: { ...accounts(10_000, 0), Cem: { status: 'closed' as const, balance: 0 } } };
      const refused = (command: Command, outcome: Receipt['outcome']) => {
        const sent = { id: 'a1', day: 10, command };
        expect(execute(book([], before), sent, 40)).toEqual({
          book: book([receipt(sent, outcome)], before),
          outcome,
          isNew: true,
        });
      };
      refused(pay(99_999), 'insufficient-funds');
      refused(pay(0), 'invalid-amount');
      refused({ kind: 'deposit', account: 'Cem', cents: 100 }, 'closed');
      refused({ kind: 'deposit', account: 'Dee', cents: 100 }, 'not-open');
      refused({ kind: 'open', account: 'Ana' }, 'already-open');
    },
  );

  it(
    'can have any string as its ID',
    {
      meta: {
        hint: 'Every object inherits `constructor`, so check for a receipt with `Object.hasOwn`. Add one with { ...receipts, [id]: receipt }, because assigning to `__proto__` adds no property.',
      },
    },
    () => {
      const ids = ['constructor', 'toString', '__proto__', '', '17'];
      const sentTwice = (id: string) => {
        const first = execute(book(), order(id, 10), 0);
        const again = execute(first.book, order(id, 10), 0);
        const told = [first, again].map(({ outcome, isNew }) => `${outcome}, ${isNew ? 'new' : 'known'}`);
        return `“${id}”: ${told.join('; ')}`;
      };
      expect(ids.map(sentTwice)).toEqual(ids.map((id) => `“${id}”: done, new; done, known`));
    },
  );
});

describe('a retried order', () => {
  const known = () => book([receipt(order('a1', 9))]);

  it(
    'changes nothing and returns its original outcome',
    {
      meta: {
        requirement: 2,
        hint: "Look for a receipt first. Today's fee is irrelevant to an order that was already executed.",
      },
    },
    () => {
      expect(execute(known(), order('a1', 9), 40)).toEqual({ book: known(), outcome: 'done', isNew: false });
    },
  );

  it(
    'stays rejected, even if there is now enough money',
    {
      meta: {
        requirement: 2,
        hint: "A receipt for a rejection counts like any other. Don't call the ledger again.",
      },
    },
    () => {
      const poor = () => book([receipt(order('a1', 9), 'insufficient-funds')]);
      expect(execute(poor(), order('a1', 9), 0)).toEqual({
        book: poor(),
        outcome: 'insufficient-funds',
        isNew: false,
      });
    },
  );

  it(
    'is recognized even if its fields are serialized in a different order',
    {
      meta: {
        requirement: 2,
        hint: "JSON.stringify depends on the order in which fields were added. `isSame` doesn't.",
      },
    },
    () => {
      const fromPhone: Order = {
        command: { cents: 4_000, to: 'Ben', from: 'Ana', kind: 'transfer' },
        day: 9,
        id: 'a1',
      };
      expect(execute(known(), fromPhone, 0)).toEqual({ book: known(), outcome: 'done', isNew: false });
    },
  );

  it(
    'is rejected if its command or day has changed',
    {
      meta: {
        requirement: 3,
        hint: 'Compare the order with the one in the receipt. If they differ, the stored outcome belongs to a different order.',
      },
    },
    () => {
      const refused = { book: known(), outcome: 'id-in-use', isNew: false };
      expect({
        'another amount': execute(known(), order('a1', 9, 4_001), 0),
        'another command': execute(
          known(),
          { ...order('a1', 9), command: { kind: 'close', account: 'Ben' } },
          0,
        ),
        'another day': execute(known(), order('a1', 10), 0),
      }).toEqual({ 'another amount': refused, 'another command': refused, 'another day': refused });
    },
  );

  it(
    'is rejected if it has changed, even if the original was rejected',
    {
      meta: {
        requirement: 3,
        hint: 'Compare the two orders whatever the stored outcome is. The client has the same bug in both cases.',
      },
    },
    (context) => {
      onceOthersPass(context);
      const poor = book([receipt(order('a1', 9), 'insufficient-funds')]);
      expect(execute(poor, order('a1', 9, 1_000), 0).outcome).toBe('id-in-use');
    },
  );
});

describe('an order is accepted', () => {
  it(
    'on its own day and on the three days after it',
    {
      meta: {
        requirement: 4,
        hint: "Decide by the order's day, not by the receipts, because an old order's receipt might be gone. This rejection leaves `book` unchanged.",
      },
    },
    () => {
      const sent = (day: number) => execute(book(), order('a1', day), 0);
      const done = (day: number) => ({
        book: book([receipt(order('a1', day))], { accounts: accounts(6_000, 4_000) }),
        outcome: 'done',
        isNew: true,
      });
      const refused = (outcome: string) => ({ book: book(), outcome, isNew: false });
      expect({
        'an order of day 6, on day 10': sent(6),
        'an order of day 7, on day 10': sent(7),
        'an order of day 10, on day 10': sent(10),
        'an order of day 11, on day 10': sent(11),
      }).toEqual({
        'an order of day 6, on day 10': refused('too-old'),
        'an order of day 7, on day 10': done(7),
        'an order of day 10, on day 10': done(10),
        'an order of day 11, on day 10': refused('not-yet'),
      });
    },
  );
});

describe('a new day', () => {
  it(
    'drops only the receipts of expired orders',
    {
      meta: {
        requirement: 5,
        hint: 'A receipt must exist on every day on which its order is accepted. Work out the last such day, and check both conditions against it.',
      },
    },
    () => {
      // Any string can be an ID.
      const ids: Readonly<Record<number, string>> = { 7: 'a7', 8: 'a8', 9: '__proto__', 10: 'constructor' };
      const of = (...days: readonly number[]) =>
        days.map((day) => receipt(order(ids[day]!, day), day === 10 ? 'insufficient-funds' : 'done'));
      const on = (day: number) => startDay(book(of(7, 8, 9, 10)), day);
      expect({ 'day 11': on(11), 'day 13': on(13), 'day 14': on(14) }).toEqual({
        'day 11': book(of(8, 9, 10), { today: 11 }),
        'day 13': book(of(10), { today: 13 }),
        'day 14': book([], { today: 14 }),
      });
    },
  );

  it(
    'never goes backward',
    {
      meta: {
        requirement: 6,
        hint: 'If the day went backward, orders whose receipts are gone would be accepted again.',
      },
    },
    () => {
      const receipts = [receipt(order('a1', 10))];
      expect({ 'day 9': startDay(book(receipts), 9), 'day 10': startDay(book(receipts), 10) }).toEqual({
        'day 9': book(receipts),
        'day 10': book(receipts),
      });
    },
  );
});

it(
  'does not mutate the book',
  {
    meta: {
      requirement: 7,
      hint: 'Build new objects with { ...receipts, [id]: receipt }. To drop receipts, filter the entries into a new object.',
    },
  },
  () => {
    const old = [receipt(order('a1', 7))];
    const before = book(old);
    execute(before, order('a2', 10), 40);
    execute(before, order('a1', 7), 40);
    startDay(before, 20);
    expect(before).toEqual(book(old));
  },
);

edgeCase(
  'a receipt is kept however many other orders arrive',
  {
    meta: {
      requirement: 5,
      hint: 'Only its day decides when a receipt can be dropped. With a limit on their number, a busy bank executes a retry again.',
    },
  },
  () => {
    const withReceipts = (count: number) =>
      book(Array.from({ length: count }, (_, nth) => receipt(order(`a${nth}`, 10))));
    const isForgotten = (busy: Book) => execute(busy, order('a0', 10), 0).isNew;
    if (isForgotten(execute(withReceipts(longHistory), order('b1', 10), 0).book))
      expect.fail(
        `Order a0 was retried after ${longHistory} other orders on the same day, and was executed again. Keep every receipt until its order is too old.`,
      );
    if (isForgotten(startDay(withReceipts(longReplay), 11)))
      expect.fail(
        `Order a0, the first of ${longReplay}, was retried on the next day, and was executed again. \`startDay\` must keep every receipt whose order can still be accepted.`,
      );
  },
);

edgeCase(
  'an order from far in the future is not-yet, and not too-old',
  {
    meta: {
      requirement: 4,
      hint: 'The sign of `today - order.day` matters. An order is too old only if its day is in the past.',
    },
  },
  () => {
    expect(execute(book(), order('a1', 20), 0).outcome, 'Day 20 comes after day 10').toBe('not-yet');
  },
);

defineRandomizedTest();
