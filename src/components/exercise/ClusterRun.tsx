import { useEffect, useState } from 'react';
import { labHashPrefix } from '../../systems/raft/lab-link.ts';
import type { Time, Trace } from '../../sim/index.ts';
import { readLink } from '../../features/cluster-lab/link.ts';
import { readScenario } from '../../features/cluster-lab/read-scenario.ts';
import { engineFor } from '../../features/cluster-lab/engine-for.ts';
import { storedNode } from '../../features/exercise/stored.ts';
import { Run } from '../figures/Timeline/Timeline.tsx';
import { usePausedRuns } from '../ui/PausedRuns.tsx';
import styles from './FeedbackPanel.module.css';

interface Seen {
  readonly trace: Trace;
  /** What the link is about. */
  readonly at: Time;
}

/** A cluster, run again up to the moment that a link into the lab names. */
export function ClusterRun({ to }: { readonly to: string }) {
  const [seen, setSeen] = useState<Seen | string>();
  const isPaused = usePausedRuns();
  useEffect(() => {
    if (isPaused) return setSeen('Click Check to rerun this cluster.');
    setSeen(undefined);
    return runTo(to.slice(to.indexOf(labHashPrefix)), setSeen);
  }, [to, isPaused]);
  if (seen === undefined || typeof seen === 'string')
    return <p className={styles.whole}>{seen ?? 'Rerunning this cluster…'}</p>;
  return <Run isQuiet isLow title="The cluster in this test" {...seen} />;
}

/** @returns a function that stops the run */
function runTo(hash: string, tell: (seen: Seen | string) => void): () => void {
  let close = () => {};
  let isLeft = false;
  const begin = async () => {
    const link = await readLink(hash);
    const own = link.own ? storedNode() : null;
    if (isLeft) return;
    if (own === undefined)
      return tell(
        'This run needs your Raft server, but this browser has no saved solution for that exercise.',
      );
    const scenario = readScenario(link.scenario);
    // A run in which nothing broke is shown at its end.
    const { time = scenario.until ?? 0 } = link;
    const engine = engineFor(own)((run) => {
      if ('sentence' in run) return tell(run.sentence);
      tell({ trace: run.recording.trace, at: time });
    });
    close = engine.close;
    engine.want(scenario, time);
  };
  begin().catch((error: unknown) => tell((error as Error).message));
  return () => {
    isLeft = true;
    close();
  };
}
