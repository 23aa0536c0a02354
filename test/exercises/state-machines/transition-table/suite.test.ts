import { defineRandomizedTest, edgeCase } from '#suite';
import { describe, expect, it } from 'vitest';
import { accepts, firstDifference, run, step, type Table } from '#exercise/state-machines/transition-table';

const order: Table = {
  states: ['NEW', 'PAID', 'SHIPPED', 'CANCELLED'],
  inputs: ['pay', 'ship', 'cancel', 'constructor'],
  start: 'NEW',
  accepting: ['SHIPPED', 'CANCELLED'],
  rows: {
    NEW: { pay: 'PAID', cancel: 'CANCELLED' },
    PAID: { ship: 'SHIPPED', cancel: 'CANCELLED' },
    SHIPPED: {},
  },
};

const skipping: Table = { ...order, rows: { ...order.rows, NEW: { pay: 'SHIPPED' } } };

describe('a step', () => {
  it('goes where the table says', () => {
    expect({
      'after NEW, pay': step(order, 'NEW', 'pay'),
      'after PAID, ship': step(order, 'PAID', 'ship'),
      'after NEW, pay, in another table': step(skipping, 'NEW', 'pay'),
    }).toEqual({
      'after NEW, pay': 'PAID',
      'after PAID, ship': 'SHIPPED',
      'after NEW, pay, in another table': 'SHIPPED',
    });
  });

  it('returns undefined where the table has no entry', () => {
    expect(step(order, 'NEW', 'ship')).toBeUndefined();
    expect(step(order, 'SHIPPED', 'pay')).toBeUndefined();
  });

  it('returns undefined where the state has no row at all, and adds none', () => {
    const table = { ...order, states: ['NEW', 'DONE', 'constructor'], inputs: ['name'], rows: { NEW: {} } };
    expect(step(table, 'DONE', 'name')).toBeUndefined();
    expect(step(table, 'constructor', 'name')).toBeUndefined();
    expect({ 'rows of the table': table.rows }).toEqual({ 'rows of the table': { NEW: {} } });
  });

  it('throws a RangeError that names an unknown input', () => {
    expect(() => step(order, 'NEW', 'refund')).toThrow(RangeError);
    expect(() => step(order, 'NEW', 'refund')).toThrow('refund');
    expect(() => run(order, ['refund'])).toThrow(RangeError);
  });

  it('throws a RangeError that names an unknown state', () => {
    expect(() => step(order, 'LOST', 'pay')).toThrow(RangeError);
    expect(() => step(order, 'LOST', 'pay')).toThrow('LOST');
  });

  it('ignores properties inherited from Object.prototype', () => {
    expect(step(order, 'NEW', 'constructor')).toBeUndefined();
  });
});

describe('a run', () => {
  it('lists every state, the first one included', () => {
    expect(run(order, ['pay', 'ship'])).toEqual({ path: ['NEW', 'PAID', 'SHIPPED'] });
    const open: Table = { ...order, states: ['OPEN'], start: 'OPEN', rows: { OPEN: { pay: 'OPEN' } } };
    expect(run(open, ['pay', 'pay'])).toEqual({ path: ['OPEN', 'OPEN', 'OPEN'] });
  });

  it('stays in the start state when there are no inputs', () => {
    expect(run(order, [])).toEqual({ path: ['NEW'] });
  });

  it('stops at the first rejection and says which input was rejected', () => {
    expect(run(order, ['pay', 'pay', 'ship'])).toEqual({ path: ['NEW', 'PAID'], refusedAt: 1 });
  });

  it('has a path of its own, whatever runs before or after it', () => {
    run(order, ['cancel']);
    const { path } = run(order, ['pay']);
    run(skipping, ['pay']);
    expect({ 'path of the run before': path }).toEqual({ 'path of the run before': ['NEW', 'PAID'] });
  });
});

describe('a word', () => {
  it('is accepted when it ends in an accepting state', () => {
    expect({ 'pay, ship': accepts(order, ['pay', 'ship']), cancel: accepts(order, ['cancel']) }).toEqual({
      'pay, ship': true,
      cancel: true,
    });
  });

  it('is not accepted when it ends anywhere else', () => {
    expect({ 'no input': accepts(order, []), pay: accepts(order, ['pay']) }).toEqual({
      'no input': false,
      pay: false,
    });
  });

  it('is not accepted when one of its inputs was rejected', () => {
    expect(accepts(order, ['pay', 'ship', 'pay'])).toBe(false);
    expect(accepts({ ...order, accepting: ['NEW'] }, ['ship'])).toBe(false);
  });
});

describe('the first difference', () => {
  it('is the input after which the states differ', () => {
    expect(firstDifference({ path: ['NEW', 'PAID'] }, { path: ['NEW', 'SHIPPED'] })).toBe(0);
    const path = [...'ABCDEFGHIJKL'];
    expect(firstDifference({ path }, { path: path.with(11, 'X') })).toBe(10);
  });

  it('is found even if both runs end in the same state', () => {
    expect(firstDifference({ path: ['A', 'B', 'C', 'C'] }, { path: ['A', 'C', 'C', 'C'] })).toBe(0);
  });

  it('is where the shorter path ends, if the longer one continues', () => {
    const [shorter, longer] = [{ path: ['A', 'B'] }, { path: ['A', 'B', 'C'] }];
    expect({
      'the shorter path first': firstDifference(shorter, longer),
      'the longer path first': firstDifference(longer, shorter),
    }).toEqual({ 'the shorter path first': 1, 'the longer path first': 1 });
  });

  it('is undefined when the paths are the same', () => {
    expect(firstDifference(run(order, ['pay']), run(order, ['pay']))).toBeUndefined();
  });
});

it('does not change the inputs', () => {
  const inputs = ['pay', 'ship'];
  run(order, inputs);
  expect({ inputs }).toEqual({ inputs: ['pay', 'ship'] });
});

edgeCase('an empty string is a valid state or input', () => {
  const blank = {
    states: ['a', ''],
    inputs: [''],
    start: 'a',
    accepting: [],
    rows: { a: { '': '' }, '': { '': 'a' } },
  };
  expect(run(blank, ['', '']).path, 'The table has an entry for both steps').toEqual(['a', '', 'a']);
});

defineRandomizedTest();
