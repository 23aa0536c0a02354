import { Suspense, useEffect, useMemo, useRef } from 'react';
import type { Run as ScenarioRun } from '../../systems/run-scenario-text.ts';
import { runText } from '../../systems/registry.ts';
import type { Feedback } from '../../features/exercise/feedback.ts';
import { Run } from '../figures/Timeline/Timeline.tsx';

interface HuntRunProps {
  readonly text: string;
  readonly onTold: (told: Feedback) => void;
}

/** The day that the learner writes, as it goes in the cluster with the bug. While a line has a mistake, the last day remains. */
export function HuntRun({ text, onTold }: HuntRunProps) {
  const last = useRef<ScenarioRun>(undefined);
  const run = useMemo(() => (last.current = tryRun(text) ?? last.current), [text]);
  const judgement = run?.judgement;
  useEffect(() => {
    // Here a broken promise is what one looks for.
    const title =
      judgement?.kind === 'broken' ? judgement.sentence : 'No guarantee is violated in this run yet.';
    if (judgement) onTold({ mood: 'open', title });
  }, [judgement, onTold]);
  if (!run) return null;
  const { scenario, trace } = run;
  return (
    <Suspense fallback={null}>
      <Run
        key={run.judgement.kind}
        isQuiet
        isLow
        trace={trace}
        title="Your scenario on the buggy cluster"
        until={scenario.until ?? 0}
        at={trace.events.at(-1)?.at}
      />
    </Suspense>
  );
}

function tryRun(text: string): ScenarioRun | undefined {
  try {
    return runText(text);
  } catch {
    return undefined;
  }
}
