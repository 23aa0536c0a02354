import { useEffect, useId, useState } from 'react';
import { formatCheckResult, type CheckResult } from '../../../sim/check-result.ts';
import { Button, ButtonRow } from '../../ui/Button.tsx';
import { TextArea } from '../../ui/Field.tsx';
import styles from './ScenarioFigure.module.css';

interface ScenarioPanelProps {
  /** The scenario that runs now. */
  readonly text: string;
  /** The scenario from the lesson. */
  readonly source: string;
  readonly checkResult: CheckResult;
  /** The scenario's error messages; empty if it ran. */
  readonly sentences: readonly string[];
  readonly onRun: (text: string) => void;
}

/** Shows the seed and the script of a run, and lets the reader change and run them. */
export function ScenarioPanel({ text, source, checkResult, sentences, onRun }: ScenarioPanelProps) {
  const [typed, setTyped] = useState(text);
  const id = useId();
  useEffect(() => setTyped(text), [text]);

  return (
    <div className={styles.scenario}>
      <label htmlFor={id}>The scenario: change the seed or the script, and run it.</label>
      <TextArea
        id={id}
        rows={Math.min(14, typed.split('\n').length + 1)}
        value={typed}
        aria-invalid={sentences.length > 0}
        onChange={({ currentTarget }) => setTyped(currentTarget.value)}
        onKeyDown={(event) => {
          if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey)) return;
          event.preventDefault();
          onRun(typed);
        }}
      />
      <ButtonRow>
        <Button onClick={() => onRun(typed)}>Run</Button>
        <Button
          onClick={() => {
            setTyped(source);
            onRun(source);
          }}
        >
          Reset
        </Button>
      </ButtonRow>
      {sentences.length > 0 ? (
        <ScenarioErrors sentences={sentences} />
      ) : (
        <p className={styles.outcome} data-broken={checkResult.kind === 'violated'}>
          {formatCheckResult(checkResult)}
        </p>
      )}
    </div>
  );
}

export function ScenarioErrors({ sentences }: { readonly sentences: readonly string[] }) {
  return (
    <ul className={styles.troubles} role="alert">
      {sentences.map((sentence) => (
        <li key={sentence}>{sentence}</li>
      ))}
    </ul>
  );
}
