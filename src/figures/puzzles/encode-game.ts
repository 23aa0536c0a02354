import type { ModelAction, GlobalState } from '../../sim/model-check/global-state.ts';
import type { StateSpace } from '../../sim/model-check/state-space.ts';

/** Encodes a game for a link: one base-36 digit per move, which is its index among the enabled moves. */
export function encodeGame(space: StateSpace, moves: readonly ModelAction[]): string {
  let at = space.start;
  return moves
    .map((move) => {
      const reached = space.after(at, move);
      const key = space.keyOf(reached);
      const place = space.moves(at).findIndex((each) => space.keyOf(space.after(at, each)) === key);
      at = reached;
      return place.toString(36);
    })
    .join('');
}

/** Decodes a game, up to the first impossible move. */
export function decodeGame(space: StateSpace, code: string): readonly ModelAction[] {
  const moves: ModelAction[] = [];
  let at: GlobalState = space.start;
  for (const place of code) {
    const move = space.moves(at)[parseInt(place, 36)];
    if (!move) break;
    moves.push(move);
    at = space.after(at, move);
  }
  return moves;
}
