import type { ModelAction, GlobalState } from '../../sim/model-check/global-state.ts';
import type { Puzzle } from './puzzle.ts';

const verbs = { deliver: 'delivered', lose: 'lost', copy: 'copied' } as const;

/**
 * Describes the reader's moves: “lost “Payment confirmed” to Ana’s phone”.
 *
 * @param at any state of the puzzle, used only for the nodes' names
 */
export function describeMoves(
  puzzle: Puzzle,
  at: GlobalState,
  moves: readonly ModelAction[],
): readonly string[] {
  const nameOf = (node: string) => puzzle.displayNode(node, at).name.replace(/^The /, 'the ');
  return moves.map((move) => {
    if (move.kind === 'crash') return `crashed ${nameOf(move.node)}`;
    if (move.kind === 'timeout') return `let a timer of ${nameOf(move.node)} fire`;
    const { packet } = move;
    return `${verbs[move.kind]} “${puzzle.labelPacket(packet).text}” to ${nameOf(packet.to)}`;
  });
}

/** Formats an integer with thousands separators: 4,964. */
export const formatWithThousandsSeparators = (number: number): string =>
  String(number).replace(/\B(?=(\d{3})+$)/g, ',');
