import { useEffect, useMemo, useRef, useState, type ReactNode } from 'react';
import { nextWords, readLine, tidy, withoutLast, type Ran, type Reading } from '../../puzzles/condition.ts';
import { judge, type Game, type Judged } from '../../puzzles/judge.ts';
import { bounds } from '../../puzzles/payment-puzzle.ts';
import { payments, paysAlways, paysOnce, type Condition, type Message } from '../../puzzles/payment.ts';
import { count } from '../../puzzles/describe-moves.ts';
import { run } from '../../grading/sandbox/lazy-client.ts';
import type { ModelAction } from '../../sim/model-check/global-state.ts';
import { createStateSpace } from '../../sim/model-check/state-space.ts';
import { indexPaths } from '../../sim/model-check/count-paths.ts';
import { Emphasised } from '../lessons/Puzzle/Emphasised.tsx';
import { Squares } from '../lessons/Puzzle/Squares.tsx';
import { Button, ButtonRow } from '../ui/Button.tsx';
import { GoOnToLesson } from './GoOnToLesson.tsx';
import styles from './WriteTheLine.module.css';

type Moves = readonly ModelAction<Message>[];

interface WriteTheLineProps {
  readonly line: string;
  readonly onLine: (line: string) => void;
  /** The game with which the reader made the bank pay twice. */
  readonly crime: Moves;
  readonly onWatch: (condition: Condition, moves: Moves) => void;
  readonly onPlug: (condition: Condition) => void;
}

/** Half a line is no mistake, so it is read when the typing pauses. */
const pause = 350;

/** The bank without the line that had protected it, stopped right before its mistake. */
export function WriteTheLine({ line, onLine, crime, onWatch, onPlug }: WriteTheLineProps) {
  const start = useMemo(() => ({ condition: paysAlways, ...judge(paysAlways, crime) }), [crime]);
  const [judged, setJudged] = useState<Judged & { condition: Condition; says?: string }>(start);
  const [said, setSaid] = useState('Type a condition, or click the suggestions.');
  const [reds, setReds] = useState(0);
  const mistakes = useRef(new Set<string>());
  const isDone = judged.game === undefined;
  const input = useRef<HTMLInputElement>(null);
  const own = useMemo(
    () => [indexPaths(createStateSpace(payments(paysOnce, bounds))).numberOf(crime)],
    [crime],
  );
  const isRed = useIsLater();
  const green = useMemo(() => new Uint8Array(start.field.length), [start]);

  // The sandbox loads while the reader reads.
  useEffect(() => {
    void readLine('true', runInSandbox);
    if (matchMedia('(hover: hover)').matches) input.current!.focus({ preventScroll: true });
  }, []);

  useEffect(() => {
    let isStale = false;
    const take = (reading: Reading) => {
      if (isStale) return;
      if (reading.kind !== 'condition')
        return setSaid(reading.says || 'Type a condition, or click the suggestions.');
      const next = judgeSafely(reading.condition, crime);
      if (typeof next === 'string') return setSaid(next);
      const { game } = next;
      if (game) mistakes.current.add(next.field.join(''));
      setJudged({
        ...next,
        condition: reading.condition,
        ...(game && { says: reading.valueOf(game.asked.payment, game.asked.paid) }),
      });
      setSaid(game ? verdictOn(game, mistakes.current.size) : '');
    };
    const timer = setTimeout(() => void readLine(line, runInSandbox).then(take), pause);
    return () => {
      isStale = true;
      clearTimeout(timer);
    };
  }, [line, crime]);

  const { replaces, words } = nextWords(line);
  return (
    <div className={styles.write} data-done={isDone || undefined}>
      <h1>
        <Emphasised text={isDone ? 'Your bank *never pays twice.*' : 'Write the fix.'} />
      </h1>
      <p className={styles.lead}>
        {isDone ? (
          <>
            Every message order passes. You’ve written an <b>idempotent consumer</b>: however often a request
            arrives, it takes effect only once.
          </>
        ) : (
          <>
            The bank is paused right before the bug, with its variables <mark>highlighted</mark>.{' '}
            <b>When should it skip the payment?</b>
          </>
        )}
      </p>
      <div className={styles.desk}>
        <div className={styles.code}>
          <Code {...{ judged, isDone }}>
            <input
              ref={input}
              data-next={!isDone || undefined}
              value={isDone ? tidy(line) : line}
              readOnly={isDone}
              aria-label="Condition for skipping the payment"
              autoComplete="off"
              autoCapitalize="off"
              autoCorrect="off"
              spellCheck={false}
              style={{ width: `${Math.max(20, line.length + 1)}ch` }}
              onChange={({ target }) => onLine(target.value)}
            />
          </Code>
          {!isDone && (
            <ButtonRow className={styles.words} role="group" aria-label="Suggestions">
              {words.map((word) => (
                <Button
                  key={word}
                  // The keyboard of a phone need not open.
                  onPointerDown={(event) => event.preventDefault()}
                  onClick={() => onLine(line.slice(0, line.length - replaces) + word)}
                >
                  {word}
                </Button>
              ))}
              {line !== '' && (
                <Button
                  aria-label="Delete the last word"
                  onPointerDown={(event) => event.preventDefault()}
                  onClick={() => onLine(withoutLast(line))}
                >
                  ⌫
                </Button>
              )}
            </ButtonRow>
          )}
          <p className={styles.said} role="status">
            <Emphasised text={said} />
          </p>
        </div>
        {judged.game ? (
          <Shortest
            game={judged.game}
            condition={judged.condition}
            onWatch={judged.says === undefined ? undefined : onWatch}
          />
        ) : (
          <div className={styles.end}>
            <GoOnToLesson />
            <Button onClick={() => onPlug(judged.condition)}>Now try crashing the bank</Button>
          </div>
        )}
      </div>
      <Squares
        field={isRed ? judged.field : green}
        label={`${count(reds)} of ${count(judged.field.length)} runs fail.`}
        own={own}
        most={120}
        onShow={(_, red) => setReds(red)}
      />
      <p className={styles.reds}>
        {reds === 0 ? (
          <>
            <b>All {count(judged.field.length)} runs pass</b>, with two payments, three attempts each and one
            duplicated message.
          </>
        ) : (
          <>
            <b data-red>{count(reds)}</b> of {count(judged.field.length)} runs fail.
          </>
        )}
      </p>
    </div>
  );
}

/** The ten lines of the bank, with the values that it has at this moment. */
function Code({
  judged,
  isDone,
  children,
}: {
  readonly judged: Judged & { says?: string };
  readonly isDone: boolean;
  readonly children: ReactNode;
}) {
  const { game, says } = judged;
  const mark = (text: string | undefined) => !isDone && text !== undefined && <mark>{text}</mark>;
  return (
    <pre>
      <code>
        <span>const paid = []; {mark(game && `[${game.asked.paid.join(', ')}]`)}</span>
        <span> </span>
        <span>
          {'function receive(payment) { '}
          {mark(game && `{ id: ${game.asked.payment.id}, euros: ${game.asked.payment.euros} }`)}
        </span>
        <span data-hit={game?.broken === 'never' || undefined}>
          {'  if ('}
          {children}
          {") return 'Done'; "}
          {mark(says)}
        </span>
        <span> </span>
        <span data-hit={game?.broken === 'twice' || undefined}>{"  transfer('Ben', payment.euros);"}</span>
        <span>{'  paid.push(payment.id);'}</span>
        <span>{"  return 'Done';"}</span>
        <span>{'}'}</span>
      </code>
    </pre>
  );
}

interface ShortestProps {
  readonly game: Game;
  readonly condition: Condition;
  readonly onWatch: ((condition: Condition, moves: Moves) => void) | undefined;
}

/** The game that goes wrong, move by move. */
function Shortest({ game, condition, onWatch }: ShortestProps) {
  return (
    <div className={styles.story}>
      <h2>{game.is === 'own' ? 'Your run' : 'The shortest failing run'}</h2>
      <ol>
        {game.story.map(({ move, result }, nth) => (
          <li key={nth}>
            {move}
            {result && <b>{result}</b>}
          </li>
        ))}
      </ol>
      {onWatch && game.is !== 'third payment' && (
        <Button onClick={() => onWatch(condition, game.moves)}>Replay this run</Button>
      )}
    </div>
  );
}

function judgeSafely(condition: Condition, crime: Moves): Judged | string {
  try {
    return judge(condition, crime);
  } catch (error) {
    return `The bank crashes: ${(error as Error).message}.`;
  }
}

function verdictOn({ is, broken }: Game, mistakes: number): string {
  const hint = mistakes > 2 ? ' Look at the highlighted values: has this payment ID been paid before?' : '';
  if (is === 'third payment') return `All of these runs pass, but *a third payment* breaks it.${hint}`;
  if (broken === 'never') return `Now the bank *skips a valid payment.*${hint}`;
  return is === 'own'
    ? `The bank still pays twice in your run.${hint}`
    : `That fixes your run, but *another run still fails.*${hint}`;
}

/** Half a second after the first look: the reader must see what changes. */
function useIsLater(): boolean {
  const [isLater, setIsLater] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setIsLater(true), 500);
    return () => clearTimeout(timer);
  }, []);
  return isLater;
}

/** The learner's line runs where all learners' code runs: in a worker without a network. */
const runInSandbox = (program: string): Promise<Ran> =>
  new Promise((resolve) => {
    let printed = '';
    run({ files: { '/line.ts': program }, entry: '/line.ts' }, (event) => {
      if (event.kind === 'console') printed += event.entries.map(({ text }) => text).join('');
      if (event.kind !== 'ended') return;
      const { end } = event;
      if (end.how === 'finished') resolve({ printed });
      else if (end.how === 'stopped') resolve({ failed: 'other' });
      else
        resolve({
          failed:
            end.failure.kind === 'does-not-compile'
              ? 'syntax'
              : end.failure.kind === 'timed-out'
                ? 'time'
                : 'other',
        });
    });
  });
