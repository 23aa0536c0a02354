import { Suspense, useState } from 'react';
import Link from '@docusaurus/Link';
import { historySections, type FailureExplanation } from '../../grading/verdict/explain-failure.ts';
import type { PrintedValue } from '../../grading/verdict/format-call.ts';
import { Button } from '../ui/Button.tsx';
import { lazyComponent } from '../ui/lazyComponent.ts';
import { TextWithCode } from '../ui/TextWithCode.tsx';
import { DifferenceTable } from './DifferenceTable.tsx';
import { useFoldedRun } from './useFoldedRun.ts';
import styles from './FailureDetails.module.css';

/** Lazy, because replaying a cluster needs the cluster lab's code. */
const FailedClusterReplay = lazyComponent(
  () => import(/* webpackChunkName: "lockstep-cluster-run" */ './FailedClusterReplay.tsx'),
);

/** What follows a failed test's headline: its label, its history, the last call and the differences. */
export function FailureDetails({ explanation }: { readonly explanation: FailureExplanation }) {
  const { notes, history, calls, differences, moreDifferences, link } = explanation;
  if (notes.length + history.length + calls.length + differences.length === 0 && !link) return null;
  return (
    <div className={styles.details} data-fit>
      {notes.map((note, index) => (
        <p key={index}>
          <TextWithCode text={note} />
        </p>
      ))}
      {history.length > 0 && <History explanation={explanation} />}
      {calls.map(({ name, args, result }, index) => (
        <div key={index} className={styles.call}>
          <b>Last call: </b>
          {name}(
          {args.map((argument, at) => (
            <Value key={at} {...argument} separator="," />
          ))}
          ){result && <Value {...result} name="returned" />}
        </div>
      ))}
      {differences.length > 0 && <DifferenceTable differences={differences} omittedCount={moreDifferences} />}
      {link && <RunLink {...link} />}
    </div>
  );
}

/** More steps would push a table of differences out of view. */
const maxStepsAboveTable = 7;
/** This many fit the pane on a laptop. */
const maxStepsInPane = 14;
/** Leaves room for the folds between them, so that no key step is pushed out of view. */
const maxStepsWithKeySteps = 9;

function History({ explanation }: { readonly explanation: FailureExplanation }) {
  const { history, keySteps, differences } = explanation;
  const maxShown =
    differences.length > 0
      ? maxStepsAboveTable
      : keySteps.length > 0 && history.length > maxStepsInPane
        ? maxStepsWithKeySteps
        : undefined;
  const list = (from: number, to: number) => (
    <ol key={from} start={from + 1} aria-label={from === 0 ? 'What happened' : `Steps ${from + 1} to ${to}`}>
      {history.slice(from, to).map((step, index) => (
        <li key={index}>
          {keySteps.includes(from + index) ? (
            <strong>
              <TextWithCode text={step} />
            </strong>
          ) : (
            <TextWithCode text={step} />
          )}
        </li>
      ))}
    </ol>
  );
  return (
    <div>
      {historySections(explanation, maxShown).map(({ from, to, isFolded }) =>
        isFolded ? (
          <details key={from}>
            <summary>{to - from} more steps</summary>
            {list(from, to)}
          </details>
        ) : (
          list(from, to)
        ),
      )}
    </div>
  );
}

function Value({ name, text, unfolded, separator }: PrintedValue & { readonly separator?: string }) {
  const [isOpen, setIsOpen] = useState(false);
  return (
    <p>
      {name !== undefined && <b>{name}: </b>}
      {isOpen ? unfolded : text}
      {separator}{' '}
      {unfolded !== undefined && (
        <Button variant="link" aria-expanded={isOpen} onClick={() => setIsOpen(!isOpen)}>
          {isOpen ? 'Show less' : 'Show all'}
        </Button>
      )}
    </p>
  );
}

/** A link to the failing run. A cluster's run can also be replayed in place. */
function RunLink({ label, to }: NonNullable<FailureExplanation['link']>) {
  const { isOpen, toggle } = useFoldedRun('test');
  return (
    <>
      <p className={styles.actions} data-run-toggle={isOpen || undefined}>
        {to.startsWith('/lab/') && (
          <Button variant="link" aria-expanded={isOpen} data-run-open={isOpen || undefined} onClick={toggle}>
            {isOpen ? 'Hide this test’s run' : 'Show this test’s run'}
          </Button>
        )}
        <Link to={to}>{label}</Link>
      </p>
      {isOpen && to.startsWith('/lab/') && (
        <Suspense fallback={null}>
          <FailedClusterReplay to={to} />
        </Suspense>
      )}
    </>
  );
}
