import { useEffect, useMemo, useRef, useState } from 'react';
import { huntNamed, runHunt } from '../../systems/raft/hunts/index.ts';
import {
  eventsUntilViolation,
  runUntilTwoLeaders,
  type HuntRuns,
} from '../../systems/raft/hunts/run-hunt.ts';
import type { ExerciseId } from '../../grading/verdict/verdict.ts';
import type { ExerciseFeedback, RunFeedback } from '../../features/exercise/feedback.ts';
import { playheadAfterEvents, playheadAt } from '../../figures/playhead.ts';
import { indexTrace } from '../../figures/trace-index.ts';
import { ClusterHistory } from '../figures/ClusterPlayer/ClusterHistory.tsx';
import { ClusterPlayer } from '../figures/ClusterPlayer/ClusterPlayer.tsx';
import { useClusterPlayback } from '../figures/ClusterPlayer/useClusterPlayback.ts';
import { createAnimatedStore } from '../figures/inspector/animated-store.ts';
import { Button } from '../ui/Button.tsx';
import styles from './HuntRun.module.css';

interface HuntRunProps {
  readonly id: ExerciseId;
  readonly text: string;
  readonly onFeedback: (feedback: RunFeedback) => void;
}

/** Runs the learner's scenario on the buggy cluster, or reports why it can't run. */
export default function HuntRun({ id, text, onFeedback }: HuntRunProps) {
  const result = useMemo(() => runToShow(id, text), [id, text]);
  useEffect(() => onFeedback({ isPrimary: true, headline: headlineOf(result) }), [result, onFeedback]);
  return 'buggy' in result ? <Playback {...result.buggy} /> : null;
}

const endsAtDoubleVote = ({ buggy: { checkResult } }: HuntRuns) =>
  checkResult.kind === 'violated' && checkResult.guarantee === 'One vote per term';

/** A double vote solves a hunt, but its task promises two leaders, so the run continues if it leads to them. */
function runToShow(id: ExerciseId, text: string): ReturnType<typeof runHunt> {
  const hunt = huntNamed(id.split('/')[1]!);
  const result = runHunt(hunt, text);
  if ('message' in result || !endsAtDoubleVote(result)) return result;
  return { ...result, buggy: runUntilTwoLeaders(hunt, result.buggy.scenario) ?? result.buggy };
}

function headlineOf(result: ReturnType<typeof runHunt>): ExerciseFeedback {
  if ('message' in result) {
    const { line, message } = result;
    const [title, ...others] = `${line === undefined ? '' : `Line ${line}: `}${message}`.split(
      /\n|(?<=\.) (?=[A-Z])/,
    );
    return { status: 'failed', title: title!, detail: others.join(' ') };
  }
  const { checkResult } = result.buggy;
  // In a bug hunt a violation is the goal, so it isn't shown as a failure.
  return {
    status: 'open',
    title: checkResult.kind === 'ok' ? 'No guarantee is violated in this run yet.' : checkResult.message,
    ...(endsAtDoubleVote(result) && {
      detail: 'That counts, but no term has two leaders yet. Can you make both candidates win?',
    }),
  };
}

/** It shows the violation, or else the end of the run, until the reader moves the playhead. */
function Playback(buggy: HuntRuns['buggy']) {
  const { scenario, checkResult } = buggy;
  const { trace } = buggy.run;
  const event = checkResult.kind === 'violated' ? eventsUntilViolation(buggy) : undefined;
  const until = checkResult.kind === 'violated' ? 0 : (scenario.until ?? 0);
  const run = useMemo(() => indexTrace(trace, undefined, until), [trace, until]);
  const clock = useMemo(
    () =>
      createAnimatedStore(event === undefined ? playheadAt(run, run.until) : playheadAfterEvents(run, event)),
    [run, event],
  );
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
      <Button
        className={styles.toggle}
        variant="link"
        aria-expanded={isOpen}
        onClick={() => setIsOpen(!isOpen)}
      >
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
