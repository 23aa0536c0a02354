import { useMemo, useState, type ReactNode } from 'react';
import type { Puzzle } from '../../../puzzles/puzzle.ts';
import { count, tellMoves } from '../../../puzzles/describe-moves.ts';
import { createStateSpace } from '../../../sim/model-check/state-space.ts';
import { indexPaths } from '../../../sim/model-check/count-paths.ts';
import { Button, ButtonRow } from '../../ui/Button.tsx';
import { Squares } from './Squares.tsx';
import type { PuzzleGame } from './usePuzzle.ts';
import styles from './Puzzle.module.css';

interface ProofProps {
  readonly game: PuzzleGame;
  readonly puzzle: Puzzle;
  readonly heading: 'h1' | 'h2';
  /** What the reader can do then. */
  readonly children: ReactNode;
}

/** Checks every possible run while the reader watches. Each is a square, and none fails. */
export function Proof({ game, puzzle, heading: Heading, children }: ProofProps) {
  const { proof } = puzzle.rounds[game.round]!;
  const { claim, why, within, without } = proof!;
  const [shown, setShown] = useState({ games: 0, red: 0, isDone: false });
  const [hasRule, setHasRule] = useState(true);
  const [picked, setPicked] = useState<number>();
  const free = useMemo(() => without && indexPaths(createStateSpace(without)), [without]);
  const fields = useMemo(() => ({ on: game.ways.field(), off: free?.field() }), [game.ways, free]);
  const own = useMemo(() => {
    const played = game.games
      .filter(({ round }) => round === game.round)
      .map(({ moves }) => game.ways.numberOf(moves));
    return [...new Set(played)];
  }, [game]);
  const ways = hasRule ? game.ways : free!;
  const words =
    picked === undefined ? undefined : tellMoves(puzzle, game.space.start, ways.nth(picked).moves).join(', ');
  return (
    <>
      <Heading className={styles.goal}>
        {shown.isDone ? 'It really can’t be done.' : 'Checking every possible run…'}
      </Heading>
      <p className={styles.lead}>
        There are <b className={styles.number}>{count(shown.games)}</b> possible runs {within}. Each square is
        one run.
      </p>
      <Squares
        field={hasRule ? fields.on : fields.off!}
        label={`All ${count(fields.on.length)} runs. ${claim} ${shown.red === 0 ? 'none' : count(shown.red)} of them.`}
        own={own}
        most={300}
        isCounted
        onShow={(games, red, isDone) => setShown({ games, red, isDone })}
        {...(shown.isDone && { picked, onPick: setPicked })}
      />
      <p className={styles.score} role="status">
        {shown.isDone && (
          <>
            {own.length > 0 && 'Your run is outlined. '}
            {claim} <b data-red={shown.red > 0 || undefined}>{shown.red === 0 ? 'none' : count(shown.red)}</b>{' '}
            of them. {hasRule && why}
          </>
        )}
      </p>
      {free && (
        <p className={styles.one}>
          {words === undefined ? 'Select a square to see that run.' : `Run ${count(picked! + 1)}: ${words}.`}
        </p>
      )}
      <ButtonRow className={styles.tools} data-hidden={!shown.isDone || undefined}>
        {children}
        {free && <Button onClick={() => setHasRule(!hasRule)}>Turn the rule {hasRule ? 'off' : 'on'}</Button>}
      </ButtonRow>
    </>
  );
}
