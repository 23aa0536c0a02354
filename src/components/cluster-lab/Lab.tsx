import { useEffect, useMemo, useRef, useState } from 'react';
import { printScenario, type Recording } from '../../sim/index.ts';
import type { ClusterLabState } from '../../features/cluster-lab/lab-state.ts';
import type { SourcesAsWritten } from '../../grading/verdict/sources-as-written.ts';
import { indexTrace, type IndexedTrace } from '../../figures/trace-index.ts';
import { LabWorkspace } from './LabWorkspace.tsx';
import { useSaveLabToUrl } from './useSaveLabToUrl.ts';
import { useLabController } from './useLabController.ts';
import { Button } from '../ui/Button.tsx';
import { Notice } from '../ui/Notice.tsx';
import { useRunnerProblem } from '../exercise/useRunnerProblem.ts';
import styles from './Lab.module.css';

export interface LabProps {
  readonly opening: () => ClusterLabState;
  /** The learner's code, if the servers run it from the start. */
  readonly learnerCode?: SourcesAsWritten | undefined;
  /**
   * Whether the lab has its own page. It then updates the URL, and its shortcuts also work while nothing has
   * the focus.
   */
  readonly page?: boolean;
  /** Whether the reader followed a link to the lab, which then takes the focus. */
  readonly focused?: boolean;
}

/** The cluster lab: a run that the reader can inspect and change at any moment. */
export function Lab({ opening, learnerCode, page = false, focused = false }: LabProps) {
  const controller = useLabController(opening, learnerCode);
  const first = useIndexedTrace(controller.run?.recording);
  const second = useIndexedTrace(controller.other?.recording);
  useSaveLabToUrl(controller.lab, controller.own !== null, page);
  const [problem, setProblem] = useState<string>();
  useEffect(() => setProblem(controller.problem), [controller.problem]);
  const runnerProblem = useRunnerProblem();
  const script = useMemo(() => printScenario(controller.scenario), [controller.scenario]);
  const [openingScript] = useState(script);
  return (
    <div className={styles.lab} data-run-changed={script !== openingScript || undefined}>
      {controller.isPaused && (
        <Notice role="status">
          <span>
            The last run of your server on this page didn’t finish, so the lab is running the course’s code
            instead.
          </span>
          <Button onClick={controller.runLearnerCode}>Run my server anyway</Button>
        </Notice>
      )}
      {problem !== undefined && (
        <Notice role="alert">
          {controller.own !== null && problem !== runnerProblem && 'Your server: '}
          {problem} {controller.canUndo && <Button onClick={controller.undo}>Undo</Button>}
        </Notice>
      )}
      {first ? (
        <LabWorkspace {...{ controller, page, focused }} indexedTrace={first} other={second ?? null} />
      ) : (
        <p className={styles.waiting}>{problem === undefined && 'Starting the cluster…'}</p>
      )}
    </div>
  );
}

/**
 * Indexes a trace incrementally as it grows. The indexes of both branches are cached, so that switching
 * between them is fast.
 */
function useIndexedTrace(recording: Recording | undefined): IndexedTrace | undefined {
  const cache = useRef(new WeakMap<Recording, IndexedTrace>());
  const last = useRef<IndexedTrace>(undefined);
  return useMemo(() => {
    if (!recording) return undefined;
    const indexedTrace =
      cache.current.get(recording) ?? indexTrace(recording.trace, last.current, recording.until);
    cache.current.set(recording, indexedTrace);
    last.current = indexedTrace;
    return indexedTrace;
  }, [recording]);
}
