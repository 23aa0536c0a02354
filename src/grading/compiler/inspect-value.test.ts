import { describe, expect, it } from 'vitest';
import { formatConsoleArguments, inspectBriefly } from './inspect-value.ts';

describe('print', () => {
  it.each([
    [['text', 1, true, null, undefined], 'text 1 true null undefined'],
    [[{ a: { b: [1, 'x'] } }], "{ a: { b: [ 1, 'x' ] } }"],
    [[new Map([['k', 1]])], "Map (1) {'k' => 1}"],
    [[new Set([1, 2])], 'Set (2) {1, 2}'],
    [[12n], '12n'],
    [[-0], '-0'],
    [[Symbol('s')], 'Symbol(s)'],
    [[new RangeError('no')], 'RangeError: no'],
    [[new Error('outer', { cause: new Error('inner') })], 'Error: outer\n  caused by Error: inner'],
    [['%s is %d%%, %o', 'x', 5, { a: 1 }], 'x is 5%, { a: 1 }'],
    [['100%', 'sure'], '100% sure'],
  ])('shows $1', (values, text) => {
    expect(formatConsoleArguments(values)).toBe(text);
  });

  it('names the class of an instance', () => {
    class Account {
      balance = 5;
    }
    expect(formatConsoleArguments([new Account()])).toBe('Account { balance: 5 }');
  });

  it('handles circular values and getters that throw', () => {
    const circular: Record<string, unknown> = {};
    circular['self'] = circular;
    expect(formatConsoleArguments([circular])).toBe('{ self: [Circular] }');
    const trap = {
      get boom() {
        throw new Error('no');
      },
    };
    expect(formatConsoleArguments([trap])).toContain('cannot be printed');
  });

  it('handles a proxy that cannot be read, and errors whose fields are not strings', () => {
    const closed = new Proxy({}, { getPrototypeOf: () => expect.unreachable('looked') });
    expect(formatConsoleArguments([closed])).toContain('cannot be printed');
    expect(formatConsoleArguments([Object.assign(new Error(), { message: { code: 1 } })])).toBe(
      'Error: { code: 1 }',
    );
    const error = new Error('outer');
    error.cause = error;
    expect(formatConsoleArguments([error])).toBe('Error: outer\n  caused by [Circular]');
    expect(formatConsoleArguments(['%d and %s', Symbol('s'), Object.create(null)])).toBe(
      'NaN and [Object: null prototype] {}',
    );
  });

  it('shortens a value for a sentence', () => {
    expect(inspectBriefly({ status: 409, kind: 'deposit' })).toBe("{ status: 409, kind: 'deposit' }");
    expect(inspectBriefly(Array.from({ length: 1_000 }, (_, n) => n))).toMatch(/^\[ 0, 1, .{190,}…$/);
  });

  it('turns stack traces off only while it prints, even if that fails', () => {
    const before = Error.stackTraceLimit;
    const value = {
      get field(): never {
        throw new Error(`The limit is ${Error.stackTraceLimit}.`);
      },
    };
    expect(inspectBriefly(value)).toBe('[cannot be printed: The limit is 0.]');
    expect(Error.stackTraceLimit).toBe(before);
  });

  it('cuts a text of ten million characters and says how many are missing', () => {
    expect(formatConsoleArguments(['x'.repeat(10_000_000)])).toMatch(
      /^x{10000}… \(9,990,000 more characters\)$/,
    );
  });
});
