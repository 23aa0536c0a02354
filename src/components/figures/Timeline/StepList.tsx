import type { TimelineModel } from '../../../figures/timeline/segments.ts';
import { describeStep } from '../../../figures/timeline/describe-step.ts';
import styles from './Timeline.module.css';

interface StepListProps {
  readonly model: TimelineModel;
  /** The index of the latest relevant step. */
  readonly currentStep: number;
  readonly onStep: (step: number) => void;
}

/** A list of the relevant steps, each of which moves the playhead. */
export const StepList = ({ model, currentStep, onStep }: StepListProps) => (
  <ol className={styles.steps} aria-label="What happened">
    {model.steps.map((step) => (
      <li key={step} aria-current={step === currentStep ? 'step' : undefined}>
        <button type="button" onClick={() => onStep(step)}>
          <span>{model.indexedTrace.steps[step]!.at} ms</span> {describeStep(model, step)}
        </button>
      </li>
    ))}
  </ol>
);
