import { Suspense, useRef, useState } from 'react';
import { WithCode } from '../ui/WithCode.tsx';
import { hashOf, guaranteeChoices, type ReviewCard } from '../../features/review/card.ts';
import { DiffLines } from '../progress/History/DiffLines.tsx';
import { late } from '../ui/lazy.ts';
import { Button, ButtonRow } from '../ui/Button.tsx';
import { useNextFocus } from '../ui/useNextFocus.ts';
import { Answers, Judged, useKeys, type CardProps, type Judgement } from './Judged.tsx';
import styles from './Review.module.css';

const BrokenRun = late(() =>
  import(/* webpackChunkName: "lockstep-broken-run" */ './BrokenRun.tsx').then(({ BrokenRun }) => BrokenRun),
);

/** A pull request, the two questions about it, and the reason. */
export function CardView({ card, onJudged, ...props }: CardProps & { readonly card: ReviewCard }) {
  const { breaks } = card;
  const [isRefused, setIsRefused] = useState(false);
  const [judgement, setJudgement] = useState<Judgement>();
  const place = useRef<HTMLDivElement>(null);
  useNextFocus(place);
  useKeys(place);

  function judge(right: boolean, said: string) {
    setJudgement({ right, said });
    onJudged(right);
  }
  return (
    <div ref={place}>
      <p>A colleague has asked you to review this change. Would you approve it?</p>
      {/* Wide code scrolls, so the keyboard must be able to reach it. */}
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex */}
      <div className={styles.code} tabIndex={0} role="group" aria-label="Proposed change">
        <DiffLines lines={card.lines} />
      </div>
      <details className={styles.points}>
        <summary>What this code must guarantee</summary>
        <ul>
          {props.deck.points.map((point) => (
            <li key={point} dangerouslySetInnerHTML={{ __html: point }} />
          ))}
        </ul>
      </details>
      {!judgement && !isRefused && (
        <ButtonRow className={styles.answers}>
          <Button
            data-next
            data-key="a"
            onClick={() =>
              judge(
                !breaks,
                breaks ? 'This change violates a guarantee.' : 'This change keeps every guarantee.',
              )
            }
          >
            Approve <kbd>A</kbd>
          </Button>
          <Button
            data-key="r"
            onClick={() => (breaks ? setIsRefused(true) : judge(false, 'This change keeps every guarantee.'))}
          >
            Request changes <kbd>R</kbd>
          </Button>
        </ButtonRow>
      )}
      {!judgement && isRefused && (
        <Answers
          question="Which guarantee does it violate?"
          answers={guaranteeChoices(card).map(asSentence)}
          onAnswer={(answer) =>
            judge(answer === asSentence(breaks!.promise), 'The change violates this guarantee:')
          }
        />
      )}
      <Judged judgement={judgement} hash={hashOf(card.id)} {...props}>
        {breaks && <p className={styles.promise}>{asSentence(breaks.promise)}</p>}
        <p>
          <WithCode text={card.because} />
        </p>
      </Judged>
      {judgement && (
        <Suspense fallback={null}>
          <BrokenRun card={card.id} isRepaired={!breaks} />
        </Suspense>
      )}
    </div>
  );
}

const asSentence = (promise: string) => `${promise[0]!.toUpperCase()}${promise.slice(1)}.`;
