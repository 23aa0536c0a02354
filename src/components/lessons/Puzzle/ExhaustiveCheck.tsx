import { useMemo, useState, type ReactNode } from 'react';
import type { Puzzle } from '../../../figures/puzzles/puzzle.ts';
import { formatWithThousandsSeparators, describeMoves } from '../../../figures/puzzles/describe-moves.ts';
import { createStateSpace } from '../../../sim/model-check/state-space.ts';
import { createPathCounter } from '../../../sim/model-check/count-paths.ts';
import { Button, ButtonRow } from '../../ui/Button.tsx';
import { PassFailGrid } from './PassFailGrid.tsx';
import type { PuzzleController } from './usePuzzle.ts';
import styles from './Puzzle.module.css';

interface ExhaustiveCheckProps {
  readonly game: PuzzleController;
  readonly puzzle: Puzzle;
  readonly heading: 'h1' | 'h2';
  /** Buttons that appear when the check has finished. */
  readonly children: ReactNode;
}

/** Animates an exhaustive check of every possible run, to show that none violates the guarantee. */
export function ExhaustiveCheck({ game, puzzle, heading: Heading, children }: ExhaustiveCheckProps) {
  const { proof } = puzzle.rounds[game.round]!;
  const { claim, why, within, without } = proof!;
  const [shown, setShown] = useState({ games: 0, red: 0, isDone: false });
  const [hasRule, setHasRule] = useState(true);
  const [picked, setPicked] = useState<number>();
  const pathsWithoutRule = useMemo(() => without && createPathCounter(createStateSpace(without)), [without]);
  const results = useMemo(
    () => ({ on: game.paths.field(), off: pathsWithoutRule?.field() }),
    [game.paths, pathsWithoutRule],
  );
  const readerRuns = useMemo(() => {
    const played = game.games
      .filter(({ round }) => round === game.round)
      .map(({ moves }) => game.paths.numberOf(moves));
    return [...new Set(played)];
  }, [game]);
  const paths = hasRule ? game.paths : pathsWithoutRule!;
  const conclusion = hasRule ? 'It really can’t be done.' : 'Without the rule, it can be done.';
  const description =
    picked === undefined
      ? undefined
      : describeMoves(puzzle, game.space.start, paths.nth(picked).actions).join(', ');
  return (
    <>
      <Heading className={styles.goal}>{shown.isDone ? conclusion : 'Checking every possible run…'}</Heading>
      <p className={styles.lead}>
        There are <b className={styles.number}>{formatWithThousandsSeparators(shown.games)}</b> possible runs{' '}
        {within}. Each square is one run.
      </p>
      <PassFailGrid
        failures={hasRule ? results.on : results.off!}
        label={`All ${formatWithThousandsSeparators(results.on.length)} runs. ${claim} ${shown.red === 0 ? 'none' : formatWithThousandsSeparators(shown.red)} of them.`}
        outlined={readerRuns}
        maxHeight={300}
        appearsGradually
        onProgress={(games, red, isDone) => setShown({ games, red, isDone })}
        {...(shown.isDone && { picked, onPick: setPicked })}
      />
      <p className={styles.score} role="status">
        {shown.isDone && (
          <>
            {readerRuns.length > 0 && 'Your run is outlined. '}
            {claim}{' '}
            <b data-red={shown.red > 0 || undefined}>
              {shown.red === 0 ? 'none' : formatWithThousandsSeparators(shown.red)}
            </b>{' '}
            of them. {hasRule && why}
          </>
        )}
      </p>
      {pathsWithoutRule && (
        <p className={styles.one}>
          {description === undefined
            ? 'Select a square to see that run.'
            : `Run ${formatWithThousandsSeparators(picked! + 1)}: ${description}.`}
        </p>
      )}
      <ButtonRow className={styles.tools} data-hidden={!shown.isDone || undefined}>
        {children}
        {pathsWithoutRule && (
          <Button onClick={() => setHasRule(!hasRule)}>Turn the rule {hasRule ? 'off' : 'on'}</Button>
        )}
      </ButtonRow>
    </>
  );
}
