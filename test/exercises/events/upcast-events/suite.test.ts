import { failRequirement, recordStep } from '#suite';
import { expect, it } from 'vitest';
import { upcast, type OrderPlacedV3, type StoredEvent } from '#exercise/events/upcast-events';

const v1: StoredEvent = { schemaVersion: 1, orderId: 7, euros: 40 };
const v2InEuros: StoredEvent = { schemaVersion: 2, orderId: 8, cents: 1999, currency: 'EUR' };
const v2InFrancs: StoredEvent = { schemaVersion: 2, orderId: 9, cents: 5250, currency: 'CHF' };

function read(stored: StoredEvent): Partial<OrderPlacedV3> {
  const event = upcast({ ...stored });
  recordStep(`\`upcast(${JSON.stringify(stored)})\` returns \`${JSON.stringify(event)}\``);
  return event ?? {};
}

function checkOrder(stored: StoredEvent, cents: number, currency: string): void {
  const event = read(stored);
  const order = `Order ${stored.orderId}`;
  if (event.schemaVersion !== 3)
    expect.fail(
      `${order} reaches the report with schema version ${event.schemaVersion}, which it can’t read.`,
    );
  if (event.orderId !== stored.orderId)
    expect.fail(`${order} appears in the report as order ${event.orderId}.`);
  if (event.cents !== cents)
    expect.fail(`${order} cost ${cents} cents, but the report says ${event.cents} cents.`);
  if (event.currency !== currency)
    failRequirement(
      'currency' in stored ? 1 : 2,
      currency === 'unknown'
        ? `Nobody knows the currency of order ${stored.orderId}, but the report says ${event.currency}.`
        : `${order} was certainly paid in ${currency}, but the report says ${event.currency}.`,
    );
}

it(
  'keeps an event that already has schema 3',
  { meta: { requirement: 1, hint: 'Does an event in the newest schema need any conversion?' } },
  () => {
    for (const currency of ['EUR', 'CHF', 'unknown'] as const)
      for (const channel of ['phone', 'website', 'unknown'] as const) {
        const stored: StoredEvent = { schemaVersion: 3, orderId: 10, cents: 900, currency, channel };
        checkOrder(stored, 900, currency);
        const shown = upcast({ ...stored }).channel;
        if (shown !== channel)
          expect.fail(`Order 10 was recorded with the channel ${channel}, but the report says ${shown}.`);
      }
  },
);

it(
  'converts schema 2',
  {
    meta: {
      requirement: 1,
      hint: [
        'Which fields does schema 2 already have, and which ones change?',
        'Copy the order ID, the cents and the currency. Set `schemaVersion` to 3, and add a `channel`.',
      ],
    },
  },
  () => {
    checkOrder(v2InEuros, 1999, 'EUR');
    checkOrder(v2InFrancs, 5250, 'CHF');
    checkOrder({ schemaVersion: 2, orderId: 12, cents: 0, currency: 'EUR' }, 0, 'EUR');
    checkOrder({ schemaVersion: 2, orderId: 13, cents: 1, currency: 'CHF' }, 1, 'CHF');
  },
);

it(
  'converts schema 1',
  {
    meta: {
      requirement: 1,
      hint: [
        'Schema 1 has no currency. Does the shop’s history leave any doubt about it?',
        'Convert the event to schema 2, with 100 cents for each euro, and then from there to schema 3.',
      ],
    },
  },
  () => {
    checkOrder(v1, 4000, 'EUR');
    checkOrder({ schemaVersion: 1, orderId: 6, euros: 0 }, 0, 'EUR');
  },
);

it(
  'doesn’t invent a channel',
  {
    meta: {
      requirement: 2,
      hint: 'In how many ways could an order in euros have come in? If there’s more than one, the report must not pick one.',
    },
  },
  () => {
    for (const stored of [v1, v2InEuros]) {
      const { channel } = read(stored);
      if (channel !== 'unknown')
        expect.fail(
          `The report gives order ${stored.orderId} the channel ${channel}, but nobody knows how that order came in.`,
        );
    }
  },
);

it(
  'fills in a channel that follows from the shop’s history',
  {
    meta: {
      requirement: 2,
      hint: [
        'Read the comment on `OrderPlacedV2`. In how many ways could this order have come in?',
        'In schema 2, an order in francs can only be from the website.',
      ],
    },
  },
  () => {
    const { channel } = read(v2InFrancs);
    if (channel !== 'website')
      expect.fail(
        `Order 9 is missing from the website’s sales: its channel is ${channel}, although only the website accepted francs.`,
      );
  },
);

it(
  'throws for an event from a newer release',
  {
    meta: {
      requirement: 3,
      hint: [
        'The type lists three schemas, but types aren’t checked at run time. Which branch does a version of 4 take?',
        'Check for version 3 explicitly, and end the function with `throw new Error(…)`.',
      ],
    },
  },
  () => {
    for (const schemaVersion of [4, 10]) {
      const stored = {
        schemaVersion,
        orderId: 11,
        cents: 900,
        currency: 'EUR',
        channel: 'phone',
        refunded: true,
      };
      try {
        read(stored as StoredEvent);
      } catch {
        continue;
      }
      expect.fail(
        `The report goes on without an error after an event in schema ${schemaVersion}, whose meaning this release can’t know.`,
      );
    }
  },
);

it(
  'leaves the stored event as it is',
  {
    meta: {
      requirement: 4,
      hint: 'Does your code assign to a field of its argument? Build a new object instead, such as `{ ...event, schemaVersion: 3 }`.',
    },
  },
  () => {
    for (const original of [v1, v2InEuros, v2InFrancs]) {
      const stored = { ...original };
      upcast(stored);
      const [before, after] = [JSON.stringify(original), JSON.stringify(stored)];
      if (after !== before)
        expect.fail(
          `Reading order ${original.orderId} has rewritten history: \`${before}\` is now \`${after}\`.`,
        );
    }
  },
);
