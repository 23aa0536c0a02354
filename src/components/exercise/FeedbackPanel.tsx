import { Suspense, type ReactNode } from 'react';
import Link from '@docusaurus/Link';
import { drawFailure } from '../../figures/failed-call.ts';
import { explainFailure } from '../../grading/verdict/explain-failure.ts';
import type { Failure } from '../../grading/verdict/verdict.ts';
import { extractLink } from '../../grading/verdict/messages.ts';
import type { Feedback } from '../../features/exercise/feedback.ts';
import type { Blank } from '../../features/course/blanks.ts';
import { Button } from '../ui/Button.tsx';
import { late } from '../ui/lazy.ts';
import { WithCode } from '../ui/WithCode.tsx';
import { CallPicture } from './CallPicture.tsx';
import { useRoomForFigure } from './useRoomForFigure.ts';
import styles from './FeedbackPanel.module.css';

/** A whole cluster runs again for its picture. Its code is loaded together with the lab's. */
const ClusterRun = late(() =>
  import(/* webpackChunkName: "lockstep-cluster-run" */ './ClusterRun.tsx').then(
    ({ ClusterRun }) => ClusterRun,
  ),
);

interface StageProps {
  readonly id: string;
  readonly told: Feedback;
  /** Whether the code has changed since. Then all of it is grey. */
  readonly isOld: boolean;
  /** The verdict in a sentence. */
  readonly sentence: string | undefined;
  /** What has changed since the verdict was given. */
  readonly since: string | undefined;
  /** Takes the place of the reason. */
  readonly hint: string | undefined;
  readonly printed: readonly string[] | undefined;
  /** How many other points have failed. */
  readonly others: number;
  readonly onHint: () => void;
  readonly onNext: () => void;
  /** While a check runs. */
  readonly onStop: (() => void) | undefined;
  readonly onWrite: (blank: Blank) => void;
  /** The run of the code, if it takes part in a system. */
  readonly children: ReactNode;
}

/** The result pane. It shows one failure, or the next step, at a time. */
export function Stage(props: StageProps) {
  const { told, isOld, sentence, since, hint, printed, others, onHint, onNext, onStop, onWrite, children } =
    props;
  const { mood, title, why, failure, blank } = told;
  const content = useRoomForFigure();
  return (
    <section
      id={props.id}
      className={styles.stage}
      data-mood={mood}
      data-old={isOld || undefined}
      aria-label="Test result"
      data-column-start
      tabIndex={-1}
    >
      <header aria-live="polite">
        <h2 data-headline>
          {blank ? (
            <Button look="link" onClick={() => onWrite(blank)}>
              <WithCode text={title} />
            </Button>
          ) : (
            <WithCode text={title} />
          )}
        </h2>
        {hint === undefined ? (
          <p>{(since ?? why) !== undefined && <WithCode text={since ?? why!} />}</p>
        ) : (
          <p>
            <strong>Hint.</strong> <WithCode text={hint} />
          </p>
        )}
      </header>
      {/* It scrolls by itself, so the keyboard must be able to reach it. */}
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex */}
      <div className={styles.picture} role="group" aria-label="Result details" tabIndex={0}>
        <div ref={content}>
          {failure && <Told failure={failure} />}
          {/* The run goes on looking for something worse. */}
          <div hidden={failure !== undefined}>{children}</div>
          {printed && printed.length > 0 && (
            <figure className={styles.printed}>
              <figcaption>Console output</figcaption>
              <pre>{printed.join('\n')}</pre>
            </figure>
          )}
        </div>
      </div>
      <footer>
        {onStop && <Button onClick={onStop}>Stop</Button>}
        {mood !== 'holds' && !onStop && (
          <Button look="link" onClick={onHint}>
            Hint
          </Button>
        )}
        {others > 0 && (
          <Button look="link" onClick={() => onNext()}>
            Next failure ({others} more)
          </Button>
        )}
        <p role="status">{sentence}</p>
      </footer>
    </section>
  );
}

/** The picture of a failure and, for those who scroll, all that is known of it. */
function Told({ failure }: { readonly failure: Failure }) {
  const { kind, frame } = failure;
  const { way } = extractLink(failure);
  const drawn = drawFailure(failure);
  if (kind === 'does-not-compile') return frame !== undefined && <pre className={styles.frame}>{frame}</pre>;
  return (
    <>
      {way?.to.startsWith('/lab/') ? (
        <Suspense fallback={null}>
          <ClusterRun to={way.to} />
        </Suspense>
      ) : (
        drawn && <CallPicture drawn={drawn} />
      )}
      <p className={styles.whole}>
        <WithCode text={explainFailure(failure)} /> {way && <Link to={way.to}>{way.label}</Link>}
      </p>
    </>
  );
}
