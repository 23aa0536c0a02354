import {
  assertRequirement,
  createProcess,
  forEachFault,
  recordStep,
  reloadSolution,
  shortSequences,
  skipSleeps,
  type InjectedFault,
} from '#suite';
import { assert, beforeEach, it } from 'vitest';
import { OrderShipping, type Order, type OrderEvent, type Shipment } from '#exercise/events/ship-paid-order';

// A solution can wait before it retries.
beforeEach(() => skipSleeps());

/** A shop in which Ana has paid for orders 7 and 9, and Bob for order 8. */
function createShop() {
  const orders = new Map<number, Order>([
    [7, { status: 'paid', userId: 'ana', item: 'lamp' }],
    [8, { status: 'paid', userId: 'bob', item: 'table' }],
    [9, { status: 'paid', userId: 'ana', item: 'chair' }],
  ]);
  const addresses = new Map([
    ['ana', 'Berlin'],
    ['bob', 'Bonn'],
  ]);
  const shipments: Shipment[] = [];
  const published: OrderEvent[] = [];

  function find<Key, Value>(rows: Map<Key, Value>, key: Key, what: string): Value {
    assert(rows.has(key), `Your query failed, because there is no ${what} with the ID ${String(key)}.`);
    return rows.get(key)!;
  }

  const shipping = createProcess(
    (connect) =>
      new (reloadSolution({ OrderShipping }).OrderShipping)({
        orders: connect('orders', { get: (id: number) => find(orders, id, 'order') }),
        users: connect('users', { get: (id: string) => ({ address: find(addresses, id, 'user') }) }),
        store: connect('store', { insertShipment: (shipment: Shipment) => void shipments.push(shipment) }),
        bus: connect('bus', { publish: (event: OrderEvent) => void published.push(event) }),
      }),
    { faultRequirement: 3 },
  );

  return {
    shipments,
    published,
    moveAna(address: string) {
      recordStep(`Ana moves to ${address}`);
      addresses.set('ana', address);
    },
    orderLamp(orderId: number, status: 'placed' | 'paid') {
      recordStep(`Ana ${status === 'placed' ? 'places' : 'pays for'} order ${orderId}`);
      orders.set(orderId, { status, userId: 'ana', item: 'lamp' });
    },
    cancel(orderId: number) {
      recordStep(`Ana cancels order ${orderId}`);
      orders.get(orderId)!.status = 'canceled';
    },
    /** @returns whether the handler finished without throwing */
    async deliver(type: OrderEvent['type'], orderId: number, fault?: InjectedFault): Promise<boolean> {
      let hasReturned = false;
      await shipping.run(
        `${type} arrives for order ${orderId}`,
        async (instance) => {
          await instance.onEvent({ type, orderId });
          hasReturned = true;
        },
        fault,
      );
      return hasReturned;
    },
  };
}

const isBilled = (published: OrderEvent[]) => published.some(({ type }) => type === 'OrderShipped');

it(
  'ships each paid order to its customer',
  {
    meta: {
      requirement: 1,
      hint: [
        'The event has only an order ID. Who knows the item, and who knows the address?',
        'Start with `const order = await orders.get(event.orderId)`. The order names its user.',
      ],
    },
  },
  async () => {
    const { deliver, shipments } = createShop();
    for (const [orderId, name, item, address] of [
      [7, 'Ana', 'lamp', 'Berlin'],
      [8, 'Bob', 'table', 'Bonn'],
    ] as const) {
      await deliver('OrderPaid', orderId);
      const parcels = shipments.filter((shipment) => shipment.orderId === orderId);
      assert(parcels.length > 0, `${name} paid for order ${orderId}, but it was never shipped.`);
      assert(parcels.length === 1, `Order ${orderId} was shipped ${parcels.length} times.`);
      const parcel = parcels[0]!;
      assert(parcel.item === item, `${name} ordered a ${item}, but the parcel contains “${parcel.item}”.`);
      assert(
        parcel.address === address,
        `${name} lives in ${address}, but the ${item} went to “${parcel.address}”.`,
      );
    }
  },
);

it(
  'announces a shipment with OrderShipped',
  {
    meta: {
      requirement: 3,
      hint: [
        'Invoicing doesn’t read your store. How does it learn about the parcel?',
        'Call `bus.publish` with the type `OrderShipped` and the order’s ID.',
      ],
    },
  },
  async () => {
    const { deliver, published } = createShop();
    for (const id of [7, 8]) {
      await deliver('OrderPaid', id);
      assert(
        published.some(({ type, orderId }) => type === 'OrderShipped' && orderId === id),
        `Order ${id} was shipped but never billed, because no \`OrderShipped\` was published for it.`,
      );
    }
    assert(published.length === 2, `Two parcels left, but ${published.length} events were published.`);
  },
);

it(
  'doesn’t ship an order that was canceled while its event was on the way',
  {
    meta: {
      requirement: 2,
      hint: [
        '`OrderPaid` says that the order was paid at some point. What tells you whether it still is?',
        'Look at the `status` in the response from `orders`.',
      ],
    },
  },
  async () => {
    const { cancel, deliver, shipments, published } = createShop();
    cancel(7);
    await deliver('OrderPaid', 7);
    await deliver('OrderCanceled', 7);
    assert(
      shipments.length === 0,
      'Ana canceled order 7 and got her money back, but the lamp was shipped anyway.',
    );
    assertRequirement(
      3,
      !isBilled(published),
      'Ana was billed for order 7, which she had canceled and never received.',
    );
  },
);

it(
  'ships nothing for other events, even if the order is paid by then',
  {
    meta: {
      requirement: 1,
      hint: [
        'A late `OrderPlaced` also leads you to an order whose status is `paid`. What tells the two events apart?',
        'Return early unless `event.type` is `OrderPaid`.',
      ],
    },
  },
  async () => {
    const { deliver, shipments, published } = createShop();
    await deliver('OrderPaid', 7);
    const before = { shipments: shipments.length, published: published.length };
    for (const type of ['OrderPlaced', 'OrderShipped'] as const) {
      await deliver(type, 7);
      assert(
        shipments.length === before.shipments,
        `Order 7 was shipped for an \`${type}\` that arrived after its \`OrderPaid\`.`,
      );
      assertRequirement(
        3,
        published.length === before.published,
        `No parcel left for \`${type}\`, but you published \`${published.at(-1)?.type}\` in response to it.`,
      );
    }
  },
);

it(
  'ships to the new address after a move',
  {
    meta: {
      requirement: 2,
      hint: [
        'What would tell shipping that a saved address is stale?',
        'Nothing would, so query `users` for each order.',
      ],
    },
  },
  async () => {
    const { deliver, moveAna, shipments } = createShop();
    await deliver('OrderPaid', 7);
    moveAna('Kiel');
    await deliver('OrderPaid', 9);
    const address = shipments.find(({ orderId }) => orderId === 9)?.address;
    assertRequirement(1, address !== undefined, 'Ana paid for a second order, but it was never shipped.');
    assert(address === 'Kiel', `Ana has moved to Kiel, but her chair went to ${address}.`);
  },
);

it(
  'announces nothing if the shipment can’t be stored',
  {
    meta: {
      requirement: 3,
      hint: [
        'An event reports something that has already happened. Which call has to succeed first?',
        'Wait for `insertShipment`, and only then publish.',
      ],
    },
  },
  () =>
    forEachFault('error', async (error) => {
      const { deliver, shipments, published } = createShop();
      await deliver('OrderPaid', 7, error);
      assert(
        shipments.length > 0 || !isBilled(published),
        'Ana was billed for a lamp that never left the warehouse.',
      );
    }),
);

it(
  'lets an error propagate',
  {
    meta: {
      requirement: 3,
      hint: ['If `onEvent` returns normally, what does its caller conclude?', 'Don’t catch the error.'],
    },
  },
  () =>
    forEachFault('error', async (error) => {
      const { deliver, shipments, published } = createShop();
      if (!(await deliver('OrderPaid', 7, error))) return;
      const hidden = 'and nobody will find out, because `onEvent` hid the error.';
      assert(shipments.length > 0, `Ana’s lamp wasn’t shipped, ${hidden}`);
      assert(isBilled(published), `Ana wasn’t billed for her lamp, ${hidden}`);
      assert(shipments.length === 1, `After an error, order 7 was shipped ${shipments.length} times.`);
    }),
);

it(
  'doesn’t rely on what it looked up for an earlier event',
  {
    meta: {
      requirement: 2,
      hint: [
        'When did your code last query the order and its user, and what has happened since?',
        'Query `orders` and `users` when `OrderPaid` arrives, even if you’ve seen that order before.',
      ],
    },
  },
  async () => {
    const { cancel, deliver, moveAna, shipments } = createShop();
    await deliver('OrderPlaced', 7);
    cancel(7);
    await deliver('OrderPaid', 7);
    assert(shipments.length === 0, 'Ana canceled order 7, but the lamp was shipped anyway.');
    await deliver('OrderPlaced', 9);
    moveAna('Kiel');
    await deliver('OrderPaid', 9);
    const address = shipments.at(0)?.address;
    assertRequirement(1, address !== undefined, 'Ana paid for order 9, but it was never shipped.');
    assert(address === 'Kiel', `Ana has moved to Kiel, but her chair went to ${address}.`);
  },
);

it(
  'handles two orders, a move and a cancellation in any order',
  {
    meta: {
      hint: 'Does an earlier event change what your code does with the last one? Only `OrderPaid` sends and announces a parcel, and only the current order and address decide how.',
    },
  },
  async () => {
    for (const steps of shortSequences([7, 10, 'move', 'cancel'] as const, {
      maxLength: 2,
      maxPerLength: 16,
    })) {
      // Each event arrives once, and a move shows only in a later parcel.
      if (new Set(steps).size < steps.length || steps.at(-1) === 'move') continue;
      const { cancel, deliver, moveAna, orderLamp, shipments, published } = createShop();
      let [address, isCanceled] = ['Berlin', false];
      async function check(type: OrderEvent['type'], id: number) {
        await deliver(type, id);
        const isVoid = id === 7 && isCanceled;
        const due = type === 'OrderPaid' && !isVoid ? 1 : 0;
        const [parcels, events] = [shipments.splice(0), published.splice(0)];
        const should = `\`${type}\` for order ${id} should lead to ${due ? 'one' : 'no'}`;
        assertRequirement(
          isVoid ? 2 : 1,
          parcels.length === due,
          `${should} parcel, but the warehouse sent ${parcels.length}.`,
        );
        for (const { address: to } of parcels)
          assertRequirement(2, to === address, `Ana lives in ${address}, but her lamp went to ${to}.`);
        const bills = events.filter((event) => event.type === 'OrderShipped').length;
        assertRequirement(3, bills === due, `${should} \`OrderShipped\`, but you published ${bills}.`);
      }
      for (const step of steps) {
        if (step === 'move') moveAna((address = 'Kiel'));
        else if (step === 'cancel') {
          cancel(7);
          isCanceled = true;
          await check('OrderCanceled', 7);
        } else if (step === 10) {
          orderLamp(10, 'placed');
          await check('OrderPlaced', 10);
          orderLamp(10, 'paid');
          await check('OrderPaid', 10);
        } else await check('OrderPaid', 7);
      }
    }
  },
);

it(
  'doesn’t let an error send a parcel to an old address, or stop the next order',
  {
    meta: {
      hint: 'Find the call that throws. Let its error propagate, and keep nothing in a field that a later order depends on.',
    },
  },
  () =>
    forEachFault('error', async (error) => {
      const { deliver, moveAna, shipments } = createShop();
      await deliver('OrderPaid', 7);
      moveAna('Kiel');
      await deliver('OrderPaid', 9, error);
      if (!error.wasReached) return;
      for (const { address } of shipments.filter(({ orderId }) => orderId === 9))
        assertRequirement(2, address === 'Kiel', `Ana has moved to Kiel, but her chair went to ${address}.`);
      await deliver('OrderPaid', 8);
      const isShipped = shipments.some(({ orderId }) => orderId === 8);
      assertRequirement(1, isShipped, 'Bob paid for order 8, but it was never shipped.');
    }),
);
