import { append, tryDecide, emptyStore } from '#course/events';
import { readStream, rehydrate } from '#course/events';
import type { EventStore, Snapshot } from '#course/events';
import { stock, type StockEvent } from './stock.ts';

type RetryStrategy = 'append-again' | 'decide-again' | 'deduplicate';
const retryStrategy: RetryStrategy = 'append-again';

if (!['append-again', 'decide-again', 'deduplicate'].includes(retryStrategy))
  throw new Error(
    "Set retryStrategy to 'append-again', 'decide-again' or 'deduplicate'.",
  );

let store: EventStore<StockEvent> = emptyStore;
tryAppend({ type: 'LampArrived', data: {} }, 'the supplier', 0);

// Both requests read the stream before either of them appends.
const firstRead = read();
sell('Ana', firstRead, 'timeout, no response');
sell('Bob', firstRead);

for (const { version, event } of readStream(store, 'lamps'))
  console.log(version, event.type, JSON.stringify(event.data));
console.log('Lamps in stock:', read().state);

function sell(customer: string, loaded: Snapshot<number>, fault?: string) {
  const decision = tryDecide(stock, loaded.state, { customer });
  if (decision.kind === 'rejected') return respond(customer, decision.reason);
  const [event] = decision.events;
  const error = tryAppend(event!, customer, loaded.version) ?? fault;
  if (!error) return respond(customer, 'Order confirmed.');
  console.warn(`${customer}'s request: ${error}`);
  if (retryStrategy === 'append-again')
    return sell(customer, { state: loaded.state, version: read().version });
  // One read gives the IDs, the state and the version.
  const history = readStream(store, 'lamps');
  // In this example, an order's ID is the customer's name.
  const isRecorded = history.some((e) => e.metadata.causationId === customer);
  if (retryStrategy === 'deduplicate' && isRecorded)
    return respond(customer, 'Order confirmed.');
  sell(customer, rehydrate(stock, history));
}

function read(): Snapshot<number> {
  return rehydrate(stock, readStream(store, 'lamps'));
}

/** Appends if the stream is at the expected version, or returns an error. */
function tryAppend(event: StockEvent, causationId: string, expected: number) {
  const metadata = { id: `event-${store.events.length + 1}`, causationId };
  const result = append(store, 'lamps', [{ event, metadata }], expected);
  if (result.kind !== 'appended') return 'version conflict';
  store = result.store;
  return undefined;
}

function respond(customer: string, message: string): void {
  console.log(`Response to ${customer}: ${message}`);
}
