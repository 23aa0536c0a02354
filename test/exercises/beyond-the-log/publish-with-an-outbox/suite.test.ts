import {
  assertRequirement,
  clearHistory,
  createProcess,
  forEachFault,
  manyCalls,
  nameLastStep,
  recordFault,
  recordStep,
  reloadSolution,
  shortSequences,
  skipSleeps,
  type InjectedFault,
} from '#suite';
import { assert, beforeEach, it, vi } from 'vitest';
import { OrderService, type Order, type OrderEvent } from '#exercise/beyond-the-log/publish-with-an-outbox';

/** The task sets no deadline, so a relay can back off for a minute, plus some jitter. */
const maxIdleTicks = 90;

// It can measure that time with a clock or a timer.
beforeEach(() => skipSleeps('Date', 'performance'));

interface Tables {
  orders: Order[];
  outbox: OrderEvent[];
}

/** A database and a broker, and an order service that is replaced whenever it crashes. */
function createShop(fault?: InjectedFault) {
  let committed: Tables = { orders: [], outbox: [] };
  const published: number[] = [];
  const publishedEarly: number[] = [];
  const confirmedToCustomer: Order[] = [];
  let isBrokerDown = false;
  const savedAs = (orderId: number) => committed.orders.filter((order) => order.orderId === orderId);

  const service = createProcess(
    (connect) => {
      // This belongs to the connection, so a crash rolls it back.
      let uncommitted: Tables | undefined;
      const tables = () => uncommitted ?? committed;
      const { commit } = connect('db', { commit: () => void (committed = tables()) });
      return new (reloadSolution({ OrderService }).OrderService)(
        connect('db', {
          insertOrder(order: Order) {
            nameLastStep(`order ${order.orderId}`);
            tables().orders.push(order);
          },
          insertIntoOutbox: (event: OrderEvent) => void tables().outbox.push(event),
          readOutbox: () => tables().outbox,
          deleteFromOutbox({ orderId }: OrderEvent) {
            nameLastStep(`order ${orderId}`);
            tables().outbox = tables().outbox.filter((event) => event.orderId !== orderId);
          },
          async transaction(work: () => Promise<void>) {
            if (uncommitted) return work();
            uncommitted = { orders: [...committed.orders], outbox: [...committed.outbox] };
            try {
              await work();
              await commit();
            } finally {
              uncommitted = undefined;
            }
          },
        }),
        connect('broker', {
          publish({ type, orderId }: OrderEvent) {
            if (isBrokerDown) throw new Error('The broker is down.');
            if (type !== 'OrderPlaced') return;
            nameLastStep(`order ${orderId}`);
            published.push(orderId);
            if (savedAs(orderId).length === 0) publishedEarly.push(orderId);
          },
        }),
      );
    },
    { faultRequirement: 3 },
  );

  const run = (step: string, call: (instance: OrderService) => Promise<void>) =>
    service.run(step, call, fault).catch((error: unknown) => {
      if (!isBrokerDown || (error instanceof Error && error.name === 'AssertionError')) throw error;
    });
  /** The history without its calls. It replaces one that a long wait has filled with them. */
  const summary: string[] = [];
  function note(step: string): string {
    if (summary.at(-1) !== step) summary.push(step);
    return step;
  }
  function tick() {
    vi.advanceTimersByTime(1_000);
    note('The timer calls `relay` every second');
    return run('The timer calls `relay`', (instance) => instance.relay());
  }
  /** Runs the relay until this count is 0, or has stopped falling. */
  async function waitFor(remaining: () => number) {
    for (let idle = 0, lowest = remaining(); lowest > 0 && idle < maxIdleTicks; idle++) {
      await tick();
      if (remaining() < lowest) [idle, lowest] = [0, remaining()];
    }
    // After an injected fault, the calls around it matter.
    if (remaining() === 0 || fault?.wasReached) return;
    clearHistory();
    for (const step of [...summary, `After ${maxIdleTicks} seconds, the outbox still isn’t empty`])
      recordStep(step);
    await tick();
  }

  return {
    published,
    tick,
    isOutboxEmpty: () => committed.outbox.length === 0,
    /** @returns whether the request succeeded */
    async order(orderId: number, item: string): Promise<boolean> {
      await run(note(`Ana orders a ${item}`), async (instance) => {
        await instance.placeOrder({ orderId, item });
        confirmedToCustomer.push({ orderId, item });
      });
      return confirmedToCustomer.at(-1)?.orderId === orderId;
    },
    setBrokerDown(isDown: boolean) {
      recordFault(note(isDown ? 'The broker goes down' : 'The broker is back'));
      isBrokerDown = isDown;
    },
    restart() {
      recordFault(note('The service restarts'));
      service.restart();
    },
    /** Runs the relay until the outbox is empty, or clearly never will be. A relay can take one event at a time. */
    async settle() {
      let runsLeft = committed.outbox.length + 2;
      do await tick();
      while (committed.outbox.length > 0 && --runsLeft > 0);
      await waitFor(() => committed.outbox.filter(({ orderId }) => !published.includes(orderId)).length);
    },
    waitForEmptyOutbox: () => waitFor(() => committed.outbox.length),
    checkSaved(requirement?: number) {
      for (const { orderId, item } of confirmedToCustomer) {
        const saved = savedAs(orderId);
        assertRequirement(
          requirement,
          saved.length > 0,
          `Ana was told that order ${orderId} succeeded, but it isn’t in the database.`,
        );
        assertRequirement(
          requirement,
          saved.length === 1,
          `Order ${orderId} was saved ${saved.length} times.`,
        );
        assertRequirement(
          requirement,
          saved[0]!.item === item,
          `Ana ordered a ${item}, but the database says “${saved[0]!.item}”.`,
        );
      }
    },
    /** @param requirement the one that a missing event violates, if it isn't the test's own */
    checkPublished(requirement?: number) {
      for (const orderId of publishedEarly)
        assert.fail(
          savedAs(orderId).length > 0
            ? `Ana was thanked for order ${orderId} before it was committed, so a crash could still have undone it.`
            : `Ana was thanked for order ${orderId}, which isn’t in the database.`,
        );
      for (const { orderId } of committed.orders)
        assertRequirement(
          requirement,
          published.includes(orderId),
          `Order ${orderId} is saved, but Ana never gets her email, because its \`OrderPlaced\` didn’t reach the broker.`,
        );
    },
  };
}

/** Takes two orders and relays them, once for each call that the solution makes, with the fault at that call. */
const atEveryCall = (kind: InjectedFault['kind']) =>
  forEachFault(kind, async (fault) => {
    const shop = createShop(fault);
    await shop.order(7, 'lamp');
    await shop.order(8, 'chair');
    await shop.settle();
    shop.checkSaved();
    shop.checkPublished();
  });

it(
  'saves an order',
  {
    meta: {
      requirement: 1,
      hint: [
        'What has to be in the database when `placeOrder` returns?',
        'Start with `await this.db.insertOrder(order)`.',
      ],
    },
  },
  async () => {
    const shop = createShop();
    await shop.order(7, 'lamp');
    shop.checkSaved();
  },
);

it(
  'publishes an event for each order after it’s saved',
  {
    meta: {
      requirement: 2,
      hint: [
        'Follow `OrderPlaced` from start to end. What records that it’s due, and what publishes it?',
        'Insert it into the outbox in `placeOrder`. In `relay`, publish every event that you find there.',
      ],
    },
  },
  async () => {
    const shop = createShop();
    await shop.order(8, 'chair');
    await shop.order(9, 'table');
    await shop.settle();
    shop.checkPublished();
    await shop.order(7, 'lamp');
    await shop.settle();
    shop.checkSaved();
    shop.checkPublished();
  },
);

it(
  'stops publishing an event that the broker has confirmed',
  {
    meta: {
      requirement: 2,
      hint: [
        'How can the next run of the relay tell that an event is no longer due, even after a restart?',
        'Delete it from the outbox.',
      ],
    },
  },
  async () => {
    const shop = createShop();
    await shop.order(7, 'lamp');
    await shop.settle();
    const count = shop.published.length;
    await shop.tick();
    assert(shop.published.length === count, 'The email service receives order 7 every second, forever.');
    shop.restart();
    await shop.tick();
    assert(
      shop.published.length === count,
      'The email service receives order 7 after every restart, forever.',
    );
  },
);

it(
  'after a crash at any point, there is an order and its event, or neither',
  {
    meta: {
      requirement: 3,
      hint: [
        'Find CRASH in the list. At that moment, does the outbox have exactly the events that are still due?',
        'Save the order and its outbox row in one transaction, and delete the row only after it’s published.',
      ],
    },
  },
  () => atEveryCall('crash'),
);

it(
  'takes orders while the broker is down, and publishes them later',
  {
    meta: {
      requirement: 1,
      hint: [
        'Which of your two methods needs the broker, and what does it leave behind when `publish` throws?',
        'Publish only from the relay, and keep an event in the outbox until `publish` has succeeded.',
      ],
    },
  },
  async () => {
    const shop = createShop();
    shop.setBrokerDown(true);
    assert(await shop.order(7, 'lamp'), 'Ana’s request failed, only because the broker is down.');
    shop.checkSaved();
    for (let second = 0; second < 120 && !shop.isOutboxEmpty(); second++) await shop.tick();
    shop.setBrokerDown(false);
    await shop.settle();
    shop.checkPublished(2);
  },
);

it(
  'after a call that throws, there is an order and its event, or neither',
  {
    meta: {
      requirement: 3,
      hint: [
        'Find the call that throws. What did your code do, although that call had no effect?',
        'Let the error propagate. That rolls back the transaction, and tells Ana that her order failed.',
      ],
    },
  },
  () => atEveryCall('error'),
);

it(
  'publishes every event after a long outage',
  {
    meta: {
      requirement: 2,
      hint: 'Does your code have a limit? Delete only the events that the broker has confirmed.',
    },
  },
  async () => {
    const shop = createShop();
    shop.setBrokerDown(true);
    for (let orderId = 1; orderId <= manyCalls; orderId++) await shop.order(orderId, 'lamp');
    clearHistory();
    recordStep(`The shop takes ${manyCalls} orders while the broker is down`);
    shop.setBrokerDown(false);
    await shop.settle();
    shop.checkPublished();
  },
);

it(
  'keeps the rules for short sequences of orders, outages and restarts',
  {
    meta: {
      hint: 'What does an earlier step leave behind, in a field or in the outbox? Save every order with its event, and let the relay publish and then delete whatever is in the outbox.',
    },
  },
  async () => {
    const choices = ['order', 'tick', 'outage', 'restart'] as const;
    for (const steps of shortSequences(choices, { maxLength: 2, maxPerLength: 16 })) {
      const shop = createShop();
      let orderId = 11;
      const order = async () =>
        assertRequirement(
          1,
          await shop.order(--orderId, 'lamp'),
          'Ana’s request failed while the broker was down.',
        );
      for (const step of [...steps, 'order']) {
        if (step === 'order') await order();
        else if (step === 'tick') await shop.tick();
        else if (step === 'restart') shop.restart();
        else {
          shop.setBrokerDown(true);
          await shop.tick();
          await order();
          shop.setBrokerDown(false);
        }
      }
      shop.checkSaved(1);
      await shop.settle();
      shop.checkPublished(2);
      // A duplicate is harmless, so only an event that comes after every restart is a bug.
      let count = 0;
      for (let restarts = 0; restarts < 3; restarts++) {
        count = shop.published.length;
        if (restarts > 0) shop.restart();
        await shop.waitForEmptyOutbox();
      }
      assertRequirement(
        2,
        shop.published.length === count,
        `The email service keeps receiving order ${shop.published.at(-1)}, minutes after the broker confirmed it.`,
      );
    }
  },
);
