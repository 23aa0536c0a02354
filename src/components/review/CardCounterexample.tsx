import { useEffect, useState } from 'react';
import data from '@generated/lockstep-review/default/wrong-answers.lazy.json';
import { descriptionOf, modelCheckSpecs, systems, defaultScenarioOf } from '../../systems/harness/index.ts';
import { exerciseIdOfCard, bugIdOf } from '../../features/review/card.ts';
import { isModelFailure } from '../../systems/harness/reference-fallback.ts';
import { showsCause } from '../../figures/sequence/excerpt.ts';
import TraceDiagram from '../figures/SequenceDiagram/TraceDiagram.tsx';
import {
  simulateSolution,
  searchForCounterexample,
  type ShownSimulation,
} from '../../features/exercise/simulate.ts';
import styles from './Review.module.css';

const buggySolutions = data as Readonly<Record<string, string>>;

interface CardCounterexampleProps {
  readonly card: string;
  /** Whether the card's change is a fix, so that the buggy code is the old version. */
  readonly isFix: boolean;
}

/**
 * Shows the shortest run in which a card's buggy code violates an invariant. Renders nothing if the exercise
 * has no simulated system, or if no run shows the cause.
 */
export default function CardCounterexample({ card, isFix }: CardCounterexampleProps) {
  const [shown, setShown] = useState<ShownSimulation>();
  useEffect(() => {
    const text = buggySolutions[bugIdOf(card)];
    if (text === undefined) return;
    const exercise = exerciseIdOfCard(card);
    const system = systems.find((system) => system.exercise === exercise);
    const hasModelCheck = modelCheckSpecs.some((spec) => spec.exercise === exercise);
    let stopSimulation = () => {};
    const stop = searchForCounterexample(
      exercise,
      { [exercise]: text },
      system && defaultScenarioOf(system),
      hasModelCheck,
      {
        onPass: () => {},
        onCounterexample: (counterexample) =>
          (stopSimulation = simulateSolution(exercise, counterexample.solutions!, counterexample, (run) =>
            setShown(
              showsCause(run.trace, descriptionOf(exercise))
                ? { ...counterexample, run, code: text }
                : undefined,
            ),
          )),
      },
    );
    return () => {
      stop();
      stopSimulation();
    };
  }, [card]);
  if (shown?.run.checkResult.kind !== 'violated' || isModelFailure(shown.run.checkResult.message))
    return null;
  return (
    <section className={styles.run}>
      <h2>{isFix ? 'What the old code did' : 'What this code does'}</h2>
      <TraceDiagram
        trace={shown.run.trace}
        description={descriptionOf(exerciseIdOfCard(card))}
        title="A run that violates the guarantee"
        violation={shown.run.checkResult.message}
      />
    </section>
  );
}
