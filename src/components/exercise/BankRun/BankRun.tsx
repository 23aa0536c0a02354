import { useEffect, useRef, useState, type ReactNode } from 'react';
import Link from '@docusaurus/Link';
import type { StormRecord } from '../../../systems/bank/index.ts';
import { run } from '../../../grading/sandbox/client.ts';
import { bankExercise, startStorm } from '../../../features/exercise/bank-run.ts';
import { exercisePath } from '../../../features/course/catalogue.ts';
import { Boundary } from '../../ui/ErrorBoundary.tsx';
import { Button, ButtonRow } from '../../ui/Button.tsx';
import { Field } from '../../ui/Field.tsx';
import { PausedRuns, usePausedRuns } from '../../ui/PausedRuns.tsx';
import { openBank, type OpenedBank } from './openBank.ts';
import { savePage } from './savePage.ts';
import { Statement } from './Statement.tsx';
import styles from './BankRun.module.css';

/** Servers of even storms are the course’s, which take snapshots. So the first one is odd. */
const firstStorm = 17;
const mostStorms = 999_999;
const hashOf = (storm: number) => `#storm-${storm}`;
const stormIn = (hash: string) => Number(/^#storm-(\d{1,6})$/.exec(hash)?.[1] ?? firstStorm);

/** The page of the learner’s own run: one storm over their bank, told as a bank statement. */
export function BankRun() {
  const [storm, setStorm] = useState<number>();
  const [bank, setBank] = useState<OpenedBank>();
  const [record, setRecord] = useState<StormRecord>();
  const [trouble, setTrouble] = useState<string>();
  const article = useRef<HTMLElement>(null);
  const isPaused = usePausedRuns();

  useEffect(() => setStorm(stormIn(location.hash)), []);
  useEffect(() => {
    openBank().then(setBank, () =>
      setTrouble(
        'Your solutions couldn’t be opened because part of this page failed to load. Reload the page.',
      ),
    );
  }, []);
  useEffect(() => {
    if (storm === undefined || !bank || isPaused) return;
    setTrouble(undefined);
    return startStorm(bank.answers, storm, run, (told) => {
      if (typeof told === 'string') setTrouble(told);
      else setRecord(told);
    });
  }, [bank, storm, isPaused]);

  const choose = (storm: number) => {
    history.replaceState(history.state, '', hashOf(storm));
    setStorm(storm);
  };
  const isShown = record !== undefined && record.report.seed === storm && trouble === undefined;
  const whose = bank?.answers ? 'your' : 'the reference';
  return (
    <main className={styles.page}>
      <Choice storm={storm ?? firstStorm} onChoose={choose}>
        <Button disabled={!isShown} onClick={() => print()}>
          Print
        </Button>
        <Button
          disabled={!isShown}
          onClick={() =>
            void savePage(
              article.current!,
              `Fault injection report for ${whose} bank, seed ${storm}`,
              `bank-report-seed-${storm}.html`,
            )
          }
        >
          Save
        </Button>
      </Choice>
      <p role="status" className={styles.status}>
        {trouble ?? (isShown || isPaused ? '' : 'Running the simulation…')}
      </p>
      {isPaused && <PausedRuns />}
      {bank && !bank.answers && (
        <p className={styles.notYours}>
          This report is for the reference solution. To see it for your own bank, solve{' '}
          <Link to={exercisePath(bankExercise)}>{bankExercise}</Link>.
        </p>
      )}
      {bank && record && trouble === undefined && (
        <Boundary of={record} sentence="The report for this run can’t be displayed.">
          <Statement ref={article} record={record} bank={bank} />
        </Boundary>
      )}
    </main>
  );
}

interface ChoiceProps {
  readonly storm: number;
  readonly onChoose: (storm: number) => void;
  readonly children: ReactNode;
}

function Choice({ storm, onChoose, children }: ChoiceProps) {
  const [text, setText] = useState(String(storm));
  useEffect(() => setText(String(storm)), [storm]);
  const chosen = /^\d{1,6}$/.test(text.trim()) ? Number(text) : undefined;
  return (
    <form
      className={styles.choice}
      onSubmit={(event) => {
        event.preventDefault();
        if (chosen !== undefined) onChoose(chosen);
      }}
    >
      <label>
        Seed{' '}
        <Field
          className={styles.number}
          inputMode="numeric"
          value={text}
          aria-invalid={chosen === undefined}
          aria-describedby="storm-help"
          onChange={({ target }) => setText(target.value)}
        />
      </label>
      <ButtonRow>
        <Button type="submit" look="primary">
          Run
        </Button>
        <Button onClick={() => onChoose((storm + 2) % mostStorms)}>Next seed</Button>
        {children}
      </ButtonRow>
      <span id="storm-help" className={styles.help}>
        {chosen === undefined ? 'Enter a whole number from 0 to 999999.' : ''}
      </span>
    </form>
  );
}
