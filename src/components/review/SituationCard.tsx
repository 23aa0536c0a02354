import { useId, useState } from 'react';
import { useDoc, useDocsVersion } from '@docusaurus/plugin-content-docs/client';
import type { Situation, SituationChoice } from '../../features/review/situations.ts';
import { MultipleChoice, CardFeedback, useCardKeyboard, type ReviewCardProps } from './CardFeedback.tsx';
import styles from './Review.module.css';

interface SituationCardProps extends Omit<ReviewCardProps, 'deck'> {
  readonly situation: Situation;
}

/** A multiple-choice card whose explanation and lesson depend on the choice. */
export function SituationCard({ situation, onAnswered, ...props }: SituationCardProps) {
  const { constraints, question, choices } = situation;
  const { docs } = useDocsVersion();
  const { metadata } = useDoc();
  const constraintsId = useId();
  const isInLesson = !props.onNext;
  const [chosen, setChosen] = useState<SituationChoice>();
  // A lesson has several cards, and an editor in which the reader types digits.
  const container = useCardKeyboard(!isInLesson);
  const correct = choices.find(({ isCorrect }) => isCorrect)!;
  const { lesson, explanation } = chosen ?? correct;
  const doc = docs[`${lesson}/index`]!;
  return (
    <div ref={container}>
      <p id={constraintsId}>{constraints}</p>
      {chosen ? (
        <p className={styles.verdict} tabIndex={-1} data-next={isInLesson || undefined}>
          {question}
        </p>
      ) : (
        <MultipleChoice
          question={question}
          Heading={isInLesson ? 'h3' : 'h2'}
          describedBy={constraintsId}
          answers={choices.map(({ answer }) => answer)}
          onAnswer={(answer) => {
            setChosen(choices.find((choice) => choice.answer === answer));
            onAnswered(answer === correct.answer);
          }}
        />
      )}
      <CardFeedback
        result={chosen && { isCorrect: chosen === correct, message: `You chose: ${chosen.answer}.` }}
        deck={doc.id === metadata.id ? {} : { lesson: { title: doc.title, to: `/${lesson}/` } }}
        {...props}
      >
        <p>{explanation}</p>
        {chosen !== correct && (
          <>
            <p className={styles.verdict}>The answer: {correct.answer}.</p>
            <p>{correct.explanation}</p>
          </>
        )}
      </CardFeedback>
    </div>
  );
}
