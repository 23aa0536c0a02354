const subscribers: ((event: OrderEvent) => void)[] = [];

// OrderShipping reacts to the event, and queries for the details.
subscribers.push(({ type, orderId }) => {
  if (type !== 'OrderPaid') return;
  const { item, userId } = getOrder(orderId);
  const { address } = getUser(userId);
  console.log(`  shipping: ${item} to ${address}`);
  publish({ type: 'OrderShipped', orderId });
});

// Add a second subscriber here.

interface OrderEvent {
  readonly type: 'OrderPaid' | 'OrderShipped';
  readonly orderId: number; // the only data in the event
}

function publish(event: OrderEvent): void {
  console.log('event:', JSON.stringify(event));
  for (const subscriber of subscribers) subscriber(event);
}

// The order service and the user service each own their data.
const orders = new Map([[7, { item: 'lamp', userId: 'ana' }]]);
const users = new Map([['ana', { address: 'Berlin' }]]);

function getOrder(orderId: number) {
  console.log(`  query: GET /orders/${orderId}`);
  return orders.get(orderId)!;
}

function getUser(userId: string) {
  console.log(`  query: GET /users/${userId}`);
  return users.get(userId)!;
}

// The order service doesn't know who has subscribed.
publish({ type: 'OrderPaid', orderId: 7 });
