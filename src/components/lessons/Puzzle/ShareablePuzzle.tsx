import { useMemo } from 'react';
import { decodeGame } from '../../../figures/puzzles/encode-game.ts';
import { createStateSpace } from '../../../sim/model-check/state-space.ts';
import { gameHashPrefix, encodedGameInHash } from './game-link.ts';
import { PuzzleView, type PuzzleViewProps } from './PuzzleView.tsx';

interface ShareablePuzzleProps extends Omit<PuzzleViewProps, 'replay' | 'linkTo'> {
  readonly hash: string;
}

/**
 * A puzzle whose finished games can be shared as links. It replays the game in the URL's hash, if there is
 * one.
 */
export function ShareablePuzzle({ hash, ...props }: ShareablePuzzleProps) {
  const { rules } = props.puzzle.rounds[0];
  const replay = useMemo(
    () => decodeGame(createStateSpace(rules), encodedGameInHash(hash) ?? ''),
    [rules, hash],
  );
  return (
    <PuzzleView
      {...props}
      replay={replay}
      linkTo={(code) => `${location.pathname}${gameHashPrefix}${code}`}
    />
  );
}
