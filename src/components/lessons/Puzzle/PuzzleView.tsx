import { useEffect, useRef, useState, type ReactNode } from 'react';
import type { Puzzle } from '../../../figures/puzzles/puzzle.ts';
import { formatWithThousandsSeparators, describeMoves } from '../../../figures/puzzles/describe-moves.ts';
import type { ModelAction } from '../../../sim/model-check/global-state.ts';
import { Button, ButtonRow } from '../../ui/Button.tsx';
import { useFocusRecovery } from '../../ui/useFocusRecovery.ts';
import { useScrollReset } from '../../ui/useScrollReset.ts';
import { TextWithCode } from '../../ui/TextWithCode.tsx';
import { EmphasizedText } from './EmphasizedText.tsx';
import { ExhaustiveCheck } from './ExhaustiveCheck.tsx';
import { PuzzleBoard } from './PuzzleBoard.tsx';
import { usePuzzle, type FinishedPuzzleAttempt, type PuzzleController } from './usePuzzle.ts';
import styles from './Puzzle.module.css';

interface PuzzleViewProps {
  readonly puzzle: Puzzle;
  /** The heading level of the goal. On the home page, the goal is the page's headline. */
  readonly heading?: 'h1' | 'h2';
  /** Moves to replay automatically at the start. */
  readonly replay?: readonly ModelAction[];
  /** Rendered after the last round has been won or proved impossible. */
  readonly renderEnd?: (games: readonly FinishedPuzzleAttempt[]) => ReactNode;
  /** Extra buttons, always shown. */
  readonly children?: ReactNode;
}

/**
 * The reader controls the network and tries to violate a guarantee: first without the rule that protects it,
 * then with it.
 */
export function PuzzleView({ puzzle, heading = 'h2', replay, renderEnd, children }: PuzzleViewProps) {
  const game = usePuzzle(puzzle);
  const [isProved, setIsProved] = useState(false);
  const container = useRef<HTMLDivElement>(null);
  useReplay(game, replay);
  useFocusRecovery(container);
  useScrollReset(container, `${game.round} ${isProved}`);
  const Heading = heading;
  const round = puzzle.rounds[game.round]!;
  const isLast = game.round === puzzle.rounds.length - 1;
  const begin = (round: number) => {
    setIsProved(false);
    game.begin(round);
  };
  const nextButton = isLast ? (
    renderEnd?.(game.games)
  ) : (
    <Button variant="primary" data-next onClick={() => begin(game.round + 1)}>
      {round.next}
    </Button>
  );

  if (isProved)
    return (
      <div ref={container} className={styles.puzzle}>
        <ExhaustiveCheck {...{ game, puzzle, heading }}>
          {nextButton}
          <Button onClick={() => begin(game.round)}>Keep playing</Button>
        </ExhaustiveCheck>
      </div>
    );

  const { won, state, isEnded, statusText } = game;
  const lead = won?.why ?? (game.round === 0 ? puzzle.intro : round.power);
  return (
    <div ref={container} className={styles.puzzle}>
      <Heading className={styles.goal}>
        <EmphasizedText text={won?.headline ?? puzzle.goal} />
      </Heading>
      <p className={styles.lead}>
        <TextWithCode text={(round.power && game.round === 0 && !won ? round.power : lead) ?? ''} />
      </p>
      {round.rule && (
        <p className={styles.rule}>
          <b>The rule</b> {round.rule}
        </p>
      )}
      <PuzzleBoard
        {...{ puzzle, state }}
        isLossy={round.rules.isLossy ?? false}
        suggestedMove={game.suggestedMove}
        onMove={game.makeMove}
      >
        {won && <MoveList game={game} puzzle={puzzle} />}
      </PuzzleBoard>
      <p className={styles.said} role="status">
        {won ? '' : isEnded ? <b>{puzzle.ending(state)}</b> : statusText}
      </p>
      <ButtonRow className={styles.tools}>
        {won && nextButton}
        {game.moves.length > 0 && <Button onClick={game.undo}>Undo</Button>}
        {!won && <HelpButtons {...{ game, round }} onProof={() => setIsProved(true)} />}
        {children}
      </ButtonRow>
    </div>
  );
}

interface HelpButtonsProps {
  readonly game: PuzzleController;
  readonly round: Puzzle['rounds'][number];
  readonly onProof: () => void;
}

/** The buttons to retry, get a hint, or claim that the goal is impossible. */
function HelpButtons({ game, round, onProof }: HelpButtonsProps) {
  const { isEnded, moves } = game;
  const hasTried = isEnded || moves.length > 3 || game.games.some(({ round }) => round === game.round);
  const giveUp = () => {
    if (round.proof) return onProof();
    const { all, violating } = game.paths.count(game.space.start);
    game.showMessage(
      `It can be done: ${formatWithThousandsSeparators(violating)} of the ${formatWithThousandsSeparators(all)} possible runs reach the goal.`,
    );
  };
  return (
    <>
      {isEnded && (
        <Button variant={round.proof ? 'plain' : 'primary'} data-next onClick={() => game.begin(game.round)}>
          Try again
        </Button>
      )}
      {hasTried && !isEnded && <Button onClick={game.showHint}>Hint</Button>}
      {game.round > 0 && (
        <Button variant={hasTried && round.proof ? 'primary' : 'plain'} onClick={giveUp}>
          It can’t be done
        </Button>
      )}
    </>
  );
}

/** The reader's moves as a list. */
const MoveList = ({ game, puzzle }: { readonly game: PuzzleController; readonly puzzle: Puzzle }) => (
  <div className={styles.story}>
    <b>You</b>
    <ol>
      {describeMoves(puzzle, game.state, game.moves).map((description, index) => (
        <li key={index}>{description}</li>
      ))}
    </ol>
  </div>
);

/** Replays moves one at a time, slowly enough to follow. */
function useReplay(game: PuzzleController, moves: readonly ModelAction[] = []) {
  const latest = useRef(game);
  latest.current = game;
  const done = useRef(0);
  useEffect(() => {
    const timer = setInterval(() => {
      const move = moves[done.current];
      // The replay has ended, or the reader has made a move.
      if (!move || latest.current.moves.length !== done.current) return clearInterval(timer);
      done.current++;
      latest.current.makeMove(move);
    }, 1_100);
    return () => clearInterval(timer);
  }, [moves]);
}
