import { useEffect, useMemo, useRef, useState, type ReactNode } from 'react';
import {
  conditionAutocompletions,
  evaluateDuplicateCheckSource,
  normalizeConditionSource,
  withoutLastToken,
  type ConditionSandboxOutput,
  type DuplicateCheckEvaluation,
} from '../../figures/puzzles/evaluate-condition.ts';
import {
  modelCheckCondition,
  type PaymentCounterexample,
  type ConditionModelCheckResult,
} from '../../figures/puzzles/model-check-condition.ts';
import { paymentModelBounds } from '../../figures/puzzles/payment-puzzle.ts';
import {
  paymentModel,
  noDuplicateCheck,
  duplicateCheckById,
  type DuplicateCheck,
  type PaymentMessage,
} from '../../figures/puzzles/payment-model.ts';
import { formatWithThousandsSeparators } from '../../figures/puzzles/describe-moves.ts';
import { runProgram } from '../../grading/sandbox/lazy-client.ts';
import type { ModelAction } from '../../sim/model-check/global-state.ts';
import { createStateSpace } from '../../sim/model-check/state-space.ts';
import { createPathCounter } from '../../sim/model-check/count-paths.ts';
import { EmphasizedText } from '../lessons/Puzzle/EmphasizedText.tsx';
import { PassFailGrid } from '../lessons/Puzzle/PassFailGrid.tsx';
import { Button, ButtonRow } from '../ui/Button.tsx';
import { IdempotencyLessonLink } from './IdempotencyLessonLink.tsx';
import { useDelayedFlag } from '../ui/useDelayedFlag.ts';
import styles from './DedupConditionEditor.module.css';

type Moves = readonly ModelAction<PaymentMessage>[];

interface DedupConditionEditorProps {
  readonly line: string;
  readonly onLine: (line: string) => void;
  /** The moves with which the reader made the bank pay twice. */
  readonly counterexample: Moves;
  readonly onWatch: (condition: DuplicateCheck, moves: Moves) => void;
  readonly onTryCrash: (condition: DuplicateCheck) => void;
}

/**
 * The condition is checked only after a pause in typing, so that incomplete input isn't reported as an error.
 */
const debounceMs = 350;

/**
 * Lets the reader type the bank's deduplication condition, and checks it against every message interleaving.
 */
export function DedupConditionEditor({
  line,
  onLine,
  counterexample,
  onWatch,
  onTryCrash,
}: DedupConditionEditorProps) {
  const start = useMemo(
    () => ({ condition: noDuplicateCheck, ...modelCheckCondition(noDuplicateCheck, counterexample) }),
    [counterexample],
  );
  const [result, setResult] = useState<
    ConditionModelCheckResult & { condition: DuplicateCheck; message?: string }
  >(start);
  const [feedback, setFeedback] = useState('Type a condition, or click the suggestions.');
  const [failureCount, setFailureCount] = useState(0);
  const failedAttempts = useRef(new Set<string>());
  const isDone = result.counterexample === undefined;
  const input = useRef<HTMLInputElement>(null);
  const readerRuns = useMemo(
    () => [
      createPathCounter(createStateSpace(paymentModel(duplicateCheckById, paymentModelBounds))).numberOf(
        counterexample,
      ),
    ],
    [counterexample],
  );
  // The delay lets the reader see the grid turn red.
  const showsFailures = useDelayedFlag(true, 500);
  const allPassing = useMemo(() => new Uint8Array(start.violations.length), [start]);

  // Preload the sandbox while the reader reads.
  useEffect(() => {
    void evaluateDuplicateCheckSource('true', runInSandbox);
    if (matchMedia('(hover: hover)').matches) input.current!.focus({ preventScroll: true });
  }, []);

  useEffect(() => {
    let isStale = false;
    const onParsed = (reading: DuplicateCheckEvaluation) => {
      if (isStale) return;
      if (reading.kind !== 'condition')
        return setFeedback(reading.message || 'Type a condition, or click the suggestions.');
      const next = tryCheckCondition(reading.condition, counterexample);
      if (typeof next === 'string') return setFeedback(next);
      const { counterexample: failingRun } = next;
      if (failingRun) failedAttempts.current.add(next.violations.join(''));
      setResult({
        ...next,
        condition: reading.condition,
        ...(failingRun && {
          message: reading.valueOf(failingRun.failingInput.payment, failingRun.failingInput.paid),
        }),
      });
      setFeedback(failingRun ? feedbackFor(failingRun, failedAttempts.current.size) : '');
    };
    const timer = setTimeout(
      () => void evaluateDuplicateCheckSource(line, runInSandbox).then(onParsed),
      debounceMs,
    );
    return () => {
      isStale = true;
      clearTimeout(timer);
    };
  }, [line, counterexample]);

  const { prefixLength, words } = conditionAutocompletions(line);
  return (
    <div className={styles.write} data-done={isDone || undefined}>
      <h1>
        <EmphasizedText text={isDone ? 'Your bank *never pays twice.*' : 'Write the fix.'} />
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
          <Code {...{ result, isDone }}>
            <input
              ref={input}
              data-next={!isDone || undefined}
              value={isDone ? normalizeConditionSource(line) : line}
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
                  // Keeps a phone's on-screen keyboard closed.
                  onPointerDown={(event) => event.preventDefault()}
                  onClick={() => onLine(line.slice(0, line.length - prefixLength) + word)}
                >
                  {word}
                </Button>
              ))}
              {line !== '' && (
                <Button
                  aria-label="Delete the last word"
                  onPointerDown={(event) => event.preventDefault()}
                  onClick={() => onLine(withoutLastToken(line))}
                >
                  ⌫
                </Button>
              )}
            </ButtonRow>
          )}
          <p className={styles.said} role="status">
            <EmphasizedText text={feedback} />
          </p>
        </div>
        {result.counterexample ? (
          <FailingRun
            counterexample={result.counterexample}
            condition={result.condition}
            onWatch={result.message === undefined ? undefined : onWatch}
          />
        ) : (
          <div className={styles.end}>
            <IdempotencyLessonLink />
            <Button onClick={() => onTryCrash(result.condition)}>Now try crashing the bank</Button>
          </div>
        )}
      </div>
      <PassFailGrid
        failures={showsFailures ? result.violations : allPassing}
        label={`${formatWithThousandsSeparators(failureCount)} of ${formatWithThousandsSeparators(result.violations.length)} runs fail.`}
        outlined={readerRuns}
        maxHeight={120}
        onProgress={(_, red) => setFailureCount(red)}
      />
      <p className={styles.reds}>
        {failureCount === 0 ? (
          <>
            <b>All {formatWithThousandsSeparators(result.violations.length)} runs pass</b>, with two payments,
            three attempts each and one duplicated message.
          </>
        ) : (
          <>
            <b data-red>{formatWithThousandsSeparators(failureCount)}</b> of{' '}
            {formatWithThousandsSeparators(result.violations.length)} runs fail.
          </>
        )}
      </p>
    </div>
  );
}

/** The bank's code, annotated with its variables' values right before the bug. */
function Code({
  result,
  isDone,
  children,
}: {
  readonly result: ConditionModelCheckResult & { message?: string };
  readonly isDone: boolean;
  readonly children: ReactNode;
}) {
  const { counterexample, message } = result;
  const mark = (text: string | undefined) => !isDone && text !== undefined && <mark>{text}</mark>;
  return (
    <pre>
      <code>
        <span>
          const paid = []; {mark(counterexample && `[${counterexample.failingInput.paid.join(', ')}]`)}
        </span>
        <span> </span>
        <span>
          {'function receive(payment) { '}
          {mark(
            counterexample &&
              `{ id: ${counterexample.failingInput.payment.id}, euros: ${counterexample.failingInput.payment.euros} }`,
          )}
        </span>
        <span data-hit={counterexample?.violation === 'never' || undefined}>
          {'  if ('}
          {children}
          {") return 'Done'; "}
          {mark(message)}
        </span>
        <span> </span>
        <span data-hit={counterexample?.violation === 'twice' || undefined}>
          {"  transfer('Ben', payment.euros);"}
        </span>
        <span>{'  paid.push(payment.id);'}</span>
        <span>{"  return 'Done';"}</span>
        <span>{'}'}</span>
      </code>
    </pre>
  );
}

interface FailingRunProps {
  readonly counterexample: PaymentCounterexample;
  readonly condition: DuplicateCheck;
  readonly onWatch: ((condition: DuplicateCheck, moves: Moves) => void) | undefined;
}

/** Lists the steps of a failing run. */
function FailingRun({ counterexample, condition, onWatch }: FailingRunProps) {
  return (
    <div className={styles.story}>
      <h2>{counterexample.kind === 'own' ? 'Your run' : 'The shortest failing run'}</h2>
      <ol className="clean-list">
        {counterexample.steps.map(({ move, result }, index) => (
          <li key={index}>
            {move}
            {result && <b>{result}</b>}
          </li>
        ))}
      </ol>
      {onWatch && counterexample.kind !== 'third payment' && (
        <Button onClick={() => onWatch(condition, counterexample.actions)}>Replay this run</Button>
      )}
    </div>
  );
}

function tryCheckCondition(
  condition: DuplicateCheck,
  counterexample: Moves,
): ConditionModelCheckResult | string {
  try {
    return modelCheckCondition(condition, counterexample);
  } catch (error) {
    return `The bank crashes: ${(error as Error).message}.`;
  }
}

function feedbackFor({ kind, violation }: PaymentCounterexample, failedAttempts: number): string {
  const hint =
    failedAttempts > 2 ? ' Look at the highlighted values: has this payment ID been paid before?' : '';
  if (kind === 'third payment') return `All of these runs pass, but *a third payment* breaks it.${hint}`;
  if (violation === 'never') return `Now the bank *skips a valid payment.*${hint}`;
  return kind === 'own'
    ? `The bank still pays twice in your run.${hint}`
    : `That fixes your run, but *another run still fails.*${hint}`;
}

/** Runs the condition like all other learner code: in a worker without network access. */
const runInSandbox = (program: string): Promise<ConditionSandboxOutput> =>
  new Promise((resolve) => {
    let printed = '';
    runProgram({ files: { '/line.ts': program }, entry: '/line.ts' }, (event) => {
      if (event.kind === 'console') printed += event.entries.map(({ text }) => text).join('');
      if (event.kind !== 'ended') return;
      const { end } = event;
      if (end.status === 'finished') resolve({ printed });
      else if (end.status === 'unavailable') resolve({ unavailable: end.message });
      else if (end.status === 'stopped') resolve({ failed: 'other' });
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
