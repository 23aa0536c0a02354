import type { Disk, System } from '../../sim/index.ts';
import { bus, type BusState } from '../../systems/events/bus/bus.ts';
import type { BusMessage } from '../../systems/events/bus/messages.ts';
import { createShopSystem } from '../../systems/shop/build-architecture.ts';
import type { ShopRow, UserRow } from '../../systems/shop/domain/rows.ts';
import { orderTable, userTable, type OrderRow } from '../../systems/shop/domain/tables.ts';
import {
  busService,
  shipPaidOrder,
  type Parcel,
  type EventPayloadStyle,
  type BusServiceState,
  type BusShopEvent,
} from '../../systems/shop/bus-service.ts';
import type { RowResponse, RowQuery } from '../../systems/shop/service-runtime.ts';
import type { ShopRequest } from '../../systems/shop/protocol.ts';
import { formatList } from '../../lib/text/format-list.ts';
import { diskSection, routine, type DiagramBox, type Diagram, type BoxSection } from './diagram.ts';
import type { SystemSnapshot } from './system-snapshot.ts';

// What the diagrams of event notification and event-carried state transfer share, so that they differ only where the patterns do.

/** The user, order and shipping services, and their bus. */
export const shopSystem = (events: EventPayloadStyle): System =>
  createShopSystem({
    services: {
      users: busService('users', events, { table: userTable }),
      orders: busService('orders', events, { table: orderTable }),
      shipping: busService('shipping', events, { onOrderPaid: shipPaidOrder }),
    },
    otherNodes: {
      bus: bus({
        subscribers:
          events === 'thin'
            ? { orders: ['OrderShipped'], shipping: ['OrderPaid'] }
            : {
                orders: ['UserCreated', 'OrderShipped'],
                shipping: ['UserCreated', 'UserMoved', 'OrderPaid'],
              },
      }),
    },
  });

/** Ana lives in Berlin and has placed order 7 by 199 ms. */
export const shopSetupScript = [
  'at 10ms client setup sends create ana in Berlin, DE to users',
  'at 80ms client setup sends order 7: lamp for 40.00 by ana to orders',
];
export const paymentScriptLine = (time: number): string => `at ${time}ms client ana sends pay 7 to orders`;

const tablesOn = (disk: Disk) => disk['tables'] as BusServiceState['tables'] | undefined;
const orderOn = (disk: Disk) => tablesOn(disk)?.rows['7'] as OrderRow | undefined;
const addressOn = (disk: Disk) => (tablesOn(disk)?.rows['ana'] as UserRow | undefined)?.address;
const copiedAddressOn = (disk: Disk) =>
  (tablesOn(disk)?.copies['user ana']?.row as UserRow | undefined)?.address;
const parcelsOn = (disk: Disk) => (disk['parcels'] ?? []) as readonly Parcel[];
const tasksOn = (disk: Disk) => tablesOn(disk)?.tasks ?? [];

const rowText = (row: ShopRow | null): string =>
  row && 'address' in row
    ? `Ana: ${row.address}`
    : row && 'item' in row
      ? `${row.item} for Ana`
      : 'not found';

function eventText({ type, data: { rowKey, copy } }: BusShopEvent): string {
  const id = rowKey.startsWith('order ') ? ` #${rowKey.slice('order '.length)}` : '';
  if (!copy) return `${type}${id}`;
  return `${type}${id}: ${'address' in copy.row ? `Ana, ${copy.row.address}` : rowText(copy.row).replace(' for', ',')}`;
}

const parcels = (disk: Disk, isWrong: boolean): BoxSection => ({
  storage: 'disk',
  label: 'Parcels',
  rows: [
    ...parcelsOn(disk).map(({ order, address }) => ({ text: `#${order} to ${address}`, isWrong })),
    ...tasksOn(disk).map(({ order }) => ({ text: `#${order} needs details`, isPending: true })),
  ],
});

export function shopBoxes(events: EventPayloadStyle): readonly DiagramBox[] {
  const isThin = events === 'thin';
  return [
    {
      id: 'orders',
      name: 'Order service',
      kind: 'service',
      wide: [2, isThin ? 2 : 50, 146, 96],
      narrow: [1, 1, 160, 96],
      show: (_: unknown, disk) => ({
        status: 'owns orders',
        sections: [diskSection([`#7 lamp: ${orderOn(disk)?.status}`], 'Orders')],
      }),
    },
    {
      id: 'users',
      name: 'User service',
      kind: 'service',
      wide: [578, isThin ? 2 : 50, 140, 96],
      narrow: [179, 1, 160, 96],
      show: (_: unknown, disk) => ({
        status: 'owns addresses',
        sections: [diskSection([`Ana: ${addressOn(disk)}`], 'Addresses')],
      }),
    },
    {
      id: 'bus',
      name: 'Event bus',
      kind: 'service',
      wide: [2, isThin ? 180 : 228, 716, 96],
      narrow: isThin ? [60, 179, 220, 96] : [1, 179, 338, 96],
      show: ({ queues }: BusState) => {
        const queued = Object.values(queues).flatMap(({ unacked }) => unacked);
        return {
          status: 'routes events to subscribers',
          sections: [
            diskSection(
              queued.map(({ event }) => eventText(event as BusShopEvent)),
              'Events to deliver',
            ),
          ],
        };
      },
    },
    {
      id: 'shipping',
      name: 'Shipping service',
      kind: 'service',
      wide: [280, 2, 166, isThin ? 96 : 144],
      narrow: [87, 357, 166, isThin ? 96 : 144],
      show: (_: unknown, disk, now) => ({
        status: isThin ? 'keeps no copy' : 'makes no queries',
        sections: [
          ...(isThin ? [] : [diskSection([`Ana: ${copiedAddressOn(disk)}`], 'Local copy')]),
          parcels(disk, shippedToStaleAddress(now)),
        ],
      }),
    },
  ];
}

const names = {
  orders: 'the order service',
  users: 'the user service',
  bus: 'the event bus',
  shipping: 'the shipping service',
};

const factsOf = (now: SystemSnapshot) => ({
  status: orderOn(now.disk('orders'))?.status,
  address: addressOn(now.disk('users')),
  copy: copiedAddressOn(now.disk('shipping')),
  parcel: parcelsOn(now.disk('shipping'))[0],
});

/** Whether the parcel went to an address that Ana had already changed when she paid. */
export function shippedToStaleAddress(now: SystemSnapshot): boolean {
  const { parcel, address } = factsOf(now);
  const first = now.client<ShopRequest, unknown>('ana').done[0]?.command;
  return first?.kind === 'move-user' && parcel !== undefined && parcel.address !== address;
}

export const shopCaptions: Pick<Diagram, 'label' | 'changes' | 'outcome'> = {
  label(message: BusMessage<BusShopEvent> | RowQuery | RowResponse, { from, to }) {
    const [sender, receiver] = [from, to].map((id) => names[id as keyof typeof names]);
    switch (message.kind) {
      case 'publish':
      case 'event':
        return {
          text: eventText(message.event),
          ...(from === 'bus' && {
            reason: `${receiver} subscribes to \`${message.event.type}\`, so the bus delivers it.`,
          }),
          retryReason: `${receiver} hasn’t acknowledged \`${message.event.type}\`, so ${sender} sends it again.`,
        };
      case 'row-query': {
        const [text, what] =
          message.rowKey === 'user ana' ? ['Address?', 'Ana’s address'] : ['Order #7?', 'what was ordered'];
        return {
          text,
          reason: `The event doesn’t include ${what}, so shipping queries ${receiver}.`,
          retryReason: `Shipping has no response from ${receiver} and can’t continue without one, so it retries.`,
        };
      }
      case 'row-response':
        return { kind: 'reply', text: rowText(message.row) };
      default:
        return null;
    }
  },
  changes(before, after) {
    const [old, now] = [factsOf(before), factsOf(after)];
    return [
      now.status !== old.status &&
        (now.status === 'paid'
          ? 'Ana has paid, so the order service publishes `OrderPaid`.'
          : routine(`The order service marks the order as ${now.status}.`)),
      now.address !== old.address &&
        `Ana has moved to ${now.address}, so the user service publishes \`UserMoved\`.`,
      now.copy !== old.copy &&
        `\`UserMoved\` has arrived, so shipping updates its local copy to ${now.copy}.`,
      now.parcel &&
        !old.parcel &&
        `Shipping sends the parcel to ${now.parcel.address}, because that’s the address ${now.copy ? 'in its local copy' : 'that the user service returned'}.`,
    ];
  },
  outcome(end) {
    const { status, parcel, address, copy } = factsOf(end);
    const down = formatList(Object.entries(names).flatMap(([id, name]) => (end.isUp(id) ? [] : [name])));
    if (shippedToStaleAddress(end))
      return {
        kind: 'failed',
        text: `The parcel went to ${parcel!.address}, although Ana had moved to ${address} before she paid. Shipping’s copy was **stale**: it’s only **eventually consistent**.`,
      };
    const state = parcel
      ? `The parcel was sent once, to ${parcel.address}${status === 'shipped' ? '' : ', but the order isn’t marked as shipped yet'}.`
      : status === 'placed'
        ? 'Ana’s payment hasn’t gone through.'
        : 'The order is paid, but it hasn’t shipped.';
    const isBehind = copy !== undefined && copy !== address;
    if (status === 'shipped' && !isBehind)
      return {
        kind: 'ok',
        text: down ? `${state} This order wasn’t affected when ${down} crashed.` : state,
      };
    return down
      ? {
          kind: 'stalled',
          text: `${state}${isBehind ? ' The local copy is out of date.' : ''} Nothing is lost: restart ${down} to continue.`,
        }
      : { kind: 'failed', text: `${state} The services never caught up.` };
  },
};
