import { WithCode } from '../ui/WithCode.tsx';
import { useMemo, useRef, useState } from 'react';
import { hashOf } from '../../features/review/card.ts';
import { generateQuestion, type QuestionGenerator } from '../../features/review/question.ts';
import { useNextFocus } from '../ui/useNextFocus.ts';
import { Answers, Judged, useKeys, type CardProps, type Judgement } from './Judged.tsx';
import styles from './Review.module.css';

interface QuestionViewProps extends CardProps {
  readonly kind: QuestionGenerator;
  /** Gives the question its numbers. */
  readonly seed: number;
}

/** A question from a lesson, with other numbers. */
export function QuestionView({ kind, seed, onJudged, ...props }: QuestionViewProps) {
  const { facts, ask, answers, right, because } = useMemo(() => generateQuestion(kind, seed), [kind, seed]);
  const [judgement, setJudgement] = useState<Judgement>();
  const place = useRef<HTMLDivElement>(null);
  useNextFocus(place);
  useKeys(place);
  return (
    <div ref={place}>
      <table className={styles.facts}>
        <tbody>
          {facts.map(([who, what]) => (
            <tr key={who}>
              <th scope="row">{who}</th>
              <td>{what}</td>
            </tr>
          ))}
        </tbody>
      </table>
      {judgement ? (
        <p className={styles.verdict}>{ask}</p>
      ) : (
        <Answers
          question={ask}
          answers={answers}
          onAnswer={(answer) => {
            setJudgement({ right: answer === right, said: `${right}.` });
            onJudged(answer === right);
          }}
        />
      )}
      <Judged judgement={judgement} hash={hashOf(kind.id, seed)} {...props}>
        <p>
          <WithCode text={because} />
        </p>
      </Judged>
    </div>
  );
}
