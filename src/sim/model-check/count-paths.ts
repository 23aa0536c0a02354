import type { NodeLocalState, GlobalState } from './global-state.ts';
import { enabledTimeouts, type StateSpace } from './state-space.ts';

/** Counts of the paths from one state to a terminal state. */
export interface PathCounts {
  readonly all: number;
  /** How many of them pass through a violation. */
  readonly violating: number;
  /** The minimum number of actions to reach a violation, or Infinity. */
  readonly stepsToViolation: number;
}

/** A complete path. `states` holds the initial state and the state after each action. */
export interface CompletePath<State, Action> {
  readonly actions: readonly Action[];
  readonly states: readonly State[];
}

/**
 * Counts and numbers all paths through a state space by memoizing on states, without enumerating them. A path
 * number means the same actions in every space whose programs send the same packets.
 */
export function createPathCounter<State extends PendingWork, Action>(space: StateSpace<State, Action>) {
  const counts = new Map<string, PathCounts>();
  const outcomesByState = new Map<string, Uint8Array>();
  const next = (at: State) => space.actions(at).map((action) => space.after(at, action));

  function count(at: State): PathCounts {
    const isViolated = space.violation(at) !== null;
    if (isTerminalState(at))
      return { all: 1, violating: Number(isViolated), stepsToViolation: isViolated ? 0 : Infinity };
    const key = space.keyOf(at);
    const known = counts.get(key);
    if (known) return known;
    const paths = next(at).map(count);
    const all = sum(paths.map(({ all }) => all));
    const counted = {
      all,
      violating: isViolated ? all : sum(paths.map(({ violating }) => violating)),
      stepsToViolation: isViolated
        ? 0
        : 1 + Math.min(...paths.map(({ stepsToViolation }) => stepsToViolation)),
    };
    counts.set(key, counted);
    return counted;
  }

  /** One byte per path: 1 if it has a violation, otherwise 0. */
  function field(at: State = space.start): Uint8Array {
    if (isTerminalState(at) || space.violation(at) !== null)
      return new Uint8Array(count(at).all).fill(Number(space.violation(at) !== null));
    const key = space.keyOf(at);
    let known = outcomesByState.get(key);
    if (!known) outcomesByState.set(key, (known = concatenate(next(at).map(field))));
    return known;
  }

  /** Returns the path with this zero-based number. */
  function nth(number: number): CompletePath<State, Action> {
    const actions: Action[] = [];
    const states = [space.start];
    for (let at = space.start; !isTerminalState(at); states.push(at)) {
      for (const action of space.actions(at)) {
        const after = space.after(at, action);
        const { all } = count(after);
        if (number < all) {
          actions.push(action);
          at = after;
          break;
        }
        number -= all;
      }
    }
    return { actions, states };
  }

  /** Returns the number of the first path that begins with these actions. */
  function numberOf(prefix: readonly Action[]): number {
    let number = 0;
    let at = space.start;
    for (const action of prefix) {
      const reached = space.after(at, action);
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

/** The parts of a state that determine whether it's terminal. */
type PendingWork = Pick<GlobalState, 'packets' | 'faultBudget'> & {
  readonly nodes: Readonly<Record<string, NodeLocalState>>;
};

/** Whether no packet is in flight and no timer can fire. */
export const isTerminalState = (at: PendingWork): boolean =>
  at.packets.length === 0 && enabledTimeouts(at).length === 0;

const sum = (numbers: readonly number[]): number => numbers.reduce((one, other) => one + other, 0);

function concatenate(parts: readonly Uint8Array[]): Uint8Array {
  const result = new Uint8Array(sum(parts.map(({ length }) => length)));
  let at = 0;
  for (const part of parts) {
    result.set(part, at);
    at += part.length;
  }
  return result;
}
