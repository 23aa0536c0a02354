import { VisuallyHidden } from '../../ui/VisuallyHidden.tsx';
import { transactionAmounts, type BalanceCell, type ReplicaRow, type ReplicaVoteStatus } from './model.ts';
import { formatEuros, type Cents } from './describe-decision.ts';
import styles from './BalanceTable.module.css';

interface BalanceTableProps {
  readonly lanes: readonly ReplicaRow[];
  readonly correctBalances: readonly Cents[];
  readonly delivered: number;
}

/** A row for each replica and a column for each log entry: states are comparable only within a column. */
export function BalanceTable({ lanes, correctBalances, delivered }: BalanceTableProps) {
  return (
    <table className={styles.table}>
      <caption>The balance of each replica after each entry of the log. Compare within a column.</caption>
      <thead>
        <tr>
          <th scope="col">Log entry</th>
          {transactionAmounts.map((amount, index) => (
            <th key={index} scope="col" data-now={index + 1 === delivered || undefined}>
              <small>{index + 1}</small>
              {amount < 0 ? '−' : '+'}
              {formatEuros(Math.abs(amount))}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {lanes.map(({ replica, voteStatus, cells }) => (
          <tr key={replica} data-standing={voteStatus}>
            <th scope="row">
              <div className="ls-server">
                Replica {replica}
                <small>{voteStatusLabels[voteStatus]}</small>
              </div>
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
          <th scope="row">
            Correct
            <small>balance</small>
          </th>
          {transactionAmounts.map((_, index) => (
            <td key={index}>
              {correctBalances[index] === undefined ? '' : formatEuros(correctBalances[index])}
            </td>
          ))}
        </tr>
      </tfoot>
    </table>
  );
}

const voteStatusLabels: Readonly<Record<ReplicaVoteStatus, string>> = {
  agrees: '✓ agrees',
  suspect: '✗ suspect',
  lagging: '… lagging',
  ahead: '→ ahead',
  undecided: '? undecided',
};

const faultLabels = { 'wrong-value': 'corrupt', 'skipped-input': 'skipped', 'common-bug': 'bug' } as const;

function Balance({ cell }: { cell: BalanceCell | undefined }) {
  if (!cell)
    return (
      <div className="ls-cell" data-state="empty">
        <VisuallyHidden>not applied</VisuallyHidden>
      </div>
    );
  return (
    <>
      <div className="ls-cell" data-state={cell.wrong ? 'wrong' : undefined}>
        {formatEuros(cell.balance)}
      </div>
      <small className={styles.fault}>
        {cell.injectedFault ? faultLabels[cell.injectedFault] : cell.wrong && <span aria-hidden>✗</span>}
        {cell.wrong && <VisuallyHidden>, wrong</VisuallyHidden>}
      </small>
    </>
  );
}
