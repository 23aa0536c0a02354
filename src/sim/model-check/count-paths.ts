import type { LocalState, GlobalState } from './global-state.ts';
import { timeoutsOf, type StateSpace } from './state-space.ts';

/** Every way to play from one situation until nothing is under way. */
export interface PathIndex {
  readonly all: number;
  /** How many of them break something on the way. */
  readonly broken: number;
  /** How many moves it takes at least to break something. Infinity if that is impossible. */
  readonly nearest: number;
}

/** A way that was played to its end, with the situation after each move, and before the first one. */
export interface Played<At, By> {
  readonly moves: readonly By[];
  readonly situations: readonly At[];
}

/**
 * Counts and numbers all ways to play without walking each of them, because they meet in few situations. A number
 * means the same moves in every space whose programs send the same packets.
 */
export function indexPaths<At extends Waiting, By>(space: StateSpace<At, By>) {
  const counts = new Map<string, PathIndex>();
  const fields = new Map<string, Uint8Array>();
  const next = (at: At) => space.moves(at).map((move) => space.after(at, move));

  function count(at: At): PathIndex {
    const isBroken = space.broken(at) !== null;
    if (isOver(at)) return { all: 1, broken: Number(isBroken), nearest: isBroken ? 0 : Infinity };
    const key = space.keyOf(at);
    const known = counts.get(key);
    if (known) return known;
    const ways = next(at).map(count);
    const all = sum(ways.map(({ all }) => all));
    const counted = {
      all,
      broken: isBroken ? all : sum(ways.map(({ broken }) => broken)),
      nearest: isBroken ? 0 : 1 + Math.min(...ways.map(({ nearest }) => nearest)),
    };
    counts.set(key, counted);
    return counted;
  }

  /** For each way, 1 if it breaks something, or else 0. */
  function field(at: At = space.start): Uint8Array {
    if (isOver(at) || space.broken(at) !== null)
      return new Uint8Array(count(at).all).fill(Number(space.broken(at) !== null));
    const key = space.keyOf(at);
    let known = fields.get(key);
    if (!known) fields.set(key, (known = joined(next(at).map(field))));
    return known;
  }

  /** The way with a number, which begins at 0. */
  function nth(number: number): Played<At, By> {
    const moves: By[] = [];
    const situations = [space.start];
    for (let at = space.start; !isOver(at); situations.push(at)) {
      for (const move of space.moves(at)) {
        const after = space.after(at, move);
        const { all } = count(after);
        if (number < all) {
          moves.push(move);
          at = after;
          break;
        }
        number -= all;
      }
    }
    return { moves, situations };
  }

  /** The number of the first way that begins with these moves. */
  function numberOf(played: readonly By[]): number {
    let number = 0;
    let at = space.start;
    for (const made of played) {
      const reached = space.after(at, made);
      const key = space.keyOf(reached);
      for (const after of next(at)) {
        if (space.keyOf(after) === key) break;
        number += count(after).all;
      }
      at = reached;
    }
    return number;
  }

  return { count, field, nth, numberOf };
}

/** What can still happen by itself. */
type Waiting = Pick<GlobalState, 'packets' | 'left'> & {
  readonly nodes: Readonly<Record<string, LocalState>>;
};

/** Nothing is under way any more, and no timer can fire. */
export const isOver = (at: Waiting): boolean => at.packets.length === 0 && timeoutsOf(at).length === 0;

const sum = (numbers: readonly number[]): number => numbers.reduce((one, other) => one + other, 0);

function joined(parts: readonly Uint8Array[]): Uint8Array {
  const whole = new Uint8Array(sum(parts.map(({ length }) => length)));
  let at = 0;
  for (const part of parts) {
    whole.set(part, at);
    at += part.length;
  }
  return whole;
}
