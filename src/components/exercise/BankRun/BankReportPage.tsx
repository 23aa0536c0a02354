import { useEffect, useRef, useState, type ReactNode } from 'react';
import Link from '@docusaurus/Link';
import type { StormRecord } from '../../../systems/bank/index.ts';
import { run } from '../../../grading/sandbox/client.ts';
import { capstoneBankExerciseId, runBankUnderFaults } from '../../../features/exercise/run-capstone-bank.ts';
import { exercisePath } from '../../../features/course/catalogue-types-and-paths.ts';
import { ErrorBoundary } from '../../ui/ErrorBoundary.tsx';
import { Button, ButtonRow } from '../../ui/Button.tsx';
import { Field } from '../../ui/Field.tsx';
import { AutoRunPausedNotice, useIsAutoRunPaused } from '../../ui/AutoRunPausedNotice.tsx';
import { loadBankSources, type BankSources } from './loadBankSources.ts';
import { saveAsHtml } from './saveAsHtml.ts';
import { FaultInjectionReport } from './FaultInjectionReport.tsx';
import styles from './BankReportPage.module.css';

/** Odd, because even seeds run the course's own servers (which take snapshots) instead of the learner's. */
const defaultSeed = 17;
const maxSeed = 999_999;
const hashOf = (seed: number) => `#storm-${seed}`;
const parseSeed = (hash: string) => Number(/^#storm-(\d{1,6})$/.exec(hash)?.[1] ?? defaultSeed);

/**
 * The /your-run/ page: runs the learner's capstone bank under fault injection with one seed, and shows the
 * report.
 */
export function BankReportPage() {
  const [seed, setSeed] = useState<number>();
  const [bank, setBank] = useState<BankSources>();
  const [record, setRecord] = useState<StormRecord>();
  const [error, setError] = useState<string>();
  const article = useRef<HTMLElement>(null);
  const isPaused = useIsAutoRunPaused();

  useEffect(() => setSeed(parseSeed(location.hash)), []);
  useEffect(() => {
    loadBankSources().then(setBank, () =>
      setError(
        'Your solutions couldn’t be opened because part of this page failed to load. Reload the page.',
      ),
    );
  }, []);
  useEffect(() => {
    if (seed === undefined || !bank || isPaused) return;
    setError(undefined);
    return runBankUnderFaults(bank.solutions, seed, run, (result) => {
      if (typeof result === 'string') setError(result);
      else setRecord(result);
    });
  }, [bank, seed, isPaused]);

  const choose = (seed: number) => {
    history.replaceState(history.state, '', hashOf(seed));
    setSeed(seed);
  };
  const isShown = record !== undefined && record.report.seed === seed && error === undefined;
  const whose = bank?.solutions ? 'your' : 'the reference';
  return (
    <main className={styles.page}>
      <SeedForm seed={seed ?? defaultSeed} onChoose={choose}>
        <Button disabled={!isShown} onClick={() => print()}>
          Print
        </Button>
        <Button
          disabled={!isShown}
          onClick={() =>
            void saveAsHtml(
              article.current!,
              `Fault injection report for ${whose} bank, seed ${seed}`,
              `bank-report-seed-${seed}.html`,
            )
          }
        >
          Save
        </Button>
      </SeedForm>
      <p role="status" className={styles.status}>
        {error ?? (isShown || isPaused ? '' : 'Running the simulation…')}
      </p>
      {isPaused && <AutoRunPausedNotice />}
      {bank && !bank.solutions && (
        <p className={styles.notYours}>
          This report is for the reference solution. To see it for your own bank, solve{' '}
          <Link to={exercisePath(capstoneBankExerciseId)}>{capstoneBankExerciseId}</Link>.
        </p>
      )}
      {bank && record && error === undefined && (
        <ErrorBoundary resetKey={record} message="The report for this run can’t be displayed.">
          <FaultInjectionReport ref={article} record={record} bank={bank} />
        </ErrorBoundary>
      )}
    </main>
  );
}

interface SeedFormProps {
  readonly seed: number;
  readonly onChoose: (seed: number) => void;
  readonly children: ReactNode;
}

function SeedForm({ seed, onChoose, children }: SeedFormProps) {
  const [text, setText] = useState(String(seed));
  useEffect(() => setText(String(seed)), [seed]);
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
        <Button onClick={() => onChoose((seed + 2) % maxSeed)}>Next seed</Button>
        {children}
      </ButtonRow>
      <span id="storm-help" className={styles.help}>
        {chosen === undefined ? 'Enter a whole number from 0 to 999999.' : ''}
      </span>
    </form>
  );
}
