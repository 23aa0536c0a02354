import { useLayoutEffect, useState } from 'react';
import { forgetUnfinishedRun, hasUnfinishedRun } from '../../grading/sandbox/crash-marker.ts';
import { Button } from './Button.tsx';
import { Notice } from './Notice.tsx';

/** Whether the learner's code must not run automatically, because its last run on this page never finished. */
export function useIsAutoRunPaused(): boolean {
  const [isPaused, setIsPaused] = useState(false);
  useLayoutEffect(() => {
    if (!hasUnfinishedRun()) return;
    setIsPaused(true);
    const resumeIfFinished = () => hasUnfinishedRun() || setIsPaused(false);
    // The run can belong to another tab that is still working on it.
    addEventListener('storage', resumeIfFinished);
    paused.add(resumeIfFinished);
    return () => {
      removeEventListener('storage', resumeIfFinished);
      paused.delete(resumeIfFinished);
    };
  }, []);
  return isPaused;
}

const paused = new Set<() => void>();

/** Lets all code on the page run automatically again. Call it when the learner asks for a run. */
export function resumeAutoRun(): void {
  if (hasUnfinishedRun()) forgetUnfinishedRun();
  for (const resume of paused) resume();
}

export const AutoRunPausedNotice = () => (
  <Notice role="status">
    <span>
      The last run on this page didn’t finish, so the code wasn’t run automatically. If the page froze, edit
      or reset the code first.
    </span>
    <Button onClick={resumeAutoRun}>Run the code</Button>
  </Notice>
);
