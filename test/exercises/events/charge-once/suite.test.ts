import {
  assertRequirement,
  clearHistory,
  createProcess,
  forEachFault,
  manyCalls,
  nameLastStep,
  recordStep,
  reloadSolution,
  type InjectedFault,
} from '#suite';
import { it } from 'vitest';
import { Checkout, type Charge, type Entry, type Order } from '#exercise/events/charge-once';

const euros = (cents: number) => `€${(cents / 100).toFixed(2)}`;
const lamp: Charge = { customer: 'Ana', cents: 4760 };
const chair: Charge = { customer: 'Mia', cents: 8900 };
const table: Charge = { customer: 'Bob', cents: 19_900 };

/** Like a UUID, it says nothing about the order's position. The odd factor makes the first 65,536 distinct. */
const orderId = (count: number) => ((count * 0x9e37) % 0x10000).toString(16);

/** A store and a bank, and a checkout process that is replaced at every restart. */
function createShop() {
  const log: Entry[] = [];
  /** What the customers ordered. The log can't say, because the solution writes it. */
  const placed: Charge[] = [];
  let checkpoint = 0;
  let orderCount = 0;
  const charges: Charge[] = [];
  const keys = new Set<string>();
  const checkout = createProcess(
    (connect) =>
      new (reloadSolution({ Checkout }).Checkout)(
        connect('store', {
          append(order: Order) {
            nameLastStep(`${order.customer} ordered`, `${order.customer} has spent`);
            log.push({ ...order, position: log.length + 1 });
            return log.at(-1)!;
          },
          readLog: () => log,
          readCheckpoint: () => checkpoint,
          writeCheckpoint: (position: number) => void (checkpoint = position),
        }),
        connect('bank', {
          charge({ customer, cents }: Charge, key?: string) {
            nameLastStep(`${customer} ordered`, `${customer} has no order`, `${customer} owed`);
            if (key !== undefined && keys.has(key)) return recordStep('The bank ignores that as a duplicate');
            if (key !== undefined) keys.add(key);
            charges.push({ customer, cents });
          },
        }),
      ),
    { faultRequirement: 3 },
  );

  const of = (orders: readonly Charge[], name: string) => orders.filter(({ customer }) => customer === name);
  const total = (orders: readonly Charge[]) => orders.reduce((sum, { cents }) => sum + cents, 0);
  const times = (count: number) => ['never', 'once', 'twice'][count] ?? `${count} times`;

  return {
    start(fault?: InjectedFault) {
      checkout.restart();
      const step = placed.length === 0 ? 'The shop starts' : { text: 'The shop restarts', isKey: true };
      return checkout.run(step, (instance) => instance.recover(), fault);
    },
    async order(order: Charge, fault?: InjectedFault) {
      const lengthBefore = log.length;
      await checkout.run(
        `${order.customer} places an order`,
        (instance) => instance.placeOrder({ id: orderId(++orderCount), ...order }),
        fault,
      );
      // A crash before the append loses the order. Its customer got no response, so that's correct.
      if (!fault?.wasReached || log.length > lengthBefore) placed.push(order);
    },
    waitFourMonths() {
      recordStep('Four months pass, and the bank forgets its keys');
      nameLastStep(...charges.map(({ customer }) => `${customer} ordered`));
      keys.clear();
    },
    checkLedger(requirement?: number) {
      for (const { customer } of placed) {
        const [spent, shown] = [total(of(placed, customer)), checkout.instance.ledger.get(customer) ?? 0];
        assertRequirement(
          requirement,
          shown === spent,
          `${customer} has spent ${euros(spent)}, but the ledger says ${euros(shown)}.`,
        );
      }
    },
    /** @param requirement the one that a wrong charge violates, if it isn't the test's own */
    checkCharges(requirement?: number) {
      for (const { customer } of [lamp, chair, table]) {
        const [orders, paid] = [of(placed, customer), of(charges, customer)];
        const ordered = orders.length === 0 ? 'has no order in the log' : `ordered ${times(orders.length)}`;
        const charged = paid.length === 0 ? 'never charged' : `charged ${times(paid.length)}`;
        assertRequirement(
          requirement,
          paid.length === orders.length,
          `${customer} ${ordered}, but was ${charged}.`,
        );
        assertRequirement(
          requirement,
          total(paid) === total(orders),
          `${customer} owed ${euros(total(orders))}, but paid ${euros(total(paid))}.`,
        );
      }
    },
  };
}

/** Bob's order crashes after each of its calls in turn, both as the shop's third order and as its first. */
async function afterEveryCrash(test: (shop: ReturnType<typeof createShop>) => Promise<void>) {
  for (const earlierOrders of [[lamp, chair], []])
    await forEachFault('crash', async (crash) => {
      const shop = createShop();
      await shop.start();
      for (const order of earlierOrders) await shop.order(order);
      shop.waitFourMonths();
      await shop.order(table, crash);
      await test(shop);
    });
}

it(
  'rebuilds the ledger after a restart',
  {
    meta: {
      requirement: 1,
      hint: [
        'The ledger is only in memory. Which entries does it take to rebuild it?',
        'Add every entry of the log to the ledger once, even one that needs no charge.',
      ],
    },
  },
  async () => {
    const shop = createShop();
    await shop.start();
    for (const order of [lamp, table, { ...lamp, cents: 900 }]) await shop.order(order);
    shop.checkLedger();
    await shop.start();
    shop.checkLedger();
  },
);

it(
  'doesn’t charge again at a restart months later',
  {
    meta: {
      requirement: 2,
      hint: [
        'The bank no longer knows that it has charged Ana. Who else could remember?',
        'Store how far the charges have got, with `writeCheckpoint`, and don’t charge up to there.',
      ],
    },
  },
  async () => {
    const shop = createShop();
    await shop.start();
    await shop.order(lamp);
    await shop.order(chair);
    shop.waitFourMonths();
    await shop.start();
    shop.checkCharges();
  },
);

it(
  'charges for each of two identical orders',
  {
    meta: {
      requirement: 2,
      hint: [
        'Ana orders the same lamp twice. What tells her orders apart, and is the same in every replay?',
        'Derive the key from the order’s `id`.',
      ],
    },
  },
  async () => {
    const shop = createShop();
    await shop.start();
    await shop.order(lamp);
    await shop.start();
    await shop.order(lamp);
    shop.checkCharges();
  },
);

it(
  'after a crash at any point of an order, charges exactly once',
  {
    meta: {
      requirement: 3,
      hint: [
        'Find CRASH in the list. Can the new process tell whether Bob has been charged?',
        'It can’t, so it has to send the charge again, with a key that the bank recognizes. The key is the second argument of `charge`.',
        'Derive the key from the order’s `id`, and move the checkpoint only after the charge.',
      ],
    },
  },
  () =>
    afterEveryCrash(async (shop) => {
      await shop.start();
      shop.checkCharges();
      shop.checkLedger();
    }),
);

it(
  'after a crash and a recovery, doesn’t charge again months later',
  {
    meta: {
      requirement: 3,
      hint: [
        'The recovery completed Bob’s charge. What does the next recovery know about that?',
        'Move the checkpoint after a charge in `recover` too.',
      ],
    },
  },
  () =>
    afterEveryCrash(async (shop) => {
      await shop.start();
      shop.waitFourMonths();
      await shop.start();
      shop.checkCharges();
    }),
);

it(
  'after a crash during a restart, doesn’t charge old orders again',
  {
    meta: {
      requirement: 3,
      hint: [
        'Find CRASH in the list. Where was the checkpoint before the restart, and where is it now?',
        'Never move the checkpoint backward: don’t write it for an entry that it already covers.',
      ],
    },
  },
  () =>
    forEachFault('crash', async (crash) => {
      const shop = createShop();
      await shop.start();
      for (const order of [lamp, chair, table]) await shop.order(order);
      shop.waitFourMonths();
      await shop.start(crash);
      await shop.start();
      shop.checkCharges();
    }),
);

it(
  'after a second crash during recovery, charges exactly once',
  {
    meta: {
      requirement: 3,
      hint: [
        'Find the last CRASH in the list. Does the checkpoint at that moment match what has been charged?',
        'Move the checkpoint only forward, and only after the charge, even in `recover`.',
      ],
    },
  },
  () =>
    forEachFault('crash', (secondCrash) =>
      afterEveryCrash(async (shop) => {
        await shop.start(secondCrash);
        await shop.start();
        shop.checkCharges();
        shop.checkLedger();
      }),
    ),
);

it(
  'rebuilds the ledger from a long log',
  {
    meta: { requirement: 1, hint: 'Does your replay have a limit? The ledger needs every entry of the log.' },
  },
  async () => {
    const shop = createShop();
    await shop.start();
    for (let count = 0; count < manyCalls; count++) await shop.order(lamp);
    clearHistory();
    recordStep(`Ana places ${manyCalls} orders`);
    shop.waitFourMonths();
    await shop.start();
    shop.checkLedger();
    shop.checkCharges(2);
  },
);

it(
  'keeps taking orders after a restart',
  {
    meta: {
      hint: 'Does `recover` restore every field that the next order relies on? Follow the ledger, the key and the checkpoint from the first restart on.',
    },
  },
  async () => {
    async function carryOn(crash?: InjectedFault) {
      const shop = createShop();
      await shop.start();
      await shop.order(table, crash);
      const restartLater = () => {
        shop.waitFourMonths();
        return shop.start();
      };
      for (const step of [shop.start, () => shop.order({ ...table, cents: 1 }), restartLater, restartLater]) {
        await step();
        shop.checkLedger(crash ? 3 : 1);
        shop.checkCharges(crash ? 3 : 2);
      }
    }
    await carryOn();
    await forEachFault('crash', carryOn);
  },
);
