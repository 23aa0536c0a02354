import { Suspense, useState } from 'react';
import { TextWithCode } from '../ui/TextWithCode.tsx';
import { cardUrlHash } from '../../features/course/card-link.ts';
import { guaranteeChoices, type ReviewCard } from '../../features/review/card.ts';
import { highlightLine } from '../editor/code/prism.ts';
import { DiffLines } from '../progress/History/DiffLines.tsx';
import { lazyComponent } from '../ui/lazyComponent.ts';
import { ButtonRow } from '../ui/Button.tsx';
import {
  MultipleChoice,
  CardButton,
  CardFeedback,
  reveal,
  useCardKeyboard,
  type ReviewCardProps,
  type CardAnswerResult,
} from './CardFeedback.tsx';
import styles from './Review.module.css';

const CardCounterexample = lazyComponent(
  () => import(/* webpackChunkName: "lockstep-broken-run" */ './CardCounterexample.tsx'),
);

/**
 * A code review card: a diff to approve or reject, a follow-up question about the violated guarantee, and the
 * explanation.
 */
export function CodeReviewCard({
  card,
  onAnswered,
  ...props
}: ReviewCardProps & { readonly card: ReviewCard }) {
  const { violation } = card;
  const [isRejected, setIsRejected] = useState(false);
  const [result, setResult] = useState<CardAnswerResult>();
  const container = useCardKeyboard();
  const isUndecided = !result && !isRejected;

  function grade(isCorrect: boolean, message: string) {
    setResult({ isCorrect, message });
    onAnswered(isCorrect);
  }
  return (
    <div ref={container}>
      {/* The key replaces this element after a shortcut, so that the focus moves on to the next step. */}
      <p
        key={String(isUndecided)}
        className={styles.question}
        tabIndex={-1}
        data-next={isUndecided || undefined}
      >
        Approve this change if it keeps the guarantees below, including any about old events. The version that
        it replaces has never run, so judge the change on its own.
      </p>
      {/* Wide code scrolls, so the keyboard must be able to reach it. */}
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex */}
      <div className={styles.code} tabIndex={0} role="group" aria-label="Proposed change">
        <DiffLines lines={card.lines} highlight={highlightLine} />
      </div>
      <details className={styles.points}>
        <summary>What this code must guarantee</summary>
        <ul>
          {props.deck.points.map((point) => (
            <li key={point} dangerouslySetInnerHTML={{ __html: point }} />
          ))}
        </ul>
      </details>
      {isUndecided && (
        <ButtonRow className={styles.answers}>
          <CardButton
            data-key="a"
            onClick={() =>
              grade(
                !violation,
                violation
                  ? 'You approved this change, but it violates a guarantee.'
                  : 'This change keeps every guarantee.',
              )
            }
          >
            Approve <kbd>A</kbd>
          </CardButton>
          <CardButton
            data-key="r"
            onClick={() =>
              violation
                ? setIsRejected(true)
                : grade(false, 'You requested changes, but this change keeps every guarantee.')
            }
          >
            Request changes <kbd>R</kbd>
          </CardButton>
        </ButtonRow>
      )}
      {!result && isRejected && (
        <div ref={reveal} className={styles.revealed}>
          <MultipleChoice
            question="Which guarantee does it violate?"
            answers={guaranteeChoices(card).map(asSentence)}
            onAnswer={(answer) =>
              answer === asSentence(violation!.guarantee)
                ? grade(true, 'This change violates a guarantee.')
                : grade(false, `You were right to request changes, but you chose “${answer}”`)
            }
          />
        </div>
      )}
      <CardFeedback result={result} hash={cardUrlHash(card.id)} {...props}>
        {violation && (
          <p>
            {isRejected && !result?.isCorrect ? 'The answer:' : 'With the change, this is no longer true:'}{' '}
            <q className={styles.promise}>{asSentence(violation.guarantee)}</q>
          </p>
        )}
        <p>
          <TextWithCode text={card.explanation} />
        </p>
      </CardFeedback>
      {result && (
        <Suspense fallback={null}>
          <CardCounterexample card={card.id} isFix={!violation} />
        </Suspense>
      )}
    </div>
  );
}

const asSentence = (guarantee: string) => `${guarantee[0]!.toUpperCase()}${guarantee.slice(1)}.`;
