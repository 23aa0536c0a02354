import { expect, it } from 'vitest';
import { createPlainDataConverter } from './to-plain-data.ts';

class Log {
  readonly #next: number;
  readonly entries: readonly unknown[];
  constructor(entries: readonly unknown[]) {
    this.entries = entries;
    this.#next = entries.length + 1;
  }
  get next() {
    return this.#next;
  }
  get isEmpty() {
    return this.#next === 1;
  }
  describe() {
    return `next is ${this.#next}`;
  }
}

it('converts nested instances, and keeps their helpers out of the data', () => {
  const convert = createPlainDataConverter({ isField: (name) => name === 'next' });
  const { log } = convert({ log: new Log([new Log([])]) });
  expect(structuredClone(log)).toStrictEqual({ next: 2, entries: [{ next: 1, entries: [] }] });
  expect([log.isEmpty, log.describe()]).toEqual([false, 'next is 2']);
});

it('returns plain data, built-ins and cycles as they are', () => {
  const value: Record<string, unknown> = { list: [NaN], map: new Map(), error: new RangeError('too far') };
  value['self'] = value;
  expect(createPlainDataConverter()(value)).toBe(value);
});
