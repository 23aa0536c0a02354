import { useMemo, useState } from 'react';
import type { Puzzle } from '../../../figures/puzzles/puzzle.ts';
import type { ModelAction, GlobalState } from '../../../sim/model-check/global-state.ts';
import { createStateSpace } from '../../../sim/model-check/state-space.ts';
import { isTerminalState, createPathCounter } from '../../../sim/model-check/count-paths.ts';

/** One of the reader's moves, with the resulting state and a description. */
interface PlayedMove {
  readonly move: ModelAction;
  readonly after: GlobalState;
  readonly description: string;
}

/** A finished game. `violation` names the violated guarantee, or is null. */
export interface FinishedPuzzleAttempt {
  readonly round: number;
  readonly moves: readonly ModelAction[];
  readonly violation: string | null;
}

/** The state of a puzzle in which the reader controls the network. Every move can be undone. */
export function usePuzzle(puzzle: Puzzle) {
  const [round, setRound] = useState(0);
  const [history, setHistory] = useState<readonly PlayedMove[]>([]);
  const [games, setGames] = useState<readonly FinishedPuzzleAttempt[]>([]);
  const [hint, setHint] = useState<{ readonly text: string; readonly move?: ModelAction }>();
  const { rules, won } = puzzle.rounds[round]!;
  const space = useMemo(() => createStateSpace(rules), [rules]);
  const paths = useMemo(() => createPathCounter(space), [space]);
  const state = history.at(-1)?.after ?? space.start;
  const violation = space.violation(state);
  const isEnded = violation !== null || isTerminalState(state);

  function makeMove(move: ModelAction) {
    const after = space.after(state, move);
    const next = [...history, { move, after, description: puzzle.describeMove(state, move, after) }];
    setHint(undefined);
    setHistory(next);
    const end = space.violation(after);
    if (end !== null || isTerminalState(after))
      setGames([...games, { round, moves: next.map(({ move }) => move), violation: end }]);
  }

  function showHint() {
    const { violating, stepsToViolation } = paths.count(state);
    if (paths.count(space.start).violating === 0)
      return setHint({ text: 'There’s no hint for this round. Could the goal be impossible?' });
    if (violating === 0)
      return setHint({ text: 'You can’t reach the goal from here. Click Undo to go back.' });
    const distanceAfter = (move: ModelAction) => paths.count(space.after(state, move)).stepsToViolation;
    const move = space
      .actions(state)
      .reduce((best, move) => (distanceAfter(move) < distanceAfter(best) ? move : best));
    const text =
      stepsToViolation === 1
        ? 'You’re one step away. Try the highlighted button.'
        : `You’re ${stepsToViolation} steps away. Start with the highlighted button.`;
    setHint({ text, move });
  }

  function begin(next: number) {
    setRound(next);
    setHistory([]);
    setHint(undefined);
  }

  return {
    round,
    space,
    paths,
    state,
    isEnded,
    won: violation === null ? undefined : won?.(violation),
    moves: history.map(({ move }) => move),
    statusText: hint?.text ?? history.at(-1)?.description,
    suggestedMove: hint?.move,
    games,
    makeMove,
    showHint,
    showMessage: (text: string) => setHint({ text }),
    undo: () => {
      setHistory(history.slice(0, -1));
      setHint(undefined);
    },
    begin,
  };
}

export type PuzzleController = ReturnType<typeof usePuzzle>;
