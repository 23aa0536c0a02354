import { useMemo, useState } from 'react';
import type { Puzzle } from '../../../puzzles/puzzle.ts';
import type { ModelAction, GlobalState } from '../../../sim/model-check/global-state.ts';
import { createStateSpace } from '../../../sim/model-check/state-space.ts';
import { isOver, indexPaths } from '../../../sim/model-check/count-paths.ts';

/** One move of the reader, with what it did in a sentence. */
interface Made {
  readonly move: ModelAction;
  readonly after: GlobalState;
  readonly said: string;
}

/** A game that has come to its end, or was given up. */
export interface PlayedGame {
  readonly round: number;
  readonly moves: readonly ModelAction[];
  readonly broken: string | null;
}

/** The game of a reader who is the network. Every move can be undone. */
export function usePuzzle(puzzle: Puzzle) {
  const [round, setRound] = useState(0);
  const [made, setMade] = useState<readonly Made[]>([]);
  const [games, setGames] = useState<readonly PlayedGame[]>([]);
  const [advice, setAdvice] = useState<{ readonly says: string; readonly move?: ModelAction }>();
  const { rules, won } = puzzle.rounds[round]!;
  const space = useMemo(() => createStateSpace(rules), [rules]);
  const ways = useMemo(() => indexPaths(space), [space]);
  const at = made.at(-1)?.after ?? space.start;
  const broken = space.broken(at);
  const isEnded = broken !== null || isOver(at);

  function make(move: ModelAction) {
    const after = space.after(at, move);
    const next = [...made, { move, after, said: puzzle.tell(at, move, after) }];
    setAdvice(undefined);
    setMade(next);
    const end = space.broken(after);
    if (end !== null || isOver(after))
      setGames([...games, { round, moves: next.map(({ move }) => move), broken: end }]);
  }

  function advise() {
    const { broken, nearest } = ways.count(at);
    if (ways.count(space.start).broken === 0)
      return setAdvice({ says: 'There’s no hint for this round. Could the goal be impossible?' });
    if (broken === 0)
      return setAdvice({ says: 'You can’t reach the goal from here. Click Undo to go back.' });
    const near = (move: ModelAction) => ways.count(space.after(at, move)).nearest;
    const move = space.moves(at).reduce((best, move) => (near(move) < near(best) ? move : best));
    const says =
      nearest === 1
        ? 'You’re one step away. Try the highlighted button.'
        : `You’re ${nearest} steps away. Start with the highlighted button.`;
    setAdvice({ says, move });
  }

  function begin(next: number) {
    setRound(next);
    setMade([]);
    setAdvice(undefined);
  }

  return {
    round,
    space,
    ways,
    at,
    broken,
    isEnded,
    won: broken === null ? undefined : won?.(broken),
    moves: made.map(({ move }) => move),
    said: advice?.says ?? made.at(-1)?.said,
    advised: advice?.move,
    games,
    make,
    advise,
    say: (says: string) => setAdvice({ says }),
    undo: () => {
      setMade(made.slice(0, -1));
      setAdvice(undefined);
    },
    begin,
  };
}

export type PuzzleGame = ReturnType<typeof usePuzzle>;
