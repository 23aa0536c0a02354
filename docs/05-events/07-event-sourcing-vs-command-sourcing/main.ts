import { emptyJournal, emptyStore, handle } from '#course/events';
import { appendCommand, replay, type CommandJournal } from '#course/events';
import type { EventStore } from '#course/events';
import type { Release } from '#course/shop';
import { orderDecider, rulesOf } from './orders.ts';
import type { OrderCommand, OrderEvent } from './orders.ts';

// Release 1 has the bug, and release 2 fixes it.
const replayWith: Release | 'recorded' = 2;

const requests: OrderCommand[] = [
  { kind: 'PlaceOrder', order: 1, cents: 11_111 }, // Ana
  { kind: 'PayOrder', order: 1, cents: 10_000 },
  { kind: 'PlaceOrder', order: 2, cents: 10_000 }, // Bob
  { kind: 'PayOrder', order: 2, cents: 9_000 },
  { kind: 'PayOrder', order: 2, cents: 10_000 },
];

// Both shops handle the same commands in March, running release 1.
let events: EventStore<OrderEvent> = emptyStore;
let commands: CommandJournal<OrderCommand> = emptyJournal;
for (const [index, command] of requests.entries()) {
  const envelope = { id: `web-${index}`, command };
  const handled = handle(orderDecider(1), events, `${command.order}`, envelope);
  if (handled.kind === 'recorded') events = handled.store;
  commands = appendCommand(commands, command, 1);
}

console.log('Event log:');
for (const { stream, event } of events.events)
  console.log(`order ${stream}`, event.type, JSON.stringify(event.data));

console.log('Command log, replayed:');
const rules = [rulesOf(1), rulesOf(2)];
for (const { entry, outcome } of replay(rules, commands, replayWith).outcomes) {
  const { kind, order, cents } = entry.command;
  const result =
    outcome.kind === 'rejected'
      ? outcome.reason
      : JSON.stringify(outcome.state[order]);
  console.log(`order ${order}`, kind, cents, '→', result);
}
