import { useEffect, useLayoutEffect, useRef, type ReactNode } from 'react';
import {
  feedbackAboveDiagram,
  type ExerciseFeedback,
  type RunFeedback,
  type RunViolation,
} from '../../features/exercise/feedback.ts';
import type { StubBlank } from '../../features/exercise/stub-blanks.ts';
import { formatLaterFailures } from '../../grading/verdict/format-verdict.ts';
import { Button } from '../ui/Button.tsx';
import { TextWithCode } from '../ui/TextWithCode.tsx';
import { FailureDetails } from './FailureDetails.tsx';
import { useFitPaneToContent } from './useFitPaneToContent.ts';
import { useFoldedRun } from './useFoldedRun.ts';
import type { ShownHints } from './useHintsAndSolution.ts';
import styles from './FeedbackPanel.module.css';

interface FeedbackPanelProps {
  readonly id: string;
  readonly feedback: ExerciseFeedback;
  readonly run: RunFeedback | undefined;
  /** What the same code breaks in the simulation. */
  readonly violation: RunViolation | undefined;
  /** Whether `children` is a simulation that stays behind a link even if no test fails. */
  readonly foldsRun: boolean;
  /** Whether that simulation has a run to show even if it finds no violation. */
  readonly hasPassingRun: boolean;
  /** What the learner gets for solving the exercise. */
  readonly reward: ReactNode;
  /** Whether the code has changed since this feedback. The panel is then grayed out. */
  readonly isStale: boolean;
  /** Whether the learner asked for this feedback, or hasn't typed yet. */
  readonly isChecked: boolean;
  /** A one-sentence summary of the verdict. */
  readonly summary: string | undefined;
  /** A message that isn't about the code, for example that the tests have changed since the verdict. */
  readonly notice: string | undefined;
  readonly hints: ShownHints;
  readonly printed: readonly string[];
  /** Undefined if no hint can help. */
  readonly onHint: (() => void) | undefined;
  /** Defined only while a check runs. */
  readonly onStop: (() => void) | undefined;
  readonly onGoToBlank: (blank: StubBlank) => void;
  /** It takes the simulation's place, but is never folded, because it helps most when a test fails. */
  readonly playground: ReactNode;
  /** The simulation, if the exercise has one. */
  readonly children: ReactNode;
}

/** The result pane. It shows one failure, or the next step, at a time. */
export function FeedbackPanel(props: FeedbackPanelProps) {
  const { feedback, run, violation, summary, notice, printed, children } = props;
  const { onHint, onStop, onGoToBlank } = props;
  const { isOpen } = useFoldedRun('simulation');
  const isFoldable = props.foldsRun || feedback.failure !== undefined;
  const showsRun = isOpen || !isFoldable;
  const runFeedback = showsRun && !onStop ? feedbackAboveDiagram(feedback, run) : undefined;
  const {
    status,
    title,
    detail,
    test,
    failure,
    explanation,
    blank,
    laterFailures = 0,
  } = runFeedback ?? feedback;
  const isStale = runFeedback ? run?.drawn?.isStale : props.isStale;
  const isSolved = feedback.status === 'solved';
  const content = useFitPaneToContent([isSolved, run?.isPrimary].join(), props.isChecked);
  const showsViolation = showsRun && run?.drawn?.violation !== undefined;
  useLayoutEffect(() => {
    // The diagram of a violation scrolls to its ✗ instead.
    if (!showsViolation) content.current!.parentElement!.scrollTo(0, 0);
  }, [content, test, isSolved, isOpen, showsViolation]);
  return (
    <section
      id={props.id}
      className={styles.stage}
      data-feedback={status}
      data-old={isStale || undefined}
      aria-label="Test result"
      data-column-start
      tabIndex={-1}
    >
      <header aria-live="polite">
        <h2>
          {blank ? (
            <Button variant="link" onClick={() => onGoToBlank(blank)}>
              <TextWithCode text={title} />
            </Button>
          ) : (
            <TextWithCode text={title} />
          )}
        </h2>
        <p>{detail !== undefined && <TextWithCode text={detail} />}</p>
        {showsRun && run?.warning && <p>{run.warning}</p>}
        {notice !== undefined && <p className={styles.notice}>{notice}</p>}
      </header>
      {/* It scrolls separately, so it must be reachable by keyboard. */}
      <div
        className={styles.picture}
        role="group"
        aria-label="Result details"
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex
        tabIndex={0}
        data-result-details
      >
        <div ref={content} className={styles.parts}>
          {failure?.frame !== undefined && (
            // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- long lines scroll
            <pre className={styles.frame} tabIndex={0} data-fit>
              {failure.frame}
            </pre>
          )}
          {explanation && <FailureDetails key={test} explanation={explanation} />}
          {!(isOpen && isFoldable) && props.reward}
          {!props.playground && (
            <Run
              cause={run?.diagramHeadline ? undefined : violation?.cause}
              isFoldable={isFoldable}
              hasFaults={props.hasPassingRun && isSolved}
              isOffered={
                violation ? violation.isOfferedWithFailure || !failure : props.hasPassingRun && isSolved
              }
            >
              {children}
            </Run>
          )}
          {printed.length > 0 && !runFeedback && (
            <figure className={styles.printed}>
              <figcaption>Console output</figcaption>
              <pre>{printed.join('\n')}</pre>
            </figure>
          )}
          <Hints {...props.hints} {...(runFeedback && { texts: [], isExhausted: false })} />
          {laterFailures > 0 && <p className={styles.whole}>{formatLaterFailures(laterFailures)}.</p>}
          {/* Console output can be long, so the pane doesn't grow to reach a playground below it. */}
          {props.playground && (
            <div data-fit={failure && printed.length === 0 ? 'two-columns' : undefined}>
              {props.playground}
            </div>
          )}
        </div>
      </div>
      <footer>
        {onStop && <Button onClick={onStop}>Stop</Button>}
        {onHint && !onStop && (
          <Button variant="link" onClick={onHint}>
            Hint
          </Button>
        )}
        <p role="status">{summary}</p>
      </footer>
    </section>
  );
}

interface RunProps {
  readonly cause: RunViolation['cause'];
  readonly isFoldable: boolean;
  /** Whether a folded run has a link that opens it. */
  readonly isOffered: boolean;
  /** Whether the learner can select the run's faults. */
  readonly hasFaults: boolean;
  readonly children: ReactNode;
}

/**
 * The simulation has other names than a failed test, and can show another bug,
 * so below a failure it's always folded. An open run stays open while the learner edits.
 */
function Run({ cause, isFoldable, isOffered, hasFaults, children }: RunProps) {
  const { isOpen, toggle } = useFoldedRun('simulation');
  const isFolded = isFoldable && !isOpen;
  return (
    <div hidden={isFolded && !isOffered} data-run-open={(isFoldable && isOpen) || undefined}>
      {isFoldable && (
        <p className={styles.violation} data-fit data-run-toggle={isOpen || undefined}>
          <Button variant="link" aria-expanded={isOpen} onClick={toggle}>
            {isOpen ? 'Hide the simulation' : 'Show a separate simulation of your code'}
          </Button>
          {hasFaults && !isOpen && ' and inject faults.'}
        </p>
      )}
      {/* Hidden rather than unmounted, so that the counterexample search continues. */}
      <div hidden={isFolded}>
        {cause !== undefined && <p className={styles.whole}>{cause}</p>}
        {children}
      </div>
    </div>
  );
}

function Hints({ texts, isExhausted, requests }: ShownHints) {
  const list = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (requests > 0) list.current!.lastElementChild?.scrollIntoView({ block: 'nearest' });
  }, [requests]);
  return (
    <div ref={list} className={styles.hints} aria-live="polite">
      {texts.map((text) => (
        <p key={text} data-fit>
          <strong>Hint.</strong> <TextWithCode text={text} />
        </p>
      ))}
      {isExhausted && (
        <p data-fit>
          There are no more hints for this. To see the reference solution, click More, then Solution.
        </p>
      )}
    </div>
  );
}
