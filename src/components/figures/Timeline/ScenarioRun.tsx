import { useState } from 'react';
import {
  printScenario,
  type Intervention,
  type NodeId,
  type Scenario,
  type Time,
  type Trace,
} from '../../../sim/index.ts';
import { tellJudgement, type CheckResult } from '../../../sim/check-result.ts';
import { Run, type RunPanel } from './Timeline.tsx';
import styles from './Timeline.module.css';

export interface RunPictureProps {
  readonly title: string;
  readonly alt: string;
  /** The scenario, and how to run another one in its place. */
  readonly text: string;
  readonly onText: (text: string) => void;
  /** The scenario of the run that is shown. While the text has a mistake, it is the last one without. */
  readonly scenario: Scenario;
  readonly system: string;
  readonly trace: Trace;
  readonly hidden: readonly NodeId[];
  readonly at: Time | undefined;
  readonly find: string | undefined;
  /** Whether a prediction asks what happens then. */
  readonly isPaused: boolean;
  readonly judgement: CheckResult;
  readonly panels: readonly RunPanel[];
}

/** What the reader did to a run: the text before, its run, and the text that came of it. */
interface Deed {
  readonly text: string;
  readonly trace: Trace;
  readonly made: string;
}

/** The run of a scenario, which the reader changes by touching it. Each deed is a line of the scenario, and can be undone. */
export function ScenarioRun(props: RunPictureProps) {
  const { text, scenario, trace, title, alt, hidden, at, find, isPaused, judgement, panels, onText } = props;
  const [deeds, setDeeds] = useState<readonly Deed[]>([]);
  const last = deeds.at(-1)?.made === text ? deeds.at(-1) : undefined;

  const act = (what: readonly Intervention[], at: Time) => {
    const lines = what.map((each) => ({ at, do: each }));
    const script = [...scenario.script, ...lines].toSorted((one, other) => one.at - other.at);
    const made = printScenario({ ...scenario, script });
    setDeeds([...(last ? deeds : []), { text, trace, made }]);
    onText(made);
  };
  const undo = () => {
    setDeeds(deeds.slice(0, -1));
    onText(last!.text);
  };
  return (
    <>
      <Run
        {...{ trace, title, alt, at, find, isPaused, hidden }}
        until={scenario.until ?? 0}
        behind={last && { name: 'before', trace: last.trace }}
        onAct={act}
        onUndo={last && undo}
        panels={panels}
      />
      {judgement.kind === 'broken' && (
        <p className={styles.broken} role="status">
          {tellJudgement(judgement)}
        </p>
      )}
    </>
  );
}
