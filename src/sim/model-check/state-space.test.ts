import { describe, expect, it } from 'vitest';
import { append, persist, send, setTimer, sync, type Effect, type Program } from '../index.ts';
import { findCounterexample } from './bfs.ts';
import type { ModelAction, ModelSpec } from './global-state.ts';
import { createStateSpace } from './state-space.ts';
import { indexPaths } from './count-paths.ts';

/** Sends `what` to `to` when it starts. */
const sender = (to: string, ...what: readonly string[]): Program<null, string> => ({
  init: () => null,
  step: (state, input) => ({
    state,
    effects: input.kind === 'start' ? what.map((message) => send(to, message)) : [],
  }),
});

/** Remembers in memory what it hears, and on disk what `write` says. */
const listener = (write: (heard: string) => Effect<string>[]): Program<string, string> => ({
  init: () => '',
  step: (heard, input) =>
    input.kind === 'message'
      ? { state: heard + input.message, effects: write(input.message) }
      : { state: heard, effects: [] },
});

type Two = { readonly a: null; readonly b: string };
const two = (write: (heard: string) => Effect<string>[], rest: Partial<ModelSpec<Two, string>> = {}) =>
  createStateSpace<Two, string>({
    nodes: { a: sender('b', 'x', 'y'), b: listener(write) },
    broken: ({ nodes }) => (nodes.b.state === 'yx' ? 'y came first' : null),
    ...rest,
  });
const kinds = (moves: readonly ModelAction[]) => moves.map(({ kind }) => kind);

describe('a space', () => {
  it('offers each message once, and then what can be done to it', () => {
    const space = two(() => [], { isLossy: true, faults: { copies: 1, crashes: { b: 1 } } });
    expect(kinds(space.moves(space.start))).toEqual([
      'deliver', 'deliver', 'copy', 'copy', 'lose', 'lose', 'crash',
    ]); // oxfmt-ignore
    const copied = space.after(space.start, space.moves(space.start)[2]!);
    expect(copied.packets).toHaveLength(3);
    expect(kinds(space.moves(copied))).toEqual(['deliver', 'deliver', 'lose', 'lose', 'crash']);
  });

  it('finds the shortest way to a broken promise', () => {
    const found = findCounterexample(two(() => []));
    expect(found.way).toMatchObject({ broken: 'y came first', moves: [{ packet: { message: 'y' } }, {}] });
  });

  it('proves that there is none', () => {
    const space = two(() => [], { broken: () => null });
    expect(findCounterexample(space)).toEqual({ way: null, situations: 5, isComplete: true });
    expect(findCounterexample(space, 2)).toMatchObject({ way: null, isComplete: false });
  });

  it('keeps the disk in a crash, and loses the memory and what was not synced', () => {
    const diskAfter = (...effects: Effect<string>[]) => {
      const space = two(() => effects, { faults: { crashes: { b: 1 } } });
      const heard = space.after(space.start, space.moves(space.start)[0]!);
      const { b } = space.after(heard, { kind: 'crash', node: 'b' }).nodes;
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
      isTorn: true,
      faults: { crashes: { b: 1 } },
    });
    const torn = space.moves(space.start).find((move) => 'effects' in move)!;
    const { nodes, left } = space.after(space.start, torn);
    expect(nodes.b.disk).toEqual({ k: 1 });
    expect(left.crashes['b']).toBe(0);
  });

  it('fires a timer when somebody lets it, or when nothing is under way', () => {
    const patient: Program<number, string> = {
      init: () => 0,
      step: (fired, input) => ({
        state: fired + Number(input.kind === 'timer'),
        effects: input.kind === 'start' ? [setTimer('t', 5)] : [],
      }),
    };
    const rules: ModelSpec<{ readonly p: number }, string> = { nodes: { p: patient }, broken: () => null };
    expect(createStateSpace({ ...rules, impatient: ['p'] }).start.nodes.p.state).toBe(1);
    const space = createStateSpace({ ...rules, faults: { timeouts: { 'p t': 3 } } });
    const [timeout] = space.moves(space.start);
    const fired = space.after(space.start, timeout!);
    expect(fired.nodes.p.state).toBe(1);
    expect(space.moves(fired)).toEqual([]);
    const opened = createStateSpace({
      ...rules,
      faults: { timeouts: { 'p t': 1 } },
      opening: [timeout!],
    }).start;
    expect(opened).toMatchObject({ nodes: { p: { state: 1 } }, left: { timeouts: { 'p t': 0 } } });
  });
});

describe('all ways to play', () => {
  const space = two(() => [], { isLossy: true, faults: { copies: 1 } });
  const ways = indexPaths(space);
  const { all, broken } = ways.count(space.start);
  const field = ways.field();

  it('are as many as the moves allow, and each has a number', () => {
    expect(field).toHaveLength(all);
    expect(field.reduce((one, other) => one + other, 0)).toBe(broken);
    for (let number = 0; number < all; number++) {
      const { moves, situations } = ways.nth(number);
      expect(ways.numberOf(moves)).toBe(number);
      expect(situations.some((at) => space.broken(at) !== null)).toBe(field[number] === 1);
    }
  });
});
