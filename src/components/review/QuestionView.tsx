import { WithCode } from '../ui/WithCode.tsx';
import { useMemo, useRef, useState } from 'react';
import { hashOf } from '../../features/review/card.ts';
import { generateQuestion, type QuestionGenerator } from '../../features/review/question.ts';
import { useNextFocus } from '../ui/useNextFocus.ts';
import {
  MultipleChoice,
  CardFeedback,
  useButtonShortcuts,
  type ReviewCardProps,
  type CardResult,
} from './CardFeedback.tsx';
import styles from './Review.module.css';

interface QuestionViewProps extends ReviewCardProps {
  readonly kind: QuestionGenerator;
  /** Seeds the generator that picks the question's numbers. */
  readonly seed: number;
}

/** A generated variation of a question from a lesson. */
export function QuestionView({ kind, seed, onAnswered, ...props }: QuestionViewProps) {
  const { facts, ask, answers, right, because } = useMemo(() => generateQuestion(kind, seed), [kind, seed]);
  const [result, setResult] = useState<CardResult>();
  const container = useRef<HTMLDivElement>(null);
  useNextFocus(container);
  useButtonShortcuts(container);
  return (
    <div ref={container}>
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
      {result ? (
        <p className={styles.verdict}>{ask}</p>
      ) : (
        <MultipleChoice
          question={ask}
          answers={answers}
          onAnswer={(answer) => {
            setResult({ isCorrect: answer === right, message: `${right}.` });
            onAnswered(answer === right);
          }}
        />
      )}
      <CardFeedback result={result} hash={hashOf(kind.id, seed)} {...props}>
        <p>
          <WithCode text={because} />
        </p>
      </CardFeedback>
    </div>
  );
}
