import type { ModelAction, GlobalState } from '../sim/model-check/global-state.ts';
import type { Puzzle } from './puzzle.ts';

const verbs = { deliver: 'delivered', lose: 'lost', copy: 'copied' } as const;

/** What the reader did, move by move: “lost “Done, it is paid” to Ana’s phone”. @param at any situation of the puzzle */
export function tellMoves(puzzle: Puzzle, at: GlobalState, moves: readonly ModelAction[]): readonly string[] {
  const nameOf = (node: string) => puzzle.face(node, at).name.replace(/^The /, 'the ');
  return moves.map((move) => {
    if (move.kind === 'crash') return `crashed ${nameOf(move.node)}`;
    if (move.kind === 'timeout') return `let a timer of ${nameOf(move.node)} fire`;
    const { packet } = move;
    return `${verbs[move.kind]} “${puzzle.card(packet).text}” to ${nameOf(packet.to)}`;
  });
}

/** A number as people write it: 4,964. */
export const count = (number: number): string => number.toLocaleString('en');
