import { runToCompletion, type Steps } from '../../lib/data/generator-task.ts';
import type { StateSpace } from './state-space.ts';

export interface CounterexampleSearchResult<Action> {
  /** A shortest path to a violation, and its description. Null if none was found within the limit. */
  readonly counterexample: { readonly actions: readonly Action[]; readonly violation: string } | null;
  /** The number of distinct states visited. */
  readonly stateCount: number;
  /**
   * Whether every reachable state was explored. If `counterexample` is null too, the property holds within the model's
   * bounds.
   */
  readonly isComplete: boolean;
}

/**
 * Explicit-state model checking by breadth-first search, so a counterexample is a shortest one.
 *
 * @param maxStates the search gives up after this many distinct states
 */
export const findCounterexample = <State, Action>(
  space: StateSpace<State, Action>,
  maxStates?: number,
): CounterexampleSearchResult<Action> => runToCompletion(findCounterexampleIncrementally(space, maxStates));

const statesPerYield = 500;

/** `findCounterexample` as a generator that yields regularly, for a thread that must stay responsive. */
export function* findCounterexampleIncrementally<State, Action>(
  space: StateSpace<State, Action>,
  maxStates = 1_000_000,
): Steps<CounterexampleSearchResult<Action>> {
  let yielded = 0;
  const parents = new Map<string, { readonly key: string; readonly action: Action } | null>();
  parents.set(space.keyOf(space.start), null);
  let frontier = [space.start];
  while (frontier.length > 0) {
    const next: State[] = [];
    for (const state of frontier) {
      if (parents.size - yielded > statesPerYield) {
        yield;
        yielded = parents.size;
      }
      const key = space.keyOf(state);
      for (const action of space.actions(state)) {
        const after = space.after(state, action);
        const reached = space.keyOf(after);
        if (parents.has(reached)) continue;
        parents.set(reached, { key, action });
        const violation = space.violation(after);
        if (violation !== null) {
          const actions = pathTo(reached, parents);
          return { counterexample: { actions, violation }, stateCount: parents.size, isComplete: false };
        }
        next.push(after);
      }
      if (parents.size > maxStates)
        return { counterexample: null, stateCount: parents.size, isComplete: false };
    }
    frontier = next;
  }
  return { counterexample: null, stateCount: parents.size, isComplete: true };
}

function pathTo<Action>(
  key: string,
  parents: ReadonlyMap<string, { readonly key: string; readonly action: Action } | null>,
): Action[] {
  const actions: Action[] = [];
  for (let last = parents.get(key); last; last = parents.get(last.key)) actions.push(last.action);
  return actions.reverse();
}
