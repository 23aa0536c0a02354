import {
  clearHistory,
  createProcess,
  forEachFault,
  nameLastStep,
  recordFault,
  reloadSolution,
  skipSleeps,
  type InjectedFault,
} from '#suite';
import { assert, beforeEach, it } from 'vitest';
import { OrderShipping, type OrderEvent } from '#exercise/events/ship-exactly-once';

// A solution can wait before it retries.
beforeEach(() => skipSleeps());

/** A store and a bus, and a shipping process that is replaced whenever it crashes. */
function createShop(fault?: InjectedFault) {
  const shipments: number[] = [];
  const published = new Set<number>();
  const publishedEarly = new Set<number>();
  const unacknowledged = new Set<number>();

  const shipping = createProcess(
    (connect) =>
      new (reloadSolution({ OrderShipping }).OrderShipping)(
        connect('store', {
          hasShipment: (orderId: number) => shipments.includes(orderId),
          insertShipment(orderId: number) {
            nameLastStep(`order ${orderId} was shipped`);
            shipments.push(orderId);
          },
        }),
        connect('bus', {
          publish({ type, orderId }: OrderEvent) {
            if (type !== 'OrderShipped') return;
            published.add(orderId);
            if (!shipments.includes(orderId)) publishedEarly.add(orderId);
          },
          acknowledge({ type, orderId }: OrderEvent) {
            if (type === 'OrderPaid') unacknowledged.delete(orderId);
          },
        }),
      ),
    { faultRequirement: 3 },
  );

  /** @returns whether the handler finished without throwing */
  async function deliver(orderId: number, ownFault = fault): Promise<boolean> {
    const step = `OrderPaid arrives${unacknowledged.has(orderId) ? ' again' : ''} for order ${orderId}`;
    unacknowledged.add(orderId);
    let hasReturned = false;
    await shipping.run(
      step,
      async (instance) => {
        await instance.onOrderPaid({ type: 'OrderPaid', orderId });
        hasReturned = true;
      },
      ownFault,
    );
    return hasReturned;
  }

  const noRetry = (orderId: number) =>
    unacknowledged.has(orderId) ? '' : ' Its `OrderPaid` is acknowledged, so it won’t come again.';

  return {
    deliver,
    isAcknowledged: (orderId: number) => !unacknowledged.has(orderId),
    restart() {
      recordFault('Shipping restarts');
      shipping.restart();
    },
    /** Redelivers until the event is acknowledged, or clearly never will be. */
    async deliverUntilAcknowledged(orderId: number) {
      await deliver(orderId);
      for (let retry = 0; retry < 2 && unacknowledged.has(orderId); retry++) await deliver(orderId);
    },
    checkShippedOnce(orderId: number) {
      const count = shipments.filter((id) => id === orderId).length;
      assert(count > 0, `Ana paid for order ${orderId}, but it was never shipped.${noRetry(orderId)}`);
      assert(count === 1, `Order ${orderId} was shipped ${count === 2 ? 'twice' : `${count} times`}.`);
    },
    checkAnnounced(orderId: number) {
      assert(
        !publishedEarly.has(orderId),
        `Ana was billed for order ${orderId} before its shipment was saved.`,
      );
      assert(
        published.has(orderId),
        `Order ${orderId} was shipped but never billed, because its \`OrderShipped\` didn’t reach the bus.${noRetry(orderId)}`,
      );
    },
    checkAcknowledged(orderId: number) {
      assert(
        !unacknowledged.has(orderId),
        `The bus will keep delivering order ${orderId}, because its last \`OrderPaid\` wasn’t acknowledged.`,
      );
    },
  };
}

/** Handles order 7 once for each call that the solution makes, with the fault at that call. */
const atEveryCall = (kind: InjectedFault['kind'], check: (shop: ReturnType<typeof createShop>) => void) =>
  forEachFault(kind, async (fault) => {
    const shop = createShop(fault);
    await shop.deliverUntilAcknowledged(7);
    check(shop);
  });

it(
  'ships each paid order and acknowledges its event',
  {
    meta: {
      requirement: 1,
      hint: [
        'Which of your calls sends the parcel, and which one stops the redeliveries?',
        'A new order needs both `insertShipment` and `acknowledge`, whatever its ID is.',
      ],
    },
  },
  async () => {
    const shop = createShop();
    for (const orderId of [8, 7]) {
      await shop.deliver(orderId);
      shop.checkShippedOnce(orderId);
      shop.checkAcknowledged(orderId);
    }
  },
);

it(
  'announces each shipment after it’s saved',
  {
    meta: {
      requirement: 2,
      hint: [
        'What does invoicing conclude from `OrderShipped`?',
        'Publish `OrderShipped` after `insertShipment` has returned.',
      ],
    },
  },
  async () => {
    const shop = createShop();
    for (const orderId of [8, 7]) {
      await shop.deliver(orderId);
      shop.checkAnnounced(orderId);
    }
  },
);

it(
  'ships once when an event is delivered again, even after a restart',
  {
    meta: {
      requirement: 1,
      hint: [
        'A restart empties your fields. What still knows that order 7 was shipped?',
        'Query the store: `await this.store.hasShipment(…)`.',
      ],
    },
  },
  async () => {
    const shop = createShop();
    for (const orderId of [7, 8, 7]) await shop.deliver(orderId);
    shop.checkShippedOnce(7);
    shop.restart();
    await shop.deliver(7);
    shop.checkShippedOnce(7);
  },
);

it(
  'acknowledges a duplicate too',
  {
    meta: {
      requirement: 1,
      hint: [
        'A duplicate can mean that your first acknowledgment was lost. What makes the bus stop?',
        'Skip the shipment for a duplicate, but not the acknowledgment.',
      ],
    },
  },
  async () => {
    const shop = createShop();
    await shop.deliver(7);
    await shop.deliver(7);
    shop.checkAcknowledged(7);
  },
);

it(
  'after a crash at any point, the order is shipped exactly once',
  {
    meta: {
      requirement: 3,
      hint: [
        'Find CRASH in the list. What would make the new process finish this order?',
        'Only a redelivery would. Acknowledge when there’s nothing left to lose.',
      ],
    },
  },
  () => atEveryCall('crash', (shop) => shop.checkShippedOnce(7)),
);

it(
  'after a crash at any point, the shipment is announced',
  {
    meta: {
      requirement: 3,
      hint: [
        'Find CRASH in the list. Does a saved shipment prove that its `OrderShipped` was published?',
        'It doesn’t, and a second `OrderShipped` is harmless. Publish on every delivery, before you acknowledge.',
      ],
    },
  },
  () =>
    atEveryCall('crash', (shop) => {
      shop.checkAnnounced(7);
      shop.checkAcknowledged(7);
    }),
);

it(
  'after a call that throws, the order is still shipped once and announced',
  {
    meta: {
      requirement: 3,
      hint: [
        'Find the call that throws. What did your code do, although that call had no effect?',
        'If you acknowledge the event after a call has failed, it’s never redelivered, so that work stays undone. Make each call only after the previous one has succeeded, and never from a `catch` or `finally` block.',
      ],
    },
  },
  () =>
    atEveryCall('error', (shop) => {
      shop.checkShippedOnce(7);
      shop.checkAnnounced(7);
      shop.checkAcknowledged(7);
    }),
);

it(
  'lets an error propagate',
  {
    meta: {
      requirement: 3,
      hint: ['If `onOrderPaid` returns normally, what does its caller conclude?', 'Don’t catch the error.'],
    },
  },
  () =>
    forEachFault('error', async (error) => {
      const shop = createShop(error);
      if (!(await shop.deliver(7))) return;
      assert(
        shop.isAcknowledged(7),
        'Order 7 is unfinished, and nobody is alerted, because `onOrderPaid` hid the error.',
      );
    }),
);

it(
  'keeps both guarantees when a redelivery fails too',
  {
    meta: {
      requirement: 3,
      hint: [
        'What does your code assume about earlier deliveries? Another order can arrive before a redelivery, and any call can fail again.',
        'Treat every delivery alike: query the store, ship if needed, publish, and acknowledge. Stop at the first error.',
      ],
    },
  },
  async () => {
    async function finishAndCheck(shop: ReturnType<typeof createShop>, orderId: number) {
      if (!shop.isAcknowledged(orderId)) await shop.deliverUntilAcknowledged(orderId);
      shop.checkShippedOnce(orderId);
      shop.checkAnnounced(orderId);
      shop.checkAcknowledged(orderId);
    }
    // Each interrupts a typical first delivery once its shipment is saved. Every pair of faults would be too slow.
    for (const [kind, call] of [
      ['crash', 2],
      ['error', 3],
    ] as const)
      await forEachFault('error', async (second) => {
        const shop = createShop();
        await shop.deliver(7, { kind, call, wasReached: false });
        await shop.deliver(8);
        await shop.deliver(7, second);
        for (const orderId of [7, 8]) await finishAndCheck(shop, orderId);
      });

    clearHistory();
    const shop = createShop();
    for (let count = 0; count < 5; count++) {
      await shop.deliver(7, { kind: 'error', call: 1, wasReached: false });
      if (shop.isAcknowledged(7)) break;
    }
    await finishAndCheck(shop, 7);
  },
);
