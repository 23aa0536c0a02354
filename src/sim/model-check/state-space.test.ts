import { describe, expect, it } from 'vitest';
import { append, persist, send, setTimer, sync, type Effect, type Program } from '../index.ts';
import { findCounterexample } from './bfs.ts';
import type { ModelAction, ModelSpec } from './global-state.ts';
import { createStateSpace } from './state-space.ts';
import { createPathCounter } from './count-paths.ts';

/** Sends `what` to `to` when it starts. */
const sender = (to: string, ...what: readonly string[]): Program<null, string> => ({
  init: () => null,
  step: (state, input) => ({
    state,
    effects: input.kind === 'start' ? what.map((message) => send(to, message)) : [],
  }),
});

/** Keeps received messages in memory, and returns the effects of `write` for each. */
const listener = (write: (received: string) => Effect<string>[]): Program<string, string> => ({
  init: () => '',
  step: (received, input) =>
    input.kind === 'message'
      ? { state: received + input.message, effects: write(input.message) }
      : { state: received, effects: [] },
});

type Two = { readonly a: null; readonly b: string };
const two = (write: (received: string) => Effect<string>[], rest: Partial<ModelSpec<Two, string>> = {}) =>
  createStateSpace<Two, string>({
    nodes: { a: sender('b', 'x', 'y'), b: listener(write) },
    violation: ({ nodes }) => (nodes.b.state === 'yx' ? 'y came first' : null),
    ...rest,
  });
const kinds = (actions: readonly ModelAction[]) => actions.map(({ kind }) => kind);

describe('a space', () => {
  it('offers each message once, and then what can be done to it', () => {
    const space = two(() => [], { isLossy: true, faults: { copies: 1, crashes: { b: 1 } } });
    expect(kinds(space.actions(space.start))).toEqual([
      'deliver', 'deliver', 'copy', 'copy', 'lose', 'lose', 'crash',
    ]); // oxfmt-ignore
    const copied = space.after(space.start, space.actions(space.start)[2]!);
    expect(copied.packets).toHaveLength(3);
    expect(kinds(space.actions(copied))).toEqual(['deliver', 'deliver', 'lose', 'lose', 'crash']);
  });

  it('finds a shortest counterexample', () => {
    const found = findCounterexample(two(() => []));
    expect(found.counterexample).toMatchObject({
      violation: 'y came first',
      actions: [{ packet: { message: 'y' } }, {}],
    });
  });

  it('proves that there is none', () => {
    const space = two(() => [], { violation: () => null });
    expect(findCounterexample(space)).toEqual({ counterexample: null, stateCount: 5, isComplete: true });
    expect(findCounterexample(space, 2)).toMatchObject({ counterexample: null, isComplete: false });
  });

  it('keeps the disk in a crash, and loses the memory and what was not synced', () => {
    const diskAfter = (...effects: Effect<string>[]) => {
      const space = two(() => effects, { faults: { crashes: { b: 1 } } });
      const received = space.after(space.start, space.actions(space.start)[0]!);
      const { b } = space.after(received, { kind: 'crash', node: 'b' }).nodes;
      expect(b.state).toBe('');
      return b.disk;
    };
    expect(diskAfter(persist('k', 1))).toEqual({ k: 1 });
    expect(diskAfter(persist('k', 1, { sync: false }))).toEqual({});
    expect(diskAfter(append('k', 1, { sync: false }), append('k', 2, { sync: false }), sync())).toEqual({
      k: [1, 2],
    });
  });

  it('can crash between two effects, and then starts with what the first ones wrote', () => {
    const space = two(() => [persist('k', 1), persist('k', 2)], {
      canCrashMidStep: true,
      faults: { crashes: { b: 1 } },
    });
    const torn = space.actions(space.start).find((move) => 'effects' in move)!;
    const { nodes, faultBudget } = space.after(space.start, torn);
    expect(nodes.b.disk).toEqual({ k: 1 });
    expect(faultBudget.crashes['b']).toBe(0);
  });

  it('fires a timer when somebody lets it, or when nothing is under way', () => {
    const timerCounter: Program<number, string> = {
      init: () => 0,
      step: (fired, input) => ({
        state: fired + Number(input.kind === 'timer'),
        effects: input.kind === 'start' ? [setTimer('t', 5)] : [],
      }),
    };
    const rules: ModelSpec<{ readonly p: number }, string> = {
      nodes: { p: timerCounter },
      violation: () => null,
    };
    expect(createStateSpace({ ...rules, idleTimeoutNodes: ['p'] }).start.nodes.p.state).toBe(1);
    const space = createStateSpace({ ...rules, faults: { timeouts: { 'p t': 3 } } });
    const [timeout] = space.actions(space.start);
    const fired = space.after(space.start, timeout!);
    expect(fired.nodes.p.state).toBe(1);
    expect(space.actions(fired)).toEqual([]);
    const opened = createStateSpace({
      ...rules,
      faults: { timeouts: { 'p t': 1 } },
      initialActions: [timeout!],
    }).start;
    expect(opened).toMatchObject({ nodes: { p: { state: 1 } }, faultBudget: { timeouts: { 'p t': 0 } } });
  });
});

describe('createPathCounter', () => {
  const space = two(() => [], { isLossy: true, faults: { copies: 1 } });
  const paths = createPathCounter(space);
  const { all, violating } = paths.count(space.start);
  const field = paths.field();

  it('are as many as the moves allow, and each has a number', () => {
    expect(field).toHaveLength(all);
    expect(field.reduce((one, other) => one + other, 0)).toBe(violating);
    for (let number = 0; number < all; number++) {
      const { actions, states } = paths.nth(number);
      expect(paths.numberOf(actions)).toBe(number);
      expect(states.some((at) => space.violation(at) !== null)).toBe(field[number] === 1);
    }
  });
});
