import { failRequirement, manyCalls, recordStep, shortSequences } from '#suite';
import { assert, it } from 'vitest';
import { Shipping, type OrderPaid, type ShopEvent } from '#exercise/events/event-carried-state';

type UserEvent = Exclude<ShopEvent, OrderPaid>;

const moved = (version: number, address: string, userId = 'Ana'): ShopEvent => ({
  type: 'UserMoved',
  userId,
  version,
  address,
});
const deleted = (version: number, userId = 'Ana'): ShopEvent => ({ type: 'UserDeleted', userId, version });
const paid = (orderId: number, userVersion: number, userId = 'Ana'): ShopEvent => ({
  type: 'OrderPaid',
  orderId,
  userId,
  userVersion,
});
const [berlin, kiel, ulm] = [moved(1, 'Berlin'), moved(2, 'Kiel'), moved(3, 'Ulm')];

function describeEvent(event: ShopEvent): string {
  if (event.type === 'OrderPaid')
    return `\`OrderPaid\` arrives: order ${event.orderId} from ${event.userId}, userVersion ${event.userVersion}`;
  const address = event.type === 'UserMoved' ? `, ${event.address}` : '';
  return `\`${event.type}\` arrives: ${event.userId}, version ${event.version}${address}`;
}

/** Delivers the events to a new instance, and checks the warehouse's calls after each one. */
function deliver(events: readonly ShopEvent[], isShown: (event: ShopEvent) => boolean = () => true): void {
  const newest = new Map<string, UserEvent>();
  const open = new Map<number, OrderPaid>();
  const finished = new Set<number>();
  const steps: string[] = [];
  /** A refund has no address. */
  const calls: { orderId: number; address?: string }[] = [];
  const shipping = new Shipping({
    ship: (orderId, address) => void calls.push({ orderId, address }),
    refund: (orderId) => void calls.push({ orderId }),
  });

  // A test can try hundreds of delivery orders, so only the one that fails becomes the history.
  function fail(consequence: string, requirement?: number): never {
    steps.forEach(recordStep);
    failRequirement(requirement, consequence);
  }

  function checkCall(call: (typeof calls)[number]) {
    const { orderId, address } = call;
    const isShipped = 'address' in call;
    const outcome = isShipped ? `shipped to ${address}` : 'refunded';
    steps.push(
      isShipped ? `\`warehouse.ship(${orderId}, '${address}')\`` : `\`warehouse.refund(${orderId})\``,
    );
    if (finished.has(orderId))
      fail(`Order ${orderId} was already finished, but then it was ${outcome} once more.`, 1);
    const order = open.get(orderId) ?? fail(`Order ${orderId} was ${outcome}, but nobody has paid for it.`);
    const { userId, userVersion } = order;
    const user = newest.get(userId);
    const start = `${userId}’s order ${orderId} was ${outcome}`;
    if (!user || user.version < userVersion)
      fail(`${start} too early: it needs version ${userVersion} of ${userId}, which hasn’t arrived yet.`, 2);
    if (user.type === 'UserDeleted' && isShipped) fail(`${start}, although the account has been deleted.`, 3);
    if (user.type === 'UserMoved' && address !== user.address)
      fail(
        `${start}, although shipping had received the address ${user.address}, as version ${user.version}.`,
        isShipped ? 1 : 3,
      );
    open.delete(orderId);
    finished.add(orderId);
  }

  for (const event of events) {
    if (isShown(event)) steps.push(describeEvent(event));
    else if (steps.at(-1) !== 'Many other events arrive') steps.push('Many other events arrive');
    if (event.type === 'OrderPaid') open.set(event.orderId, event);
    else if (event.version > (newest.get(event.userId)?.version ?? 0)) newest.set(event.userId, event);
    try {
      const result: unknown = shipping.onEvent({ ...event });
      assert(
        !(result instanceof Promise),
        'The warehouse is synchronous here. Remove `async` from `onEvent`.',
      );
    } catch (error) {
      steps.forEach(recordStep);
      throw error;
    }
    calls.splice(0).forEach(checkCall);
    if (!isShown(event)) continue;
    for (const { orderId, userId, userVersion } of open.values()) {
      const user = newest.get(userId);
      if (user && user.version >= userVersion)
        fail(
          user.type === 'UserDeleted'
            ? `${userId}’s order ${orderId} isn’t refunded, although shipping has received the deletion of that account.`
            : `${userId}’s order ${orderId} isn’t shipped, although it needs version ${userVersion} and shipping has received version ${user.version}.`,
          user.type === 'UserDeleted' ? 3 : 2,
        );
    }
  }
}

function permutations<Item>(items: readonly Item[]): Item[][] {
  if (items.length === 0) return [[]];
  return items.flatMap((item, index) =>
    permutations(items.toSpliced(index, 1)).map((rest) => [item, ...rest]),
  );
}

it(
  'ships to the address in the local copy',
  {
    meta: {
      requirement: 1,
      hint: [
        '`OrderPaid` has no address. What does shipping have to remember from earlier events?',
        'Add a field such as `private users = new Map<string, { version: number; address: string }>()`, and update it for each `UserMoved`.',
      ],
    },
  },
  () => deliver([berlin, kiel, moved(1, 'Paris', 'Bob'), paid(7, 2), paid(8, 1, 'Bob'), ulm, paid(9, 2)]),
);

it(
  'doesn’t let a late event replace a newer address',
  {
    meta: {
      requirement: 1,
      hint: [
        'The last event to arrive isn’t always the newest. What tells you which one is?',
        'Store the version with the address, and ignore an event whose version isn’t higher. Gaps don’t matter.',
      ],
    },
  },
  () => {
    deliver([berlin, ulm, kiel, paid(7, 1)]);
    deliver([ulm, paid(7, 3), berlin, ulm, berlin, paid(8, 1)]);
    deliver([moved(9, 'Bonn'), moved(10, 'Jena'), paid(7, 9)]);
  },
);

it(
  'holds an order until its version of the user arrives',
  {
    meta: {
      requirement: 2,
      hint: [
        'The order arrives only once. If it can’t go yet, where is it kept, and which event lets it go?',
        'Keep the waiting orders in a list. After each update of the copy, ship those whose `userVersion` it has reached, and remove them.',
      ],
    },
  },
  () => {
    deliver([berlin, paid(7, 2), kiel, kiel, ulm]);
    deliver([paid(7, 1), berlin]);
    deliver([berlin, paid(7, 2), ulm, kiel]);
    // Ana has moved back, so only the version is new.
    deliver([berlin, paid(7, 3), moved(3, 'Berlin'), kiel, paid(8, 2)]);
  },
);

it(
  'releases each of several waiting orders at its own version',
  {
    meta: {
      requirement: 2,
      hint: [
        'One user can have several waiting orders, which need different versions. Does your code look at every one, and keep the others?',
        'Removing from an array while you loop over it skips items. Build a new list of the orders that still wait.',
      ],
    },
  },
  () =>
    deliver([
      paid(7, 3),
      paid(8, 2),
      paid(9, 2),
      paid(10, 1, 'Bob'),
      berlin,
      paid(11, 1),
      kiel,
      ulm,
      moved(1, 'Paris', 'Bob'),
    ]),
);

it(
  'refunds the orders of a deleted user',
  {
    meta: {
      requirement: 3,
      hint: [
        'After a deletion, can your copy tell a deleted user from one whose events haven’t arrived yet?',
        'Keep a tombstone: the version, without an address. Like any other version, it releases waiting orders.',
      ],
    },
  },
  () => {
    deliver([berlin, deleted(2), paid(7, 1)]);
    deliver([berlin, paid(7, 2), deleted(3), deleted(3)]);
  },
);

it(
  'doesn’t bring back a deleted user, in any order of delivery',
  {
    meta: {
      requirement: 3,
      hint: [
        'A deletion can overtake any other event, even the first. What does your copy compare the late event with?',
        'Store the tombstone with the deletion’s version, even if you have no record of that user yet.',
      ],
    },
  },
  () => {
    deliver([berlin, deleted(3), kiel, paid(7, 2)]);
    for (const events of permutations([berlin, kiel, ulm, deleted(4), paid(7, 1), paid(8, 3)]))
      deliver(events);
  },
);

it(
  'remembers addresses, deletions and orders after many other events',
  {
    meta: {
      hint: 'An event can be delayed for any length of time. Can shipping ever forget a record or an order?',
    },
  },
  () => {
    const others = Array.from({ length: 2 * manyCalls }, (_, index) => `user ${index}`);
    deliver(
      [
        kiel,
        deleted(2, 'Bob'),
        paid(1, 1, 'Cem'),
        ...others.map((userId, index) => (index < manyCalls ? moved(1, 'Bonn', userId) : deleted(2, userId))),
        ...others.slice(0, manyCalls).map((userId, index) => paid(index + 10, 2, userId)),
        moved(1, 'Paris', 'Bob'),
        paid(2, 2),
        paid(3, 1, 'Bob'),
        moved(1, 'Jena', 'Cem'),
      ],
      ({ userId }) => !userId.includes('user'),
    );
  },
);

it(
  'handles any short sequence of events about two users',
  {
    meta: {
      hint: 'Follow your fields through the list. An order depends only on the highest version of its own user, whatever else has arrived or is waiting.',
    },
  },
  () => {
    const newest = [moved(10, 'Jena'), moved(2, 'Paris', 'Bob')];
    const choices = [
      kiel,
      moved(9, 'Bonn'),
      ...newest,
      deleted(11),
      paid(0, 2),
      paid(0, 10),
      paid(0, 2, 'Bob'),
    ];
    for (const events of shortSequences(choices, { maxLength: 6, maxPerLength: 200 }))
      deliver([
        // Each order is paid once, but not in the order of the IDs.
        ...events.map((event, index) =>
          event.type === 'OrderPaid' ? { ...event, orderId: 11 - index } : event,
        ),
        // These release every waiting order, which exposes a lost one.
        ...newest,
      ]);
  },
);
