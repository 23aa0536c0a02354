import { TextWithCode } from '../ui/TextWithCode.tsx';
import { useMemo, useState } from 'react';
import { cardUrlHash } from '../../features/course/card-link.ts';
import { generateQuestion, type QuestionGenerator } from '../../features/review/generate-question.ts';
import {
  MultipleChoice,
  CardFeedback,
  useCardKeyboard,
  type ReviewCardProps,
  type CardAnswerResult,
} from './CardFeedback.tsx';
import styles from './Review.module.css';

interface QuestionCardProps extends ReviewCardProps {
  readonly kind: QuestionGenerator;
  /** Seeds the generator that picks the question's numbers. */
  readonly seed: number;
}

/** A generated variation of a question from a lesson. */
export function QuestionCard({ kind, seed, onAnswered, ...props }: QuestionCardProps) {
  const { facts, question, answers, right, explanation } = useMemo(
    () => generateQuestion(kind, seed),
    [kind, seed],
  );
  const [result, setResult] = useState<CardAnswerResult>();
  const container = useCardKeyboard();
  return (
    <div ref={container}>
      <table className={styles.facts}>
        <tbody>
          {facts.map(([label, value]) => (
            <tr key={label}>
              <th scope="row">{label}</th>
              <td>{value}</td>
            </tr>
          ))}
        </tbody>
      </table>
      {result ? (
        <p className={styles.verdict}>{question}</p>
      ) : (
        <MultipleChoice
          question={question}
          answers={answers}
          onAnswer={(answer) => {
            setResult({ isCorrect: answer === right, message: `You chose “${answer}”.` });
            onAnswered(answer === right);
          }}
        />
      )}
      <CardFeedback result={result} hash={cardUrlHash(kind.id, seed)} {...props}>
        {!result?.isCorrect && <p className={styles.verdict}>The answer is “{right}”.</p>}
        <p>
          <TextWithCode text={explanation} />
        </p>
      </CardFeedback>
    </div>
  );
}
