import { useMemo } from 'react';
import { movesOf } from '../../../puzzles/encode-game.ts';
import { createStateSpace } from '../../../sim/model-check/state-space.ts';
import { gameName, linkedGame } from './linked-game.ts';
import { PuzzleView, type PuzzleViewProps } from './PuzzleView.tsx';

interface LinkedPuzzleProps extends Omit<PuzzleViewProps, 'replay' | 'linkTo'> {
  readonly hash: string;
  readonly pathname: string;
}

/** A finished game is a link, and plays by itself where it is opened. */
export function LinkedPuzzle({ hash, pathname, ...props }: LinkedPuzzleProps) {
  const { rules } = props.puzzle.rounds[0];
  const replay = useMemo(() => movesOf(createStateSpace(rules), linkedGame(hash) ?? ''), [rules, hash]);
  return <PuzzleView {...props} replay={replay} linkTo={(code) => `${pathname}${gameName}${code}`} />;
}
