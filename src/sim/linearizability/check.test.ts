import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { StateMachine } from '../state-machine.ts';
import { deepEqual } from '../../lib/data/deep-equal.ts';
import { checkLinearizable } from './check.ts';
import type { History, Operation } from './history.ts';
import type { SequentialModel } from './search.ts';

type Command = { readonly put: number } | 'get' | 'increment';
type Reply = number | 'ok';

/** A register that can also increment, so that a history can show a lost update, a stale read or a double effect. */
const register: StateMachine<number, Command, Reply> = {
  initial: 0,
  apply(state, command) {
    if (command === 'get') return { state, output: state };
    if (command === 'increment') return { state: state + 1, output: state + 1 };
    return { state: command.put, output: 'ok' };
  },
};
const model = { machine: register, isRead: (command: Command) => command === 'get' };

/**
 * `op('a', 'get', 0, 1, 5)`: client a invokes `get` at 0, and receives 5 at 1. Omit the last two arguments
 * for a pending operation.
 */
const op = (
  client: string,
  command: Command,
  invocation: number,
  response?: number,
  reply?: Reply,
): Operation<Command, Reply> => ({
  client,
  command,
  invocation: { at: invocation, order: invocation },
  response: response === undefined ? null : { at: response, order: response, reply: reply! },
});

/** A brute-force checker that tries every order. */
function oracle(history: History<Command, Reply>): 'ok' | 'violated' {
  const extend = (left: History<Command, Reply>, state: number): boolean =>
    left.every(({ response }) => response === null) ||
    left.some((next) => {
      const mayBeNext = left.every(
        (other) => other.response === null || other.response.order > next.invocation.order || other === next,
      );
      if (!mayBeNext) return false;
      const { state: after, output } = register.apply(state, next.command);
      const fits = next.response === null || deepEqual(next.response.reply, output);
      return (
        fits &&
        extend(
          left.filter((other) => other !== next),
          after,
        )
      );
    });
  return extend(history, register.initial) ? 'ok' : 'violated';
}

/** Up to six operations at distinct times, each with an optional response and an optional log position. */
const histories: fc.Arbitrary<History<Command, Reply>> = fc
  .array(
    fc.record({
      command: fc.oneof(
        fc.constantFrom<Command[]>('get', 'increment'),
        fc.integer({ min: 1, max: 3 }).map((put) => ({ put })),
      ),
      reply: fc.integer({ min: 0, max: 3 }),
      moments: fc.tuple(fc.integer({ min: 0, max: 99 }), fc.integer({ min: 0, max: 99 })),
      never: fc.boolean(),
      logIndex: fc.constantFrom(undefined, 1, 2, 3, 4, 5, 6),
    }),
    { maxLength: 6 },
  )
  .map((generated) =>
    generated.map(({ command, reply, moments, never, logIndex }, index) => {
      // No two events of a history happen at the same time.
      const [invocation, response] = moments
        .map((moment, side) => moment * 16 + index * 2 + side)
        .sort((a, b) => a - b);
      const given = typeof command === 'object' ? 'ok' : reply;
      const operation = never
        ? op('c', command, invocation!)
        : op('c', command, invocation!, response!, given);
      return { ...operation, logIndex };
    }),
  );

describe('checkLinearizable', () => {
  it('agrees with a search of every order, for small histories, whatever the log says', () => {
    const outcomes = { ok: 0, violated: 0 };
    fc.assert(
      fc.property(histories, fc.boolean(), (history, isLogged) => {
        const expected = oracle(history);
        outcomes[expected] += 1;
        expect(checkLinearizable(model, history, { isLogged: () => isLogged }).kind).toBe(expected);
      }),
      { numRuns: 5000, seed: 1 },
    );
    // The test proves something only if both outcomes are common.
    expect(Math.min(outcomes.ok, outcomes.violated)).toBeGreaterThan(500);
  });

  it.each<[string, History<Command, Reply>]>([
    ['nothing at all', []],
    ['one after the other', [op('a', { put: 1 }, 0, 1, 'ok'), op('b', 'get', 2, 3, 1)]],
    ['a read beside a write, that sees it', [op('a', { put: 1 }, 0, 9, 'ok'), op('b', 'get', 1, 2, 1)]],
    ['a read beside a write, that does not', [op('a', { put: 1 }, 0, 9, 'ok'), op('b', 'get', 1, 2, 0)]],
    ['a pending write, and one read that saw it', [op('a', { put: 1 }, 0), op('b', 'get', 5, 6, 1)]],
    [
      'a pending write, and that came late',
      [op('a', { put: 1 }, 0), op('b', 'get', 5, 6, 0), op('b', 'get', 7, 8, 1)],
    ],
  ])('finds an order: %s', (_, history) => {
    expect(checkLinearizable(model, history)).toEqual({ kind: 'ok' });
  });

  it.each<[string, History<Command, Reply>]>([
    ['a stale read', [op('a', { put: 1 }, 0, 1, 'ok'), op('b', 'get', 2, 3, 0)]],
    [
      'a read that goes back',
      [op('a', { put: 1 }, 0, 9, 'ok'), op('b', 'get', 1, 2, 1), op('c', 'get', 3, 4, 0)],
    ],
    ['an increment that took effect twice', [op('a', 'increment', 0, 1, 2)]],
    [
      'two increments that saw the same number',
      [op('a', 'increment', 0, 5, 1), op('b', 'increment', 1, 6, 1)],
    ],
    ['a value that nobody wrote', [op('a', 'get', 0, 1, 7)]],
  ])('finds no order: %s', (_, history) => {
    const event = history.at(-1)!.response!.order;
    expect(checkLinearizable(model, history)).toMatchObject({ kind: 'violated', event });
  });

  it('checks each key separately, and returns the first wrong response of all', () => {
    type Keyed = { readonly key: string; readonly command: Command };
    const keyed: SequentialModel<Readonly<Record<string, number>>, Keyed, Reply> = {
      machine: {
        initial: {},
        apply(state, { key, command }) {
          const { state: value, output } = register.apply(state[key] ?? 0, command);
          return { state: { ...state, [key]: value }, output };
        },
      },
      keyOf: ({ key }) => key,
    };
    const at = (key: string, { command, ...rest }: Operation<Command, Reply>) => ({
      ...rest,
      command: { key, command },
    });
    const wrong = (key: string, from: number) => [
      at(key, op('a', { put: 2 }, from, from + 1, 'ok')),
      at(key, op('b', 'get', from + 2, from + 3, 0)),
    ];
    const right = [at('x', op('a', { put: 1 }, 0, 1, 'ok')), at('x', op('b', 'get', 2, 3, 1))];
    expect(checkLinearizable(keyed, right)).toEqual({ kind: 'ok' });
    expect(checkLinearizable(keyed, [...right, ...wrong('z', 20), ...wrong('y', 10)])).toMatchObject({
      kind: 'violated',
      event: 13,
    });
  });

  it('does not know if it has to give up, and says what would help', () => {
    const concurrent = Array.from({ length: 9 }, (_, index) =>
      op(`c${index}`, { put: index }, index, 100 + index, 'ok'),
    );
    const history = [...concurrent, op('w', 'increment', 150), op('r', 'get', 200, 201, 99)];
    expect(checkLinearizable(model, history, { budget: 100 })).toEqual({
      kind: 'unknown',
      message: expect.stringMatching(/11 commands.* 1 of them has no response.* Send fewer/),
    });
    expect(checkLinearizable(model, history).kind).toBe('violated');
  });

  describe('of a hundred clients that wait', () => {
    const waiting = Array.from({ length: 100 }, (_, index) => op(`w${index}`, { put: index }, index));
    const write = { ...op('a', 'increment', 200, 201, 1), logIndex: 1 };
    const late = { ...op('b', { put: 500 }, 202), logIndex: 2 };
    const read = (reply: number) => op('r', 'get', 210, 211, reply);
    const check = (history: History<Command, Reply>, isLogged: boolean) =>
      checkLinearizable(model, history, { budget: 1_000, isLogged: () => isLogged });

    it('finds the order of the log at once', () => {
      for (const reply of [1, 500])
        expect(check([...waiting, write, late, read(reply)], false).kind).toBe('ok');
    });

    it('lets the log decide if there are too many other orders, and if it is certain', () => {
      const history = [...waiting, write, late, read(700)];
      expect(check(history, false).kind).toBe('unknown');
      expect(check(history, true)).toEqual({
        kind: 'violated',
        event: 211,
        message:
          'r’s “get” (210 to 211 ms) returned 700, which the order of the log does not explain: there were also a’s “increment” (200 to 201 ms) and b’s “{put=500}” (invoked at 202 ms, no response), so the result could only be 1 or 500.',
      });
    });
  });

  it('checks a thousand operations of eight clients within its budget', () => {
    let state = 0;
    const history = Array.from({ length: 1000 }, (_, index) => {
      const { state: after, output } = register.apply(state, index % 3 === 0 ? 'get' : 'increment');
      state = after;
      return op(`c${index % 8}`, index % 3 === 0 ? 'get' : 'increment', index * 10, index * 10 + 75, output);
    });
    expect(checkLinearizable(model, history)).toEqual({ kind: 'ok' });
  });
});

describe('the explanation of a violation', () => {
  const messageFor = (history: History<Command, Reply>) => {
    const result = checkLinearizable(model, history);
    return result.kind === 'violated' && result.message;
  };

  it('names the stale read, the write that it missed, and the right response', () => {
    expect(messageFor([op('a', { put: 1 }, 10, 20, 'ok'), op('b', 'get', 30, 40, 0)])).toBe(
      'b’s “get” (30 to 40 ms) returned 0, which no order explains: a’s “{put=1}” (10 to 20 ms) had completed before it started, so the result could only be 1.',
    );
  });

  it('leaves out later and unrelated operations', () => {
    const history = [
      op('a', 'get', 0, 1, 0),
      op('a', { put: 1 }, 2, 3, 'ok'),
      op('b', 'get', 4, 5, 0),
      op('c', { put: 3 }, 6, 7, 'ok'),
      op('c', 'get', 8, 9, 5),
    ];
    expect(messageFor(history)).toBe(
      'b’s “get” (4 to 5 ms) returned 0, which no order explains: a’s “{put=1}” (2 to 3 ms) had completed before it started, so the result could only be 1.',
    );
  });

  it('names the concurrent operations if no earlier one explains the violation', () => {
    expect(messageFor([op('a', 'increment', 0, 5, 1), op('b', 'increment', 1, 6, 1)])).toBe(
      'b’s “increment” (1 to 6 ms) returned 1, which no order explains: there were also a’s “increment” (0 to 5 ms), so the result could only be 2.',
    );
    expect(messageFor([op('a', 'get', 0, 1, 7)])).toBe(
      'a’s “get” (0 to 1 ms) returned 7, which no order explains: no operation came before it, so the result could only be 0.',
    );
  });
});
