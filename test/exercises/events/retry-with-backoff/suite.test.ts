import {
  assertRequirement,
  clearHistory,
  createProcess,
  longHistory,
  nameLastStep,
  recordFault,
  recordStep,
} from '#suite';
import { assert, it } from 'vitest';
import { OrderClient, type Order } from '#exercise/events/retry-with-backoff';

const items = new Map([
  [7, 'lamp'],
  [8, 'table'],
]);

/** An order service that is down for the first queries about each order, and a clock that only counts. */
function createShop(failures: number) {
  const queryCounts = new Map<number, number>();
  /** The time since the previous query, for each query. */
  const waits: number[] = [];
  let sleptMs = 0;
  const outage = new Error('The order service is down.');
  let reportEndlessRetries: (orderId: number) => void;
  const endlessRetries = new Promise<number>((resolve) => (reportEndlessRetries = resolve));

  const shipping = createProcess(
    (connect) =>
      new OrderClient(
        connect('orders', {
          async get(orderId: number): Promise<Order | null> {
            const count = (queryCounts.get(orderId) ?? 0) + 1;
            queryCounts.set(orderId, count);
            waits.push(sleptMs);
            sleptMs = 0;
            if (count <= failures) throw outage;
            if (count > failures + 3) {
              // The solution would catch an error and continue, so this call never returns.
              reportEndlessRetries(orderId);
              await new Promise(() => {});
            }
            const item = items.get(orderId);
            return item === undefined ? null : { orderId, item };
          },
        }),
        connect('clock', {
          sleep(ms: number) {
            nameLastStep(`before retry ${waits.length}`);
            sleptMs += ms;
          },
        }),
      ),
  );

  async function checkCall(client: OrderClient, orderId: number): Promise<void> {
    const result = await client.getOrder(orderId).catch((error: unknown) => {
      if (error !== outage) return Promise.reject(error);
      assert(
        queryCounts.get(orderId) !== 1,
        `Order ${orderId} is never shipped, because the first failure escaped from \`getOrder\`. A \`try\` block catches a query’s error only if you \`await\` the query inside it, even after \`return\`.`,
      );
      return undefined;
    });
    const count = queryCounts.get(orderId) ?? 0;
    assert(count > 0, `\`getOrder\` returned without a query for order ${orderId}.`);
    assertRequirement(
      2,
      count > failures,
      `Order ${orderId} is paid but never shipped, because \`getOrder\` gave up after ${count === 1 ? 'one query' : `${count} queries`}.`,
    );
    const item = items.get(orderId);
    assertRequirement(
      1,
      item === undefined ? result === null : result?.item === item,
      `The service responded with ${item ? `the ${item}` : '`null`'} for order ${orderId}, but \`getOrder\` returned \`${JSON.stringify(result)}\`.`,
    );
    assert(count === failures + 1, `The service responded for order ${orderId}, but you queried it again.`);
  }

  return {
    waits,
    goDownAgain() {
      recordFault('Later, the order service goes down again');
      queryCounts.clear();
      waits.length = 0;
    },
    /** Looks up the orders concurrently, and checks the results. */
    async getOrders(...orderIds: number[]) {
      const step = `Shipping looks up order ${orderIds.join(' and order ')}`;
      await shipping.run(step, async (client) => {
        const calls = Promise.all(orderIds.map((orderId) => checkCall(client, orderId)));
        const stuck = await Promise.race([calls, endlessRetries]);
        assert(
          typeof stuck !== 'number',
          `The service has responded for order ${String(stuck)}, but \`getOrder\` keeps querying it.`,
        );
      });
      assert(sleptMs === 0, `The service had responded, but you waited another ${sleptMs} ms.`);
    },
    checkWaits(requirement = 3) {
      assertRequirement(
        requirement,
        waits[0] === 0,
        `Every parcel is delayed, because you wait ${waits[0]} ms before the first query.`,
      );
      for (let retry = 1; retry <= failures; retry++) {
        const [actual, expected] = [waits[retry]!, Math.min(100 * 2 ** (retry - 1), 10_000)];
        const consequence =
          actual < expected
            ? 'The order service gets too little time to recover'
            : 'Ana’s lamp waits too long';
        assertRequirement(
          requirement,
          actual === expected,
          `${consequence}: before retry ${retry}, you waited ${actual} ms instead of ${expected} ms.${actual < 0 ? ' Has a number overflowed? `<<` works on 32 bits.' : ''}`,
        );
      }
    },
  };
}

it(
  'returns the order when the service is up',
  {
    meta: {
      requirement: 1,
      hint: [
        'What is there to wait for if the first query succeeds?',
        'Start with `return await this.orders.get(orderId)`.',
      ],
    },
  },
  async () => {
    const shop = createShop(0);
    await shop.getOrders(7);
    shop.checkWaits();
  },
);

it(
  'retries until the service is back',
  {
    meta: {
      requirement: 2,
      hint: [
        'What happens in your code when `orders.get` throws?',
        'Put `return await this.orders.get(orderId)` in a `try` block, inside a loop.',
      ],
    },
  },
  () => createShop(3).getOrders(7),
);

it(
  'waits 100 ms at first, and then doubles the wait',
  {
    meta: {
      requirement: 3,
      hint: [
        'Compare the `sleep` calls in the list with the example. Where do they first differ? If you compute a power, use `**`: `^` is XOR, as in Java.',
        'Start with 100, sleep after a failure, and only then double the delay.',
      ],
    },
  },
  async () => {
    const shop = createShop(5);
    await shop.getOrders(7);
    shop.checkWaits();
  },
);

it(
  'doesn’t retry for an order that doesn’t exist',
  {
    meta: {
      requirement: 1,
      hint: ['Is `null` a failure, or a response?', 'Retry only when the query throws.'],
    },
  },
  () => createShop(1).getOrders(99),
);

it(
  'waits at most 10 seconds',
  {
    meta: {
      requirement: 3,
      hint: [
        'If the delay kept doubling, how long would the lamp wait after an hour’s outage?',
        'Limit the delay with `Math.min`, and keep retrying at that interval.',
      ],
    },
  },
  async () => {
    const shop = createShop(10);
    await shop.getOrders(7);
    shop.checkWaits();
  },
);

it(
  'keeps retrying through an outage of three hours',
  {
    meta: {
      requirement: 2,
      hint: [
        'Does anything in your code run out, or overflow, after many attempts?',
        'Don’t limit the attempts, and don’t use `<<`, which works on 32 bits. Double the previous delay.',
      ],
    },
  },
  async () => {
    // The shorter outage overflows 32 bits too, and its whole history can be shown.
    for (const failures of [30, longHistory]) {
      clearHistory();
      const shop = createShop(failures);
      await shop.getOrders(7);
      shop.checkWaits();
    }
  },
);

it(
  'backs off separately for each call',
  {
    meta: {
      requirement: 4,
      hint: [
        'Which of your variables do two calls share?',
        'Keep the delay in a local variable, not in a field.',
      ],
    },
  },
  async () => {
    const shop = createShop(3);
    await shop.getOrders(7, 8);
    const total = shop.waits.reduce((sum, ms) => sum + ms, 0);
    assert(
      total === 1400,
      `Two concurrent calls should each wait 100, 200 and 400 ms, which makes 1400 ms, but they waited ${total} ms.`,
    );
    shop.goDownAgain();
    await shop.getOrders(7);
    shop.checkWaits(4);
  },
);

/** Two calls in virtual time: for order 7 at 0 ms, and then for this one. @returns when each of them ended */
async function timeTwoCalls(secondOrderId: number, secondAt: number): Promise<number[]> {
  let [now, queries] = [0, 0];
  const sleeps: { until: number; resume: () => void }[] = [];
  const sleep = (ms: number) => new Promise<void>((resume) => sleeps.push({ until: now + ms, resume }));
  async function get(orderId: number): Promise<Order> {
    // Stops a solution that retries without waiting.
    if (++queries > 20) await new Promise(() => {});
    const isDown = now < (orderId === 7 ? 400 : 100);
    recordStep(`At ${now} ms, a query for order ${orderId} ${isDown ? 'fails' : 'succeeds'}`);
    if (isDown) throw new Error('The order service is down.');
    return { orderId, item: items.get(orderId)! };
  }
  const client = new OrderClient({ get }, { sleep });
  const endedAt = [Infinity, Infinity];
  const errors: unknown[] = [];
  for (const [call, orderId] of [7, secondOrderId].entries())
    sleep(call * secondAt)
      .then(async () => {
        recordStep(`At ${now} ms, call ${call + 1} starts: \`getOrder(${orderId})\``);
        await client.getOrder(orderId);
        endedAt[call] = now;
      })
      .catch((error: unknown) => errors.push(error));
  while (sleeps.length > 0 && now < 60_000) {
    const next = sleeps.sort((one, other) => one.until - other.until).shift()!;
    now = next.until;
    next.resume();
    for (let microtask = 0; microtask < 100; microtask++) await undefined;
    if (errors.length > 0) throw errors[0];
  }
  return endedAt;
}

it(
  'keeps each call’s schedule when calls overlap, even for the same order',
  {
    meta: {
      requirement: 4,
      hint: [
        'Does one call wait for another, or change its delay?',
        'Give each call its own loop, with the delay in a local variable. Share nothing between calls, not even by order ID.',
      ],
    },
  },
  async () => {
    for (const [orderId, at, endsAt] of [
      [7, 0, 700],
      [7, 150, 450],
      [8, 50, 150],
    ] as const) {
      clearHistory();
      const endedAt = await timeTwoCalls(orderId, at);
      for (const [call, expected] of [700, endsAt].entries())
        assert(
          endedAt[call] === expected,
          `With its own backoff, call ${call + 1} would get its order at ${expected} ms, but it ${endedAt[call] === Infinity ? 'didn’t return' : `returned at ${endedAt[call]} ms`}.`,
        );
    }
  },
);
