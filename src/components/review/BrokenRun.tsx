import { useEffect, useState } from 'react';
import data from '@generated/lockstep-review/default/wrong-answers.lazy.json';
import { modelCheckSpecs, systems, defaultScenarioOf } from '../../systems/harness/index.ts';
import { exerciseOf, bugIdOf } from '../../features/review/card.ts';
import { Timeline } from '../figures/Timeline/Timeline.tsx';
import { simulateSolution, searchForCounterexample, type ShownSimulation } from '../../features/exercise/simulate.ts';
import styles from './Review.module.css';

const texts = data as Readonly<Record<string, string>>;

interface BrokenRunProps {
  readonly card: string;
  /** Whether the wrong code is the one before the change. */
  readonly isRepaired: boolean;
}

/** The shortest run in which the wrong code breaks its promise; nothing if it has no system, or if no run shows it. */
export function BrokenRun({ card, isRepaired }: BrokenRunProps) {
  const [shown, setShown] = useState<ShownSimulation>();
  useEffect(() => {
    const text = texts[bugIdOf(card)];
    if (text === undefined) return;
    const exercise = exerciseOf(card);
    const system = systems.find((system) => system.exercise === exercise);
    const hasOrders = modelCheckSpecs.some((orders) => orders.exercise === exercise);
    let show = () => {};
    const stop = searchForCounterexample(
      exercise,
      { [exercise]: text },
      system && defaultScenarioOf(system),
      hasOrders,
      {
        onPass: () => {},
        onCounterexample: (act) =>
          (show = simulateSolution(exercise, act.solutions!, act, (run) => setShown({ ...act, run }))),
      },
    );
    return () => {
      stop();
      show();
    };
  }, [card]);
  if (shown?.run.judgement.kind !== 'broken') return null;
  return (
    <section className={styles.run}>
      <h2>{isRepaired ? 'What the old code did' : 'What this code does'}</h2>
      <p>{shown.run.judgement.sentence}</p>
      <Timeline
        isQuiet
        trace={shown.run.trace}
        title="A run that violates the guarantee"
        at={shown.run.trace.events.at(-1)?.at}
      />
    </section>
  );
}
