import { VisuallyHidden } from '../../ui/VisuallyHidden.tsx';
import { transactionAmounts, type BalanceCell, type ReplicaRow, type ReplicaVoteStatus } from './model.ts';
import type { Cents } from './describe-decision.ts';
import { formatEuros } from './describe-decision.ts';
import styles from './BalanceTable.module.css';

interface BalanceTableProps {
  readonly lanes: readonly ReplicaRow[];
  readonly truth: readonly Cents[];
  readonly delivered: number;
}

/** A row for each replica and a column for each log entry: states are comparable only within a column. */
export function BalanceTable({ lanes, truth, delivered }: BalanceTableProps) {
  return (
    <>
      <table className={styles.lanes}>
        <caption>The balance of each replica after each entry of the log. Compare within a column.</caption>
        <thead>
          <tr>
            <th scope="col" className={styles.who}>
              Log
            </th>
            {transactionAmounts.map((amount, index) => (
              <th
                key={index}
                scope="col"
                className={styles.entry}
                data-out={index < delivered || undefined}
                data-now={index + 1 === delivered || undefined}
              >
                <span className={styles.number}>{index + 1}</span>
                {amount < 0 ? '−' : '+'}
                {formatEuros(Math.abs(amount))}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {lanes.map(({ replica, opinion, cells }) => (
            <tr key={replica} data-standing={opinion}>
              <th scope="row" className={styles.who}>
                Replica {replica}
                <span className={styles.standing}>{opinionLabels[opinion]}</span>
              </th>
              {cells.map((cell, index) => (
                <td key={index}>
                  <Balance cell={cell} />
                </td>
              ))}
            </tr>
          ))}
        </tbody>
        <tfoot>
          <tr>
            <th scope="row" className={styles.who}>
              Correct
              <span className={styles.standing}>balance</span>
            </th>
            {transactionAmounts.map((_, index) => (
              <td key={index}>{truth[index] === undefined ? '' : formatEuros(truth[index])}</td>
            ))}
          </tr>
        </tfoot>
      </table>
      <ul className={styles.legend}>
        <li>
          <span className={styles.cell} data-wrong>
            0
          </span>
          wrong balance
        </li>
        {Object.entries(faultMarks).map(([kind, { mark, words }]) => (
          <li key={kind}>
            <span className={styles.struck} aria-hidden>
              {mark}
            </span>
            {words}
          </li>
        ))}
        <li>
          <span className={styles.empty} aria-hidden>
            ·
          </span>
          not applied yet
        </li>
      </ul>
    </>
  );
}

const opinionLabels: Readonly<Record<ReplicaVoteStatus, string>> = {
  agrees: '✓ agrees',
  suspect: '✗ suspect',
  lagging: '… lagging',
  ahead: '→ ahead',
  undecided: '? undecided',
};

const faultMarks = {
  'wrong-value': { mark: '×', words: 'value corrupted here' },
  'skipped-input': { mark: '–', words: 'command skipped here' },
  'common-bug': { mark: '!', words: 'bug triggered here' },
} as const;

function Balance({ cell }: { cell: BalanceCell | undefined }) {
  if (!cell) {
    return (
      <span className={styles.empty}>
        <span aria-hidden>·</span>
        <VisuallyHidden>not applied</VisuallyHidden>
      </span>
    );
  }
  const faultMark = cell.injectedFault && faultMarks[cell.injectedFault];
  return (
    <span className={styles.cell} data-wrong={cell.wrong || undefined}>
      {formatEuros(cell.balance)}
      {cell.wrong && <VisuallyHidden>, wrong</VisuallyHidden>}
      {faultMark && (
        <span className={styles.struck}>
          <span aria-hidden>{faultMark.mark}</span>
          <VisuallyHidden>, {faultMark.words}</VisuallyHidden>
        </span>
      )}
    </span>
  );
}
