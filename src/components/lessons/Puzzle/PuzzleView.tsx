import { useEffect, useRef, useState, type ReactNode } from 'react';
import type { Puzzle } from '../../../puzzles/puzzle.ts';
import { codeOf } from '../../../puzzles/encode-game.ts';
import { count, tellMoves } from '../../../puzzles/describe-moves.ts';
import type { ModelAction } from '../../../sim/model-check/global-state.ts';
import { Button, ButtonRow } from '../../ui/Button.tsx';
import { CopiedLink, copyLink, type Copied } from '../../ui/CopiedLink.tsx';
import { useNextFocus } from '../../ui/useNextFocus.ts';
import { useTop } from '../../ui/useScrollReset.ts';
import { WithCode } from '../../ui/WithCode.tsx';
import { Emphasised } from './Emphasised.tsx';
import { Proof } from './Proof.tsx';
import { Table } from './Table.tsx';
import { usePuzzle, type PlayedGame, type PuzzleGame } from './usePuzzle.ts';
import styles from './Puzzle.module.css';

export interface PuzzleViewProps {
  readonly puzzle: Puzzle;
  /** The level of its goal, which changes: on the home page it is the headline. */
  readonly heading?: 'h1' | 'h2';
  /** Moves that play by themselves first. */
  readonly replay?: readonly ModelAction[];
  /** Makes a link to a game of the first round. Without it, there is none. */
  readonly linkTo?: (code: string) => string;
  /** What comes after the last round, when it is won or proved impossible. */
  readonly after?: (games: readonly PlayedGame[]) => ReactNode;
  /** Further buttons, at any time. */
  readonly children?: ReactNode;
}

/** The reader is the network, and tries to violate a guarantee: first without the rule that protects it, then with it. */
export function PuzzleView({ puzzle, heading = 'h2', replay, linkTo, after, children }: PuzzleViewProps) {
  const game = usePuzzle(puzzle);
  const [isProved, setIsProved] = useState(false);
  const place = useRef<HTMLDivElement>(null);
  useReplay(game, replay);
  useNextFocus(place);
  useTop(place, `${game.round} ${isProved}`);
  const Heading = heading;
  const round = puzzle.rounds[game.round]!;
  const isLast = game.round === puzzle.rounds.length - 1;
  const begin = (round: number) => {
    setIsProved(false);
    game.begin(round);
  };
  const onwards = isLast ? (
    after?.(game.games)
  ) : (
    <Button look="primary" data-next onClick={() => begin(game.round + 1)}>
      {round.next}
    </Button>
  );

  if (isProved)
    return (
      <div ref={place} className={styles.puzzle}>
        <Proof {...{ game, puzzle, heading }}>
          {onwards}
          <Button onClick={() => begin(game.round)}>Keep playing</Button>
        </Proof>
      </div>
    );

  const { won, at, isEnded, said } = game;
  const lead = won?.why ?? (game.round === 0 ? puzzle.story : round.power);
  return (
    <div ref={place} className={styles.puzzle}>
      <Heading className={styles.goal}>
        <Emphasised text={won?.headline ?? puzzle.goal} />
      </Heading>
      <p className={styles.lead}>
        <WithCode text={(round.power && game.round === 0 && !won ? round.power : lead) ?? ''} />
      </p>
      {round.rule && !won && (
        <p className={styles.rule}>
          <b>The rule</b> {round.rule}
        </p>
      )}
      <Table
        {...{ puzzle, at }}
        isLossy={round.rules.isLossy ?? false}
        advised={game.advised}
        onMove={game.make}
      >
        {won && <Story game={game} puzzle={puzzle} />}
      </Table>
      <p className={styles.said} role="status">
        {won ? '' : isEnded ? <b>{puzzle.ending(at)}</b> : said}
      </p>
      <ButtonRow className={styles.tools}>
        {won && onwards}
        {won && game.round === 0 && linkTo && <Share code={codeOf(game.space, game.moves)} linkTo={linkTo} />}
        {game.moves.length > 0 && <Button onClick={game.undo}>Undo</Button>}
        {!won && <Tools {...{ game, round }} onProof={() => setIsProved(true)} />}
        {children}
      </ButtonRow>
    </div>
  );
}

interface ToolsProps {
  readonly game: PuzzleGame;
  readonly round: Puzzle['rounds'][number];
  readonly onProof: () => void;
}

/** A reader who has tried may ask for help, or say that it is impossible. Which is true is the question. */
function Tools({ game, round, onProof }: ToolsProps) {
  const { isEnded, moves } = game;
  const hasTried = isEnded || moves.length > 3 || game.games.some(({ round }) => round === game.round);
  const giveUp = () => {
    if (round.proof) return onProof();
    const { all, broken } = game.ways.count(game.space.start);
    game.say(`It can be done: ${count(broken)} of the ${count(all)} possible runs reach the goal.`);
  };
  return (
    <>
      {isEnded && (
        <Button look={round.proof ? 'plain' : 'primary'} data-next onClick={() => game.begin(game.round)}>
          Try again
        </Button>
      )}
      {hasTried && !isEnded && <Button onClick={game.advise}>Hint</Button>}
      {game.round > 0 && (
        <Button look={hasTried && round.proof ? 'primary' : 'plain'} onClick={giveUp}>
          It can’t be done
        </Button>
      )}
    </>
  );
}

/** What the reader did, as a list: the picture to share. */
const Story = ({ game, puzzle }: { readonly game: PuzzleGame; readonly puzzle: Puzzle }) => (
  <div className={styles.story}>
    <b>You</b>
    <ol>
      {tellMoves(puzzle, game.at, game.moves).map((words, nth) => (
        <li key={nth}>{words}</li>
      ))}
    </ol>
  </div>
);

function Share({ code, linkTo }: { readonly code: string; readonly linkTo: (code: string) => string }) {
  const [copied, setCopied] = useState<Copied>();
  return (
    <>
      <Button onClick={() => void copyLink(async () => linkTo(code), 'a replay of your run').then(setCopied)}>
        Copy a link
      </Button>
      <CopiedLink copied={copied} label="Link to this run" className={styles.copied} />
    </>
  );
}

/** Plays moves one after another, as slowly as one can follow. */
function useReplay(game: PuzzleGame, moves: readonly ModelAction[] = []) {
  const latest = useRef(game);
  latest.current = game;
  const done = useRef(0);
  useEffect(() => {
    const timer = setInterval(() => {
      const move = moves[done.current];
      // The reader has taken over, or it is over.
      if (!move || latest.current.moves.length !== done.current) return clearInterval(timer);
      done.current++;
      latest.current.make(move);
    }, 1_100);
    return () => clearInterval(timer);
  }, [moves]);
}
