import { useEffect, useRef, useState, type ComponentType } from 'react';
import { loadErrorAdvice } from '../../../features/progress/local-server-info.ts';
import type { DiagramCase, Diagram } from '../../../figures/diagram/diagram.ts';
import type { InjectedFault } from '../../../figures/diagram/fault-injection.ts';
import type * as Runner from '../../../features/exercise/run-saved-in-diagram.ts';
import type { DiagramRunResult, DiagramSolutionRun } from '../../../features/exercise/run-in-diagram.ts';

/** What a diagram needs from Docusaurus and the sandbox. It's passed in, so that a diagram also renders without them. */
export interface DiagramHostServices {
  readonly Link: ComponentType<{ readonly to: string; readonly children: string }>;
  /** Whether the reader followed a link that runs their solution in this diagram. */
  readonly startsWithSolution?: boolean;
  loadRunner(): Promise<typeof Runner>;
}

const notLoaded = `The code that runs your solution didn’t load. ${loadErrorAdvice()}`;

/**
 * Runs the current case with the learner's solution while that option is on. An error turns the option off.
 */
export function useSolutionRun(
  diagram: Diagram,
  diagramCase: DiagramCase,
  faults: readonly InjectedFault[],
  site: DiagramHostServices | undefined,
  restart: () => void,
) {
  const [isWanted, setWanted] = useState(false);
  // Not the initial state, because the diagram needs a frame to show while the sandbox runs.
  useEffect(() => void (site?.startsWithSolution && setWanted(true)), [site]);
  const [problem, setProblem] = useState<string>();
  const [last, setLast] = useState<{
    diagramCase: DiagramCase;
    faults: readonly InjectedFault[];
    run: DiagramSolutionRun;
  }>();
  const isAvailable = diagramCase.system === diagram.solution?.system;
  const isOn = isWanted && isAvailable;
  const latestRestart = useRef(restart);
  latestRestart.current = restart;

  useEffect(() => {
    if (!isOn || !site) return;
    let isCanceled = false;
    let stop = () => {};
    function onResult(result: DiagramRunResult) {
      if (isCanceled) return;
      if ('steps' in result) return setLast({ diagramCase, faults, run: result });
      setProblem(result.problem);
      setWanted(false);
      latestRestart.current();
    }
    site
      .loadRunner()
      .then(({ prepareSavedSolutionRun }) => prepareSavedSolutionRun({ diagram, diagramCase, faults }))
      .then(
        (start) => {
          if (!isCanceled) stop = start(onResult);
        },
        () => onResult({ problem: notLoaded }),
      );
    return () => {
      isCanceled = true;
      stop();
    };
  }, [isOn, site, diagram, diagramCase, faults]);

  return {
    isAvailable,
    isOn,
    problem,
    /** Undefined while it's off or still running. */
    run: isOn && last?.diagramCase === diagramCase && last.faults === faults ? last.run : undefined,
    toggle() {
      if (!isAvailable) return;
      setWanted(!isWanted);
      setProblem(undefined);
      setLast(undefined);
      restart();
    },
  };
}

export type SolutionRunState = ReturnType<typeof useSolutionRun>;
