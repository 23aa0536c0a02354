import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { DomainEvent, NewEvent } from './event.ts';
import {
  append,
  emptyStore,
  readAll,
  readStream,
  versionOf,
  type EventStore,
  type ExpectedVersion,
} from './event-store.ts';

const placed = (id: string, cents = 100): NewEvent => ({
  event: { type: 'OrderPlaced', data: { cents } },
  metadata: { id },
});

/** `storeOf('order-7 a b', 'order-8 c')`: a and b were appended to order-7 together, then c to order-8. */
function storeOf(...appends: string[]): EventStore {
  return appends.reduce<EventStore>((store, text) => {
    const [stream, ...ids] = text.split(' ') as [string, ...string[]];
    return appended(store, stream, ids);
  }, emptyStore);
}

function appended(store: EventStore, stream: string, ids: readonly string[], expected?: ExpectedVersion) {
  const result = append(
    store,
    stream,
    ids.map((id) => placed(id)),
    expected ?? 'any',
  );
  if (result.kind !== 'appended') throw new Error(result.reason);
  return result.store;
}

const messageOf = (result: ReturnType<typeof append>) =>
  result.kind === 'appended' ? 'appended' : result.reason;
const idsOf = (events: readonly NewEvent[]) => events.map(({ metadata }) => metadata.id);

describe('a store', () => {
  it('numbers versions in each stream and positions across all streams, both from 1', () => {
    const store = storeOf('order-7 a b', 'order-8 c', 'order-7 d');
    expect(
      store.events.map(({ metadata, stream, version, position }) => [metadata.id, stream, version, position]),
    ).toEqual([
      ['a', 'order-7', 1, 1],
      ['b', 'order-7', 2, 2],
      ['c', 'order-8', 1, 3],
      ['d', 'order-7', 3, 4],
    ]);
    expect([versionOf(store, 'order-7'), versionOf(store, 'order-9'), store.events.length]).toEqual([
      3, 0, 4,
    ]);
  });

  it('reads a stream up to a version', () => {
    const store = storeOf('order-7 a b c d', 'order-8 e');
    expect(idsOf(readStream(store, 'order-7', { upTo: 3 }))).toEqual(['a', 'b', 'c']);
    expect(readStream(store, 'order-9')).toEqual([]);
  });

  it('reads all streams after a position', () => {
    const store = storeOf('order-7 a b', 'order-8 c', 'order-7 d');
    expect(idsOf(readAll(store, { after: 1 }))).toEqual(['b', 'c', 'd']);
    expect(readAll(store, { after: 4 })).toEqual([]);
  });

  it('is immutable: an append does not change it', () => {
    const before = storeOf('order-7 a');
    const copy = structuredClone(before);
    appended(before, 'order-7', ['b']);
    expect(before).toEqual(copy);
  });
});

describe('an append', () => {
  const one = storeOf('order-7 a');

  it.each<[string, string, ExpectedVersion, string]>([
    ['the version that the stream has', 'order-7', 1, 'appended'],
    ['version 0 of a stream that does not exist', 'order-9', 0, 'appended'],
    ['nothing', 'order-7', 'any', 'appended'],
    [
      'an older version',
      'order-7',
      0,
      'order-7 was expected to be at version 0, but it is at version 1. Reread the stream and retry the command.',
    ],
    [
      'a later version',
      'order-9',
      2,
      'order-9 was expected to be at version 2, but it does not exist. Reread the stream and retry the command.',
    ],
  ])('that expects %s', (_name, stream, expected, message) => {
    expect(messageOf(append(one, stream, [placed('b')], expected))).toBe(message);
  });

  it('of no events still checks the expected version', () => {
    expect(append(one, 'order-7', [], 1)).toMatchObject({ kind: 'appended', store: one, recorded: [] });
    expect(append(one, 'order-7', [], 0).kind).toBe('wrong-expected-version');
  });

  it('that is repeated returns the recorded events, whatever version it expects', () => {
    const store = storeOf('order-7 a b', 'order-8 c', 'order-7 d');
    const again = append(store, 'order-7', [placed('a'), placed('b')], 0);
    expect(again).toEqual({
      kind: 'appended',
      store,
      recorded: store.events.slice(0, 2),
      repeated: true,
    });
  });

  it('that is repeated is recognized when the keys of its data are in another order', () => {
    const event = (data: unknown): NewEvent => ({ event: { type: 'Moved', data }, metadata: { id: 'm' } });
    const first = append(emptyStore as EventStore, 'ana', [event({ from: 'Bonn', to: 'Köln' })], 0);
    if (first.kind !== 'appended') throw new Error(first.reason);
    const again = append(first.store, 'ana', [event({ to: 'Köln', from: 'Bonn' })], 0);
    expect(again).toMatchObject({ kind: 'appended', repeated: true });
  });

  it.each<[string, string, readonly NewEvent[], string]>([
    [
      'two events with one id',
      'order-9',
      [placed('x'), placed('y'), placed('x')],
      'Two of the events have the id x. Give each event a unique ID.',
    ],
    [
      'an id from another stream',
      'order-9',
      [placed('a')],
      'The id a belongs to an event in order-7. Event IDs must be unique.',
    ],
    [
      'an id that belongs to other data',
      'order-7',
      [placed('a', 999)],
      'The id a belongs to OrderPlaced at version 1 of order-7, which has different data. Give each new event a new ID.',
    ],
    [
      'an old event together with a new one',
      'order-7',
      [placed('a'), placed('b')],
      'order-7 already has 1 of these 2 events. A retry must append exactly the same batch.',
    ],
  ])('of %s is rejected', (_name, stream, events, message) => {
    const result = append(one, stream, events, 'any');
    expect([result.kind, messageOf(result)]).toEqual(['duplicate-id', message]);
  });

  it('adds all of its events or none, and never changes a recorded event', () => {
    const id = fc.constantFrom('a', 'b', 'c', 'd', 'e', 'f');
    const attempt = fc.record({
      stream: fc.constantFrom('order-7', 'order-8'),
      events: fc.array(
        fc.tuple(id, fc.constantFrom(1, 2)).map(([each, cents]) => placed(each, cents)),
        { maxLength: 3 },
      ),
      expected: fc.constantFrom<ExpectedVersion>(0, 1, 2, 'any'),
    });
    fc.assert(
      fc.property(fc.array(attempt, { maxLength: 12 }), (attempts) => {
        let store: EventStore = emptyStore;
        for (const { stream, events, expected } of attempts) {
          const result = append(store, stream, events, expected);
          if (result.kind !== 'appended') continue;
          const grown = result.repeated ? 0 : events.length;
          expect(result.store.events.slice(0, store.events.length)).toEqual(store.events);
          expect(result.store.events).toHaveLength(store.events.length + grown);
          expect(idsOf(result.recorded).sort()).toEqual(idsOf(events).sort());
          store = result.store;
        }
        expect(store.events.map(({ position }) => position)).toEqual(
          store.events.map((_, index) => index + 1),
        );
        for (const stream of ['order-7', 'order-8'])
          expect(readStream(store, stream).map(({ version }) => version)).toEqual(
            readStream(store, stream).map((_, index) => index + 1),
          );
        expect(new Set(idsOf(store.events)).size).toBe(store.events.length);
      }),
    );
  });

  it('succeeds for only one of two writers that have read the same version', () => {
    const read = versionOf(one, 'order-7');
    const first = append(one, 'order-7', [placed('mine')], read);
    if (first.kind !== 'appended') throw new Error(first.reason);
    expect(append(first.store, 'order-7', [placed('yours')], read)).toMatchObject({
      kind: 'wrong-expected-version',
      actual: 2,
    });
  });

  it('preserves the type of its events', () => {
    const typed: EventStore<DomainEvent<'OrderPlaced', { cents: number }>> = emptyStore;
    expect(readAll(typed).map(({ event }) => event.data.cents)).toEqual([]);
  });
});
