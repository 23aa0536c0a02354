const events: ShopEvent[] = [
  { type: 'UserMoved', userId: 'ana', version: 1, address: 'Berlin' },
  { type: 'UserMoved', userId: 'ana', version: 2, address: 'Kiel' },
  { type: 'OrderPaid', orderId: 7, userId: 'ana', item: 'lamp' },
];

type ShopEvent =
  | { type: 'UserMoved'; userId: string; version: number; address: string }
  | { type: 'OrderPaid'; orderId: number; userId: string; item: string };

// The shipping service's local copy of data that the user service owns.
const users = new Map<string, { version: number; address: string }>();

function onEvent(event: ShopEvent): void {
  if (event.type === 'UserMoved') {
    const { userId, version, address } = event;
    users.set(userId, { version, address });
    console.log(`local copy: ${userId} v${version}, ${address}`);
  } else {
    // No queries: everything is in the event or in the local copy.
    const address = users.get(event.userId)?.address;
    console.log(`order ${event.orderId}: ${event.item} to ${address}`);
  }
}

for (const event of events) onEvent(event);
