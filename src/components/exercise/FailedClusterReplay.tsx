import { useEffect, useState } from 'react';
import { labHashPrefix } from '../../systems/raft/lab-link.ts';
import type { Trace } from '../../sim/index.ts';
import { readLabHash } from '../../features/cluster-lab/lab-hash-codec.ts';
import { parseLabScenario } from '../../features/cluster-lab/parse-lab-scenario.ts';
import { selectEngineFactory } from '../../features/cluster-lab/select-engine.ts';
import { solutionsAsGraded } from '../../features/exercise/resolve-solutions.ts';
import { raftNodeExerciseId } from '../../grading/verdict/sources-as-written.ts';
import TraceDiagram from '../figures/SequenceDiagram/TraceDiagram.tsx';
import { useIsAutoRunPaused } from '../ui/AutoRunPausedNotice.tsx';
import { openAtFault } from './openAtFault.ts';
import styles from './FeedbackPanel.module.css';
import { raftDescription } from '../../systems/raft/description/index.ts';

interface Replay {
  readonly trace: Trace;
  readonly violation: string | undefined;
}

/** Replays the cluster run of a failed test. `to` is its link to the cluster lab. */
export default function FailedClusterReplay({ to }: { readonly to: string }) {
  const [replay, setReplay] = useState<Replay | string>();
  const isPaused = useIsAutoRunPaused();
  useEffect(() => {
    if (isPaused) return setReplay('Click Check to rerun this cluster.');
    setReplay(undefined);
    return replayLink(to.slice(to.indexOf(labHashPrefix)), setReplay);
  }, [to, isPaused]);
  if (replay === undefined || typeof replay === 'string')
    return <p className={styles.whole}>{replay ?? 'Rerunning this cluster…'}</p>;
  return (
    <div ref={reveal}>
      <TraceDiagram title="The cluster in this test" description={raftDescription} {...replay} />
    </div>
  );
}

/** The replay opens below the test's history, which can fill the pane. */
function reveal(element: HTMLDivElement) {
  element.scrollIntoView({ block: 'nearest' });
  return openAtFault(element);
}

/**
 * @param onResult receives the run, or a message that says why there is none
 * @returns a function that stops the run
 */
function replayLink(hash: string, onResult: (replay: Replay | string) => void): () => void {
  let close = () => {};
  let isCanceled = false;
  const begin = async () => {
    const link = await readLabHash(hash);
    const solutions = link.usesSolution ? await solutionsAsGraded(raftNodeExerciseId) : null;
    if (isCanceled) return;
    const scenario = parseLabScenario(link.scenario);
    // A link without a time shows the end of the run.
    const { time = scenario.until ?? 0 } = link;
    const engine = selectEngineFactory(solutions)((run) => {
      if ('message' in run) return onResult(run.message);
      const { trace } = run.recording;
      const violation = run.invariants.find((status) => status.kind === 'violated');
      // The engine can run ahead, and the diagram must end where the test failed.
      const events = trace.events.filter(({ at }) => at <= time);
      onResult({ trace: { ...trace, events }, violation: violation?.message });
    });
    close = engine.close;
    engine.runUntil(scenario, time);
  };
  begin().catch((error: unknown) => onResult((error as Error).message));
  return () => {
    isCanceled = true;
    close();
  };
}
