import { diskSection, type DiagramBox, type Diagram } from '../../../src/figures/diagram/diagram.ts';
import type { SystemSnapshot } from '../../../src/figures/diagram/system-snapshot.ts';
import {
  orderEmailSystem,
  type OutboxMessage,
  type EmailProviderState,
  type OutboxTables,
} from '../../../src/systems/outbox.ts';

const system = orderEmailSystem({ hasOutbox: true });
const script = ['at 60ms client ana sends order 7 to orders'];
const email = 'email, key order-7';

const boxesOf = (hasOutbox: boolean): readonly DiagramBox[] => [
  {
    id: 'ana',
    name: 'Client',
    kind: 'client',
    wide: [2, 180, 96, 44],
    narrow: [1, 8, 76, 40],
  },
  {
    id: 'orders',
    name: 'Order service',
    kind: 'service',
    wide: [2, 48, 148, 54],
    narrow: [191, 1, 148, 54],
  },
  {
    id: 'db',
    name: 'Database',
    kind: 'store',
    wide: [286, 2, 156, 146],
    narrow: [183, 120, 156, 146],
    show: ({ orders, outbox }: OutboxTables) => {
      const rows = outbox.map(({ key, isSent }) => `${key}: ${isSent ? 'sent' : 'unsent'}`);
      const tables = [
        diskSection(
          orders.map((order) => `#${order} for Ana`),
          'Orders table',
        ),
        diskSection(rows, 'Outbox table'),
      ];
      return { sections: hasOutbox ? tables : tables.slice(0, 1) };
    },
  },
  {
    id: 'provider',
    name: 'Email provider',
    kind: 'service',
    wide: [556, 184, 162, 144],
    narrow: [1, 122, 162, 144],
    show: ({ delivered }: EmailProviderState) => ({
      status: 'external system',
      sections: [
        diskSection(delivered, 'Idempotency keys'),
        diskSection(
          delivered.map(() => 'Thanks, Ana!'),
          'Delivered emails',
        ),
      ],
    }),
  },
];

function summaryOf(now: SystemSnapshot) {
  const { orders, outbox } = now.state<OutboxTables>('db');
  const { delivered, duplicates } = now.state<EmailProviderState>('provider');
  return {
    isStored: orders.length > 0,
    row: outbox[0],
    emails: delivered.length,
    duplicates,
  };
}

function isEmailLost(now: SystemSnapshot): boolean {
  const { isStored, row, emails } = summaryOf(now);
  return isStored && emails === 0 && (!row || row.isSent);
}

const diagram: Diagram = {
  title: 'Transactional outbox',
  height: { wide: 330, narrow: 382 },
  boxes: [
    ...boxesOf(true),
    {
      id: 'relay',
      name: 'Relay',
      kind: 'service',
      wide: [570, 48, 148, 54],
      narrow: [191, 326, 148, 54],
      show: () => ({ status: 'retries until accepted' }),
    },
  ],
  routes: [
    { between: ['relay', 'provider'], narrow: [[60, 353]] },
    {
      between: ['orders', 'provider'],
      wide: [[135, 256]],
      narrow: [
        [198, 76],
        [82, 76],
      ],
    },
  ],
  arrows: [
    ['ana', 'orders', 'places order'],
    ['orders', 'db', 'one transaction'],
    ['relay', 'db', 'polls outbox'],
    ['relay', 'provider', 'sends email'],
  ],
  label(message: number | 'OK' | OutboxMessage, { from, to }) {
    if (typeof message === 'number') return { text: `Order #${message}` };
    if (message === 'OK') return { kind: 'reply', text: message };
    switch (message.kind) {
      case 'insert':
        return {
          text: message.withEmail ? 'order + email' : 'order',
        };
      case 'committed':
        return message.isNew
          ? { kind: 'reply', text: 'committed' }
          : {
              kind: 'reply',
              text: 'exists',
              reason: 'The database already has the order, so the retry changes nothing.',
            };
      case 'poll':
        return { text: 'unsent?', isIdle: true };
      case 'unsent':
        return { kind: 'reply', text: message.key };
      case 'email':
        return {
          text: `email, key ${message.key}`,
          reason:
            from === 'relay'
              ? 'The relay finds an unsent row, so it sends the email.'
              : 'The order is committed, so the service sends the email.',
          retryReason:
            'The row is still unsent, and the relay can’t tell whether the email went out, so it sends it again.',
        };
      case 'accepted':
        return to === 'relay' ? { kind: 'reply', text: 'accepted' } : null;
      case 'mark-sent':
        return {
          text: 'mark sent',
          reason: 'The provider has accepted the email, so the relay marks the row as sent.',
        };
    }
  },

  changes(before, after) {
    const [old, now] = [summaryOf(before), summaryOf(after)];
    return [
      now.isStored &&
        !old.isStored &&
        `The database commits the order${now.row ? ' and its outbox row together, because they’re in one transaction' : ''}.`,
      now.emails > old.emails && 'The provider hasn’t seen this key before, so it delivers the email.',
      now.duplicates > old.duplicates &&
        'The provider recognizes the key, so it doesn’t deliver the email again.',
    ];
  },
  outcome(end) {
    const { isStored, row, emails } = summaryOf(end);
    if (isEmailLost(end))
      return {
        kind: 'failed',
        text: 'The order is stored, but Ana gets no email, and nothing records that one is due. This is the **dual-write problem**: no transaction covers both systems.',
      };
    if (!isStored)
      return {
        kind: 'stalled',
        text: 'There’s no order and no email, which is consistent. Restart the order service, and the client’s retry will succeed.',
      };
    if (row && !row.isSent)
      return {
        kind: 'stalled',
        text: `${emails > 0 ? 'Ana has her email, but the row isn’t marked as sent' : 'The email is safe in the outbox'}. Restart what has crashed, and the relay will try again.`,
      };
    return {
      kind: emails === 1 ? 'ok' : 'failed',
      text: `The order is stored, and Ana has received ${emails === 1 ? 'exactly one email' : `${emails} emails`}.`,
    };
  },

  cases: [
    {
      name: 'Normal case',
      system,
      script,
      steps: [
        {
          at: 59,
          caption:
            'The service doesn’t send the confirmation email itself. It saves the email in an **outbox** table, in the same transaction as the order, and a **relay** sends it later.',
          shows: { db: 'not #7 for Ana' },
        },
        {
          at: 65,
          caption: 'Ana places an order.',
          shows: { 'ana>orders': 'Order #7' },
        },
        {
          at: 75,
          caption: 'The service inserts the order and an outbox row for the email in **one transaction**.',
          shows: { 'orders>db': 'order + email' },
        },
        {
          at: 85,
          caption: 'The commit is **atomic**: a crash leaves both rows or neither.',
          shows: { db: ['#7 for Ana', 'order-7: unsent'] },
        },
        {
          at: 95,
          caption: 'The service replies without waiting for the email.',
          shows: { 'orders>ana': 'OK', provider: 'not Thanks, Ana!' },
        },
        {
          at: 105,
          caption: 'The relay polls the outbox for unsent rows.',
          shows: { 'relay>db': 'unsent?' },
        },
        {
          at: 115,
          caption: 'It finds Ana’s email.',
          shows: { 'db>relay': 'order-7' },
        },
        {
          at: 125,
          caption: 'The relay sends the email, with the row’s ID as its **idempotency key**.',
          shows: { 'relay>provider': email },
        },
        {
          at: 135,
          caption: 'The provider delivers the email and remembers the key.',
          shows: {
            provider: ['order-7', 'Thanks, Ana!'],
            'provider>relay': 'accepted',
          },
        },
        {
          at: 145,
          caption: 'Only now does the relay mark the row as sent.',
          shows: { 'relay>db': 'mark sent' },
        },
        {
          at: 155,
          caption:
            'The order and its outbox row were stored together. The relay then sent the email, and only then marked the row as sent, so a failure in between would have caused a retry.',
          shows: { db: 'order-7: sent', provider: 'Thanks, Ana!' },
        },
      ],
    },
    {
      name: 'Relay crashes',
      system,
      script: [...script, 'at 133ms crash relay', 'at 160ms restart relay'],
      steps: [
        {
          at: 125,
          caption: 'The order is committed, and the relay sends the email.',
          shows: { 'relay>provider': email },
        },
        {
          at: 135,
          caption: 'The email is delivered, but the relay crashes before it can mark the row as sent.',
          shows: {
            relay: 'Crashed',
            provider: 'Thanks, Ana!',
            db: 'order-7: unsent',
          },
        },
        {
          at: 275,
          caption: 'The relay restarts and finds the unsent row. It can’t tell whether the email went out.',
          shows: { 'db>relay': 'order-7' },
        },
        {
          at: 285,
          caption: 'So it sends the email again. An outbox guarantees **at-least-once** delivery.',
          shows: { 'relay>provider': email },
          predict: {
            question: 'How many emails does Ana receive in total?',
            options: ['None', 'One', 'Two'],
            answer: 1,
          },
        },
        {
          at: 295,
          caption:
            'The provider already has the key `order-7`, so it accepts the request without delivering a second email.',
          shows: { provider: 'order-7', 'provider>relay': 'accepted' },
        },
        {
          at: 305,
          caption: 'The relay marks the row as sent.',
          shows: { 'relay>db': 'mark sent' },
        },
        {
          at: 315,
          caption:
            'The relay sent the email twice, but Ana received it once. The outbox prevents a lost email, and the **idempotency key** prevents a duplicate.',
          shows: { db: 'order-7: sent', provider: 'Thanks, Ana!' },
        },
      ],
    },
    {
      name: 'No outbox',
      system: orderEmailSystem({ hasOutbox: false }),
      script,
      architecture: {
        height: { wide: 330, narrow: 268 },
        boxes: boxesOf(false),
        arrows: [
          ['ana', 'orders', 'places order'],
          ['orders', 'db', '1. stores order'],
          ['orders', 'provider', '2. sends email'],
        ],
      },
      goal: {
        text: 'Leave Ana with an order but no email.',
        hint: 'Crash the order service after the commit, and before it sends the email.',
        isMet: isEmailLost,
        solution: [2, 'crash orders'],
      },
      steps: [
        {
          at: 65,
          caption: 'Without an outbox, the service writes to two systems, one after the other.',
          shows: { 'ana>orders': 'Order #7' },
        },
        {
          at: 75,
          caption: 'First, it stores the order.',
          shows: { 'orders>db': 'order' },
        },
        {
          at: 85,
          caption: 'The order is committed. The email hasn’t been sent yet.',
          shows: { db: '#7 for Ana', 'db>orders': 'committed' },
        },
        {
          at: 95,
          caption: 'Then the service calls the email provider.',
          shows: { 'orders>provider': email },
        },
        {
          at: 105,
          caption: 'Both writes succeeded this time. Go back and interrupt them.',
          shows: { provider: 'Thanks, Ana!' },
        },
      ],
    },
  ],
};

export default diagram;
