import { useEffect, useRef, useState } from 'react';
import { scenarioOf, type AnswerSystem } from '../../systems/harness/index.ts';
import type { ExerciseId } from '../../grading/verdict/verdict.ts';
import { runHashPrefix } from '../../grading/verdict/run-link.ts';
import type { Answers } from '../../features/exercise/answers.ts';
import { readStageHash, type SharedStage } from '../../features/exercise/run-link.ts';

/** A run that a link has brought, perhaps with somebody else's code. @param onArrival gets the scenario, or nothing if every order is tried */
export function useSharedRun(
  exercise: ExerciseId,
  system: AnswerSystem | undefined,
  onArrival: (scenario: string | undefined) => void,
) {
  const [theirs, setTheirs] = useState<Answers>();
  const [trouble, setTrouble] = useState<string>();
  const arrive = useRef(onArrival);
  useEffect(() => {
    let isOver = false;
    const open = () => {
      if (!location.hash.startsWith(runHashPrefix)) return;
      readStageHash(location.hash).then(
        (link) => {
          if (isOver) return;
          if (link.answers && !Object.hasOwn(link.answers, exercise))
            return setTrouble('The run in this link was not opened: its code is for a different exercise.');
          arrive.current(system && !link.orders ? scenarioIn(link, system) : undefined);
          setTheirs(link.answers);
          setTrouble(undefined);
        },
        (error: Error) => isOver || setTrouble(error.message),
      );
    };
    open();
    addEventListener('hashchange', open);
    return () => {
      isOver = true;
      removeEventListener('hashchange', open);
    };
  }, [exercise, system]);
  return {
    theirs,
    trouble,
    /** Shows the reader's own code again. A reload must not open the link again. */
    leave() {
      setTheirs(undefined);
      history.replaceState(history.state, '', location.pathname);
    },
  };
}

function scenarioIn({ scenario, on = [], seed = 0 }: SharedStage, system: AnswerSystem): string {
  const switches = system.faults.map((fault, nth) => on[nth] ?? fault.on === true);
  return withSeed(scenario ?? scenarioOf(system, switches), seed);
}

/** @param seed 0 keeps that of the scenario */
export const withSeed = (scenario: string, seed: number): string =>
  seed === 0 ? scenario : scenario.replace(/^seed \d+/m, `seed ${seed}`);
