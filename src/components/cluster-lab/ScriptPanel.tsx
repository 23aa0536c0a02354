import { useCallback, useEffect, useId, useState } from 'react';
import useBaseUrl from '@docusaurus/useBaseUrl';
import { printScenario, ScenarioError } from '../../sim/index.ts';
import { encodeLabHash } from '../../features/cluster-lab/lab-hash-codec.ts';
import { labStateToLink } from '../../features/cluster-lab/link-state-conversion.ts';
import { parseLabScenario } from '../../features/cluster-lab/parse-lab-scenario.ts';
import type { LabController } from './useLabController.ts';
import { ScenarioErrors } from '../lessons/ScenarioFigure/ScenarioPanel.tsx';
import { Button, ButtonRow } from '../ui/Button.tsx';
import { CopyLinkStatus, copyLink, type CopyLinkResult } from '../ui/CopyLinkStatus.tsx';
import { TextArea } from '../ui/Field.tsx';
import styles from './Lab.module.css';

/** The complete script of the run, to read, change, run and share. */
export function ScriptPanel({
  controller,
  page,
  onRun,
}: {
  readonly controller: LabController;
  readonly page: boolean;
  readonly onRun: () => void;
}) {
  const text = printScenario(controller.scenario);
  const [typed, setTyped] = useState(text);
  const [problems, setProblems] = useState<readonly string[]>([]);
  const [copied, setCopied] = useState<CopyLinkResult>();
  const id = useId();
  const labUrl = useBaseUrl('/lab/');
  const reset = useCallback(() => {
    setTyped(text);
    setProblems([]);
  }, [text]);
  useEffect(reset, [reset]);

  function run() {
    try {
      controller.rewrite(parseLabScenario(typed));
      setProblems([]);
      onRun();
    } catch (error) {
      setProblems(messagesOf(error));
    }
  }
  const link = async () =>
    labUrl + (await encodeLabHash(labStateToLink(controller.lab, controller.own !== null)));
  return (
    <div className={styles.script}>
      <label htmlFor={id}>
        The seed, the settings and this script determine every event. Edit the script, and then click Run.
      </label>
      <TextArea
        id={id}
        rows={12}
        value={typed}
        aria-invalid={problems.length > 0}
        onChange={({ currentTarget }) => setTyped(currentTarget.value)}
        onKeyDown={(event) => {
          if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey)) return;
          event.preventDefault();
          run();
        }}
      />
      <ButtonRow>
        <Button onClick={run}>Run</Button>
        <Button onClick={reset} aria-disabled={typed === text && problems.length === 0}>
          Reset
        </Button>
        <Button onClick={() => void copyLink(link, 'this point in the run').then(setCopied)}>
          Copy link
        </Button>
      </ButtonRow>
      {problems.length > 0 && <ScenarioErrors sentences={problems} />}
      <CopyLinkStatus copied={copied} label="Link to this moment" className={styles.aside} />
      {page && <p className={styles.aside}>This page’s URL also links to the current point in the run.</p>}
    </div>
  );
}

const messagesOf = (error: unknown): readonly string[] =>
  error instanceof ScenarioError
    ? error.problems.map(({ line, message }) => `Line ${line}: ${message}`)
    : [(error as Error).message];
