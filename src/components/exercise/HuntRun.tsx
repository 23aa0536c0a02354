import { useEffect, useMemo, useRef, useState } from 'react';
import { runRegisteredScenario, type ScenarioTextRun as ScenarioRun } from '../../systems/registry.ts';
import type { RunFeedback } from '../../features/exercise/feedback.ts';
import { playheadAt } from '../../figures/playhead.ts';
import { indexTrace } from '../../figures/trace-index.ts';
import { ClusterHistory } from '../figures/ClusterPlayer/ClusterHistory.tsx';
import { ClusterPlayer } from '../figures/ClusterPlayer/ClusterPlayer.tsx';
import { useClusterPlayback } from '../figures/ClusterPlayer/useClusterPlayback.ts';
import { createAnimatedStore } from '../figures/inspector/animated-store.ts';
import { Button } from '../ui/Button.tsx';
import styles from './HuntRun.module.css';

interface HuntRunProps {
  readonly text: string;
  readonly onFeedback: (feedback: RunFeedback) => void;
}

/**
 * Runs the learner's scenario on the buggy cluster. While the scenario doesn't parse, the previous run stays
 * visible.
 */
export default function HuntRun({ text, onFeedback }: HuntRunProps) {
  const last = useRef<ScenarioRun>(undefined);
  const run = useMemo(() => (last.current = tryRun(text) ?? last.current), [text]);
  const checkResult = run?.checkResult;
  useEffect(() => {
    // In a bug hunt a violation is the goal, so it isn't shown as a failure.
    const title =
      checkResult?.kind === 'broken' ? checkResult.sentence : 'No guarantee is violated in this run yet.';
    if (checkResult) onFeedback({ isPrimary: true, headline: { status: 'open', title } });
  }, [checkResult, onFeedback]);
  return run ? <Playback run={run} /> : null;
}

/** It shows the end of the run, which is the violation if there is one, until the reader moves the playhead. */
function Playback({ run: { trace, scenario, checkResult } }: { readonly run: ScenarioRun }) {
  const until = checkResult.kind === 'broken' ? 0 : (scenario.until ?? 0);
  const run = useMemo(() => indexTrace(trace, undefined, until), [trace, until]);
  const clock = useMemo(() => createAnimatedStore(playheadAt(run, run.until)), [run]);
  const element = useRef<HTMLElement>(null);
  const playback = useClusterPlayback(run, clock, element, false);
  const [isOpen, setIsOpen] = useState(false);
  return (
    <section
      ref={element}
      className={styles.run}
      aria-label="Run: Your scenario on the buggy cluster"
      data-run-open={isOpen || undefined}
    >
      <Button className={styles.toggle} look="link" aria-expanded={isOpen} onClick={() => setIsOpen(!isOpen)}>
        {isOpen ? 'Hide the run' : 'Show the run'}
      </Button>
      <div className={styles.views}>
        <ClusterPlayer playback={playback} isQuiet />
        <div className={styles.history}>
          <ClusterHistory playback={playback} />
        </div>
      </div>
    </section>
  );
}

function tryRun(text: string): ScenarioRun | undefined {
  try {
    return runRegisteredScenario(text);
  } catch {
    return undefined;
  }
}
