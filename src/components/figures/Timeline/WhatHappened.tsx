import type { TimelineModel } from '../../../figures/timeline/segments.ts';
import { tellStep } from '../../../figures/timeline/describe-step.ts';
import styles from './Timeline.module.css';

interface WhatHappenedProps {
  readonly story: TimelineModel;
  /** The latest step that matters. */
  readonly said: number;
  readonly onStep: (step: number) => void;
}

/** The steps that matter, in sentences. */
export const WhatHappened = ({ story, said, onStep }: WhatHappenedProps) => (
  <ol className={styles.steps} aria-label="What happened">
    {story.steps.map((step) => (
      <li key={step} aria-current={step === said ? 'step' : undefined}>
        <button type="button" onClick={() => onStep(step)}>
          <span>{story.frames.steps[step]!.at} ms</span> {tellStep(story, step)}
        </button>
      </li>
    ))}
  </ol>
);
