import { useDoc } from '@docusaurus/plugin-content-docs/client';
import { cardsOf, practiceSituations } from '../../features/course/core-review.ts';
import { situations } from '../../features/review/situations.ts';
import { saveCoreReviewAnswer, useCoreReviewResult } from '../progress/useCoreReviewResult.ts';
import { SituationCard } from './SituationCard.tsx';
import styles from './Review.module.css';

/** The current lesson's practice situations. The answers are stored, but don't count toward the review's score. */
export function Situations() {
  const cards = cardsOf([useDoc().metadata.id.replace(/\/index$/, '')], practiceSituations);
  const { correct, missed } = useCoreReviewResult().unscored;
  return cards.map((id, index) => (
    <div key={id} className={styles.inLesson}>
      <p className={styles.place}>
        Situation {index + 1} of {cards.length}
        {correct.includes(id) && ' · First answer: correct'}
        {missed.includes(id) && ' · First answer: incorrect'}
      </p>
      <SituationCard situation={situations[id]!} onAnswered={(right) => saveCoreReviewAnswer(id, right)} />
    </div>
  ));
}
