import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { NewEvent } from './event.ts';
import { upcast, type Upcasters } from './upcasting.ts';

/** Schema 2 counts in cents, schema 3 names the currency. */
const upcasters: Upcasters = {
  OrderPaid: [
    ({ euros }: { euros: number }) => ({ cents: euros * 100 }),
    ({ cents }: { cents: number }) => ({ cents, currency: 'EUR' }),
  ],
};
const event = (data: unknown, schema?: number, type = 'OrderPaid'): NewEvent => ({
  event: { type, data },
  metadata: { id: 'e1', causationId: 'c1', ...(schema === undefined ? {} : { schema }) },
});
const newest = event({ cents: 700, currency: 'EUR' }, 3);

describe('an event', () => {
  it.each([
    ['without a schema has schema 1, and needs every conversion', event({ euros: 7 })],
    ['with schema 1 needs every conversion', event({ euros: 7 }, 1)],
    ['with a schema in between needs only the remaining conversions', event({ cents: 700 }, 2)],
  ])('%s', (_name, stored) => {
    expect(upcast(upcasters, stored)).toEqual(newest);
  });

  it('with the newest schema is returned unchanged', () => {
    expect(upcast(upcasters, newest)).toBe(newest);
  });

  it('does not change when it is converted a second time', () => {
    const shapes = fc.constantFrom(event({ euros: 7 }), event({ cents: 700 }, 2), newest);
    fc.assert(
      fc.property(shapes, (stored) => {
        const once = upcast(upcasters, stored);
        expect(upcast(upcasters, once)).toEqual(once);
      }),
    );
  });

  it('does not change in the store', () => {
    const stored = event({ euros: 7 });
    const copy = structuredClone(stored);
    upcast(upcasters, stored);
    expect(stored).toEqual(copy);
  });

  it('of a type without upcasters has schema 1, whatever the type is called', () => {
    for (const type of ['OrderShipped', 'constructor', 'toString'])
      expect(upcast(upcasters, event({ order: 7 }, undefined, type)).event.data).toEqual({ order: 7 });
  });

  it.each([4, 0, -1, 1.5, NaN])('with the unknown schema %s is rejected', (schema) => {
    expect(() => upcast(upcasters, event({ cents: 700 }, schema))).toThrow(
      `OrderPaid (e1) has schema ${schema}, but this code only supports schemas 1 to 3. Deploy the code that reads a new schema before the code that writes it.`,
    );
  });

  it('of a type without upcasters cannot have schema 2', () => {
    expect(() => upcast(upcasters, event({}, 2, 'OrderShipped'))).toThrow(
      'OrderShipped (e1) has schema 2, but this code only supports schema 1.',
    );
  });

  it('cannot get the current time from an upcaster', () => {
    const inventing: Upcasters = { OrderPaid: [(old: object) => ({ ...old, at: Date.now() })] };
    expect(() => upcast(inventing, event({ euros: 7 }))).toThrow(
      'the upcaster of OrderPaid called Date.now.',
    );
  });
});
