import { runToCompletion, type Steps } from '../../lib/data/generator-task.ts';
import type { StateSpace } from './state-space.ts';

export interface SearchResult<By> {
  /** The shortest way to something broken, and what is broken then. Null if there is none within the limit. */
  readonly way: { readonly moves: readonly By[]; readonly broken: string } | null;
  readonly situations: number;
  /** Whether every situation was looked at. Without a way, this is a proof for the faults of this space. */
  readonly isComplete: boolean;
}

/**
 * Tries every order, the shortest first.
 *
 * @param most gives up after so many situations
 */
export const findCounterexample = <At, By>(space: StateSpace<At, By>, most?: number): SearchResult<By> =>
  runToCompletion(findShortestInSteps(space, most));

const situationsInAStep = 500;

/** The same, for a thread that must not be blocked. */
export function* findShortestInSteps<At, By>(
  space: StateSpace<At, By>,
  most = 1_000_000,
): Steps<SearchResult<By>> {
  let yielded = 0;
  const cameFrom = new Map<string, { readonly key: string; readonly move: By } | null>();
  cameFrom.set(space.keyOf(space.start), null);
  let layer = [space.start];
  while (layer.length > 0) {
    const next: At[] = [];
    for (const at of layer) {
      if (cameFrom.size - yielded > situationsInAStep) {
        yield;
        yielded = cameFrom.size;
      }
      const key = space.keyOf(at);
      for (const move of space.moves(at)) {
        const after = space.after(at, move);
        const reached = space.keyOf(after);
        if (cameFrom.has(reached)) continue;
        cameFrom.set(reached, { key, move });
        const broken = space.broken(after);
        if (broken !== null) {
          const moves = wayTo(reached, cameFrom);
          return { way: { moves, broken }, situations: cameFrom.size, isComplete: false };
        }
        next.push(after);
      }
      if (cameFrom.size > most) return { way: null, situations: cameFrom.size, isComplete: false };
    }
    layer = next;
  }
  return { way: null, situations: cameFrom.size, isComplete: true };
}

function wayTo<By>(
  key: string,
  cameFrom: ReadonlyMap<string, { readonly key: string; readonly move: By } | null>,
): By[] {
  const moves: By[] = [];
  for (let last = cameFrom.get(key); last; last = cameFrom.get(last.key)) moves.push(last.move);
  return moves.reverse();
}
