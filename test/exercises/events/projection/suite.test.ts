import {
  assertRequirement,
  checkTwoInstances,
  manyCalls,
  recordCalls,
  recordStep,
  shortSequences,
} from '#suite';
import { it } from 'vitest';
import { RevenueByCity, type ShopEvent, type UserService } from '#exercise/events/projection';

/** A solution can keep the constructor's parameter or remove it. */
const Projection: new (users: UserService) => RevenueByCity = RevenueByCity;
const euros = (cents: number) => `€${cents / 100}`;

/** The write side, which also keeps the true revenue, and a projection that applies its events on request. */
function createShop() {
  const events: ShopEvent[] = [];
  const cities = new Map<string, string>();
  const orders = new Map<number, { user: string; city: string }>();
  const revenue = new Map<string, number>();
  const users = { getCity: (user: string) => cities.get(user)! };
  let isRecording = true;
  let isLive = true;
  let checkpoint = 0;
  const create = () => new Projection(isRecording ? recordCalls('users', users) : users);
  let projection = create();

  function catchUp() {
    while (checkpoint < events.length) projection.apply({ ...events[checkpoint++]! });
  }
  function append(step: string, event: ShopEvent) {
    if (isRecording) recordStep(step);
    events.push(event);
    if (isLive) catchUp();
  }
  const add = (city: string, cents: number) => revenue.set(city, (revenue.get(city) ?? 0) + cents);

  return {
    settle(user: string, city: string) {
      const isNew = !cities.has(user);
      cities.set(user, city);
      add(city, 0);
      if (isNew) append(`${user} registers in ${city}`, { type: 'UserRegistered', user, city });
      else append(`${user} moves to ${city}`, { type: 'UserMoved', user, city });
    },
    pay(user: string, orderId: number, cents: number) {
      const city = cities.get(user)!;
      orders.set(orderId, { user, city });
      add(city, cents);
      append(`${user} pays ${euros(cents)} for order ${orderId}`, {
        type: 'OrderPaid',
        user,
        orderId,
        cents,
      });
    },
    refund(orderId: number, cents: number) {
      const { user, city } = orders.get(orderId)!;
      add(city, -cents);
      const step = `${user} gets ${euros(cents)} back for order ${orderId}`;
      append(step, { type: 'OrderRefunded', user, orderId, cents });
    },
    fallBehind() {
      recordStep('The projection falls behind');
      isLive = false;
    },
    catchUp() {
      recordStep('The projection catches up');
      catchUp();
    },
    rebuild() {
      recordStep('A new instance replays all events');
      [projection, checkpoint] = [create(), 0];
      catchUp();
    },
    /** Summarizes many events as one step of the history. */
    inBulk(step: string, work: () => void) {
      recordStep(step);
      isRecording = false;
      work();
      isRecording = true;
    },
    check(when: string, requirement?: number) {
      for (const city of new Set([...revenue.keys(), ...projection.revenue.keys()])) {
        const [earned, shown] = [revenue.get(city) ?? 0, projection.revenue.get(city) ?? 0];
        assertRequirement(
          requirement,
          shown === earned,
          `${when}, the dashboard shows ${euros(shown)} for ${city}, where the shop has earned ${euros(earned)}.`,
        );
      }
    },
  };
}

it(
  'counts each payment for the city where its user lived',
  {
    meta: {
      requirement: 1,
      hint: [
        'Which events say where a user lives, and which rows should a move change?',
        'Both `UserRegistered` and `UserMoved` set the city for later payments. Earlier payments stay where they are.',
      ],
    },
  },
  () =>
    checkTwoInstances('projection', () => {
      const shop = createShop();
      shop.settle('Ana', 'Berlin');
      shop.settle('Bob', 'Berlin');
      shop.settle('Cem', 'Kiel');
      shop.pay('Ana', 1, 4000);
      shop.pay('Bob', 2, 2500);
      shop.pay('Cem', 3, 900);
      shop.check('After three payments');
      shop.settle('Ana', 'Bonn');
      shop.pay('Ana', 4, 1500);
      shop.pay('Bob', 5, 2500);
      shop.check('After Ana’s move');
    }),
);

it(
  'has the same rows after a rebuild',
  {
    meta: {
      requirement: 3,
      hint: [
        'When the new instance applies Ana’s first payment, how does it find her city, and for which day is that city true?',
        'The write model knows only the present. The events before the payment say where she lived then.',
        'Keep your own `Map` from user to city in a field, and update it for `UserRegistered` and `UserMoved`.',
      ],
    },
  },
  () => {
    const shop = createShop();
    shop.settle('Ana', 'Berlin');
    shop.pay('Ana', 1, 4000);
    shop.settle('Ana', 'Bonn');
    shop.pay('Ana', 2, 1500);
    shop.rebuild();
    shop.check('After the rebuild');
  },
);

it(
  'subtracts each refund',
  { meta: { requirement: 2, hint: 'How much does this refund return, and can an order have another one?' } },
  () => {
    const shop = createShop();
    shop.settle('Ana', 'Berlin');
    shop.pay('Ana', 1, 4000);
    shop.refund(1, 1000);
    shop.check('After a partial refund');
    shop.refund(1, 1000);
    shop.check('After a second refund');
  },
);

it(
  'takes a refund from the city for which its order was counted',
  {
    meta: {
      requirement: 2,
      hint: [
        'The refund doesn’t name a city, and Ana has moved. When did the projection last know the right one?',
        'When it applied the payment. Remember the city of each order then, in a second `Map`.',
      ],
    },
  },
  () => {
    const shop = createShop();
    shop.settle('Ana', 'Berlin');
    shop.pay('Ana', 1, 4000);
    shop.settle('Ana', 'Bonn');
    shop.pay('Ana', 2, 1500);
    shop.settle('Ana', 'Kiel');
    shop.refund(1, 1000);
    shop.check('After Ana’s refund');
    shop.refund(2, 1500);
    shop.refund(1, 500);
    shop.check('After three refunds');
  },
);

it(
  'handles an order that is refunded completely',
  {
    meta: {
      requirement: 2,
      hint: [
        'Do you treat an order’s last refund differently from the others? What does it subtract, and what do you delete?',
        'Every refund subtracts only its own `cents` from its order’s city, even the last one. The city keeps its other revenue, and the user can pay again.',
      ],
    },
  },
  () => {
    const shop = createShop();
    shop.settle('Ana', 'Berlin');
    shop.pay('Ana', 1, 4000);
    shop.pay('Ana', 2, 1500);
    shop.pay('Ana', 3, 900);
    shop.settle('Ana', 'Bonn');
    shop.refund(1, 2500);
    shop.refund(1, 1000);
    shop.check('After two partial refunds');
    shop.refund(1, 500);
    shop.check('After the last part of order 1 is refunded');
    shop.refund(2, 1500);
    shop.check('After all of order 2 is refunded');
    shop.refund(3, 450);
    shop.refund(3, 450);
    shop.check('After both halves of order 3 are refunded');
    shop.pay('Ana', 4, 2000);
    shop.check('After the refunds and Ana’s next payment', 1);
  },
);

it(
  'has the same rows after it has lagged',
  {
    meta: {
      requirement: 3,
      hint: 'The write model is ahead of a projection that lags. Does any city still come from there, and not from the events?',
    },
  },
  () => {
    const shop = createShop();
    shop.settle('Ana', 'Berlin');
    shop.fallBehind();
    shop.settle('Ana', 'Bonn');
    shop.pay('Ana', 1, 4000);
    shop.settle('Ana', 'Kiel');
    shop.pay('Ana', 2, 1500);
    shop.refund(1, 1000);
    shop.settle('Ana', 'Berlin');
    shop.catchUp();
    shop.check('After catching up');
    shop.rebuild();
    shop.check('After the rebuild');
  },
);

it(
  'remembers a user and an order after many others',
  { meta: { requirement: 2, hint: 'A refund can come at any time. Can the projection ever forget a city?' } },
  () => {
    const shop = createShop();
    shop.settle('Ana', 'Berlin');
    shop.pay('Ana', 1, 4000);
    shop.settle('Ana', 'Bonn');
    shop.inBulk('Many other users register in Kiel and pay €1', () => {
      for (let id = 2; id < manyCalls; id++) {
        shop.settle(`user ${id}`, 'Kiel');
        shop.pay(`user ${id}`, id, 100);
      }
    });
    shop.refund(1, 1000);
    shop.check('After many orders and Ana’s refund');
    shop.pay('Ana', manyCalls, 1500);
    shop.check('After many orders and Ana’s next payment', 1);
  },
);

it(
  'has the right rows after any short sequence of events',
  {
    meta: {
      hint: 'Follow your fields through the list. Every cent counts, a user can move back, and orders aren’t paid in the order of their IDs.',
    },
  },
  () => {
    const choices = ['Ana pays', 'Bob pays', 'Ana moves', 'partial refund', 'full refund'] as const;
    for (const steps of shortSequences(choices, { maxLength: 6, maxPerLength: 125 })) {
      const shop = createShop();
      shop.settle('Ana', 'Berlin');
      shop.settle('Bob', 'Bonn');
      shop.pay('Ana', 11, 2);
      shop.check('After the payment', 1);
      const orders = [{ id: 11, centsLeft: 2 }];
      let moves = 0;
      for (const step of steps) {
        if (step === 'Ana moves') {
          shop.settle('Ana', moves++ % 2 === 0 ? 'Bonn' : 'Berlin');
          shop.check('After Ana’s move', 1);
        } else if (step === 'Ana pays' || step === 'Bob pays') {
          const [user, cents] = step === 'Ana pays' ? ['Ana', 2] : ['Bob', 1];
          shop.pay(user, orders.length, cents);
          orders.push({ id: orders.length, centsLeft: cents });
          shop.check('After the last payment', 1);
        } else {
          const order = orders.filter(({ centsLeft }) => centsLeft > 0).at(step === 'full refund' ? -1 : 0);
          if (order === undefined) continue;
          const cents = step === 'full refund' ? order.centsLeft : 1;
          order.centsLeft -= cents;
          shop.refund(order.id, cents);
          shop.check('After the last refund', 2);
        }
      }
      shop.rebuild();
      shop.check('After the rebuild', 3);
    }
  },
);
