import { defineRandomizedTest, edgeCase } from '#suite';
import { describe, expect, it } from 'vitest';
import {
  project,
  start,
  take,
  type Event,
  type RecordedEvent,
  type Row,
  type Rows,
  type Saved,
  type Taken,
} from '#exercise/events/projection';

const created = (user: string, address: string): Event => ({ type: 'UserCreated', data: { user, address } });
const moved = (user: string, address: string): Event => ({ type: 'UserMoved', data: { user, address } });
const deleted = (user: string): Event => ({ type: 'UserDeleted', data: { user } });
const paid = (user: string, cents: number, order = 7): Event => ({
  type: 'OrderPaid',
  data: { order, user, cents },
});
const shipped: Event = { type: 'OrderShipped', data: { order: 7, user: 'ana', cents: 5, address: 'Rome' } };
/** An event type that this version of the code doesn't know. */
const unheardOf = { type: 'OrderReturned', data: null } as unknown as Event;

const row = (address: string, orders = 0, cents = 0): Row => ({ address, orders, cents });
const project1 = (rows: Rows, ...events: readonly Event[]) =>
  events.reduce((before, event) => project(structuredClone(before), event), rows);

/** Numbers the events, starting at `from`. */
const recorded = (events: readonly Event[], from = 1): readonly RecordedEvent[] =>
  events.map((event, index) => ({ position: from + index, event }));

const code = 4;
const nothing = (): Saved => ({ code, checkpoint: 0, rows: {} });
const write = (saved: Saved, { writes }: Taken, upTo = writes.length): Saved =>
  writes.slice(0, upTo).reduce((before, { fields }) => ({ ...before, ...fields }), saved);
const deliver = (saved: Saved, ...batches: (readonly RecordedEvent[])[]): Saved =>
  batches.reduce((before, batch) => write(before, take(structuredClone(before), batch)), saved);

/** Six events about two users, who pay three times. */
const log = recorded([
  created('ana', 'Berlin'),
  created('bo', 'Kiel'),
  paid('ana', 100),
  moved('bo', 'Kiel'),
  paid('ana', 20, 8),
  paid('bo', 3, 9),
]);
/** The events from one position to another. */
const batch = (from: number, to: number) => log.slice(from - 1, to);
const all: Rows = { ana: row('Berlin', 2, 120), bo: row('Kiel', 1, 3) };

describe('the read model', () => {
  it('has a row for each user, with the newest address', () => {
    const rows = project1({}, created('ana', 'Berlin'), created('bo', 'Kiel'), moved('ana', 'Rome'));
    expect(rows).toEqual({ ana: row('Rome'), bo: row('Kiel') });
  });

  it('counts what each user has paid, even after a move', () => {
    const rows = { ana: row('Berlin', 1, 100), bo: row('Kiel') };
    const sums = Object.entries(project1(rows, paid('ana', 20), moved('ana', 'Rome'), paid('bo', 3)));
    expect(sums.map(([user, { orders, cents }]) => ({ user, orders, cents }))).toEqual([
      { user: 'ana', orders: 2, cents: 120 },
      { user: 'bo', orders: 1, cents: 3 },
    ]);
  });

  it('has no row for a deleted user, and a new one if the user is created again', () => {
    const rows = { ana: row('Berlin', 2, 120), bo: row('Kiel') };
    expect({
      deleted: project1(rows, deleted('ana')),
      'deleted and created again': project1(rows, deleted('ana'), created('ana', 'Rome')),
      'created and deleted in one batch': deliver(
        nothing(),
        recorded([created('ana', 'Rome'), deleted('ana')]),
      ).rows,
    }).toEqual({
      deleted: { bo: row('Kiel') },
      'deleted and created again': { ana: row('Rome'), bo: row('Kiel') },
      'created and deleted in one batch': {},
    });
  });

  it('gets no new row from a move or a payment', () => {
    const rows = { bo: row('Kiel') };
    expect({
      OrderPaid: project1(rows, paid('ana', 100)),
      UserMoved: project1(rows, moved('ana', 'Rome')),
      UserDeleted: project1(rows, deleted('ana')),
    }).toEqual({ OrderPaid: rows, UserMoved: rows, UserDeleted: rows });
  });

  it('does not change after an irrelevant event, known or not', () => {
    const rows = { ana: row('Berlin', 1, 100) };
    expect({ OrderShipped: project1(rows, shipped), OrderReturned: project1(rows, unheardOf) }).toEqual({
      OrderShipped: rows,
      OrderReturned: rows,
    });
  });
});

describe('a delivered event', () => {
  it('changes the rows, and the next position is read after it', () => {
    const taken = take(nothing(), batch(1, 3));
    const { rows, checkpoint } = write(nothing(), taken);
    expect({ rows, checkpoint, readFrom: taken.readFrom }).toEqual({
      rows: { ana: row('Berlin', 1, 100), bo: row('Kiel') },
      checkpoint: 3,
      readFrom: 4,
    });
  });

  it('is counted once if it is redelivered, alone or in a batch', () => {
    const within = [...batch(2, 5), ...batch(4, 6)];
    const saved = deliver(nothing(), batch(1, 3), batch(3, 3), batch(1, 3), within, batch(5, 6));
    expect(saved.rows).toEqual(all);
  });

  it('does not move the checkpoint back if it is redelivered', () => {
    const saved = deliver(nothing(), batch(1, 5));
    const taken = take(saved, batch(1, 2));
    expect({ checkpoint: write(saved, taken).checkpoint, readFrom: taken.readFrom }).toEqual({
      checkpoint: 5,
      readFrom: 6,
    });
  });

  it('is not applied after a gap, and the store is read again from the gap', () => {
    const taken = take(nothing(), batch(2, 6));
    const saved = deliver(nothing(), [...batch(1, 2), ...batch(4, 6)]);
    expect({
      'from 2': { ...write(nothing(), taken), readFrom: taken.readFrom },
      '1, 2, 4, 5, 6': saved,
    }).toEqual({
      'from 2': { ...nothing(), readFrom: 1 },
      '1, 2, 4, 5, 6': { code, checkpoint: 2, rows: { ana: row('Berlin'), bo: row('Kiel') } },
    });
  });

  it('advances the checkpoint even if it is irrelevant', () => {
    const saved: Saved = { ...nothing(), checkpoint: 3, rows: { ana: row('Berlin') } };
    expect(deliver(saved, recorded([shipped], 4), recorded([shipped, shipped], 5))).toEqual({
      ...saved,
      checkpoint: 6,
    });
  });
});

it('an empty batch changes nothing', () => {
  const saved = deliver(nothing(), batch(1, 3));
  const taken = take(saved, []);
  expect({ saved: write(saved, taken), readFrom: taken.readFrom }).toEqual({ saved, readFrom: 4 });
});

/**
 * Stops the process once, after this many writes, and continues from the position at which the next process resumes.
 */
function crashAfter(writes: number): Rows {
  let saved = nothing();
  let left = writes;
  for (const each of [batch(1, 3), batch(4, 5), batch(6, 6)]) {
    const taken = take(structuredClone(saved), each);
    const upTo = Math.min(left, taken.writes.length);
    saved = write(saved, taken, upTo);
    left -= upTo;
    if (left > 0) continue;
    const { readFrom } = start(structuredClone(saved), code);
    const unread = log.slice(Math.max(0, readFrom - 1));
    return unread.length === 0 ? saved.rows : deliver(saved, unread).rows;
  }
  return saved.rows;
}
const crashes = [0, 1, 2, 3, 4, 5, 6, 7];
const cents = (rows: Rows) => Object.values(rows).reduce((sum, each) => sum + each.cents, 0);
const crashesWhere = (isWrong: (cents: number) => boolean) => ({
  'wrong when it crashes after this many writes': crashes.filter((writes) =>
    isWrong(cents(crashAfter(writes))),
  ),
});
const never = { 'wrong when it crashes after this many writes': [] };

describe('a crash at any point', () => {
  it('loses no event', () => {
    expect(crashesWhere((sum) => sum < 123)).toEqual(never);
  });

  it('counts no event twice', () => {
    expect(crashesWhere((sum) => sum > 123)).toEqual(never);
  });
});

describe('a restart', () => {
  const old: Saved = { code: 3, checkpoint: 5, rows: { ana: row('Berlin', 4, 240), cy: row('Rome', 1, 9) } };

  it('with the same code version resumes after the checkpoint, and changes nothing', () => {
    const saved: Saved = { ...old, code };
    const begun = start(structuredClone(saved), code);
    expect({ saved: write(saved, begun), readFrom: begun.readFrom }).toEqual({ saved, readFrom: 6 });
  });

  it('with a different code version, newer or older, reads again from position 1', () => {
    expect({
      'newer code reads from': start(old, code).readFrom,
      'older code': start(old, 2).readFrom,
      'newer code, after the last user was deleted': start({ ...old, rows: {} }, code).readFrom,
    }).toEqual({
      'newer code reads from': 1,
      'older code': 1,
      'newer code, after the last user was deleted': 1,
    });
  });

  it('with a different code version keeps none of the old rows', () => {
    const saved = write(old, start(structuredClone(old), code));
    expect(deliver(saved, batch(1, 6)).rows).toEqual(all);
  });

  it('rebuilds only once, because it saves the code version', () => {
    const saved = deliver(write(old, start(structuredClone(old), code)), batch(1, 6));
    expect(write(saved, start(structuredClone(saved), code))).toEqual(saved);
  });

  it('that crashes between two saves is completed by the next one', () => {
    const again = (saved: Saved) => write(saved, start(structuredClone(saved), code));
    const begun = start(structuredClone(old), code);
    const after = begun.writes.map((_, count) => again(write(old, begun, count)));
    expect(after).toEqual(begun.writes.map(() => again(old)));
  });
});

it('does not mutate its arguments', () => {
  const saved: Saved = { ...nothing(), checkpoint: 2, rows: { ana: row('Berlin', 1, 100), bo: row('Kiel') } };
  const before = structuredClone(saved);
  for (const event of [paid('ana', 20), moved('bo', 'Rome'), deleted('ana'), created('cy', 'Ulm')])
    take(saved, recorded([event], 3));
  start(saved, 9);
  expect(saved).toEqual(before);
});

edgeCase('an empty address, 0 cents or code version 0 is not treated as missing', () => {
  const rows = { ana: { address: 'Bonn', orders: 1, cents: 500 } };
  expect(
    project(rows, { type: 'UserMoved', data: { user: 'ana', address: '' } }),
    'The event replaces the address, even with an empty one',
  ).toEqual({ ana: { address: '', orders: 1, cents: 500 } });
  expect(
    project(rows, { type: 'OrderPaid', data: { order: 0, user: 'ana', cents: 0 } }),
    'A free order counts as an order',
  ).toEqual({ ana: { address: 'Bonn', orders: 2, cents: 500 } });
  expect(
    start({ code: 0, checkpoint: 4, rows }, 1).readFrom,
    'Code version 0 built these rows, so version 1 rebuilds them',
  ).toBe(1);
});

defineRandomizedTest();
