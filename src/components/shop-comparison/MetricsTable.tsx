import { architectureNames } from '../../systems/shop/architecture.ts';
import type { RunsByArchitecture } from '../../features/shop-comparison/comparison.ts';
import { shopMetrics, type MetricValue } from '../../features/shop-comparison/metrics.ts';
import { ArchitectureButton, type ArchitectureChoice } from './ArchitectureButton.tsx';
import styles from './MetricsTable.module.css';

interface MetricsTableProps extends ArchitectureChoice {
  readonly runs: RunsByArchitecture;
  /** Whether the runs are from an earlier setting, because the new ones are not finished. */
  readonly isStale: boolean;
}

/**
 * The measurements of each architecture. On a phone, the values scroll sideways and the row headers stay in
 * place.
 */
export function MetricsTable({ runs, architecture, isStale, onChoose }: MetricsTableProps) {
  return (
    <div className={styles.outcome}>
      <p>Each column is measured in a run of the same workload on that architecture.</p>
      <div className={styles.scroller}>
        <table
          className={styles.table}
          aria-label="Measurements"
          aria-busy={isStale}
          data-stale={isStale || undefined}
        >
          <thead>
            <tr>
              <th scope="col">Measurement</th>
              {architectureNames.map((name) => (
                <th key={name} scope="col" data-chosen={name === architecture || undefined}>
                  <ArchitectureButton {...{ name, architecture, onChoose }} />
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {shopMetrics.map((measure, row) => (
              <tr key={measure.label}>
                <th scope="row">
                  {measure.label}
                  <span>{measure.definition}</span>
                </th>
                {architectureNames.map((name) => (
                  <Cell key={name} answer={runs.get(name)?.answers[row]} isChosen={name === architecture} />
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
    </div>
  );
}

interface CellProps {
  /** Undefined until the run is finished. */
  readonly answer: MetricValue | undefined;
  readonly isChosen: boolean;
}

function Cell({ answer, isChosen }: CellProps) {
  return (
    <td data-bad={answer?.isBad || undefined} data-chosen={isChosen || undefined}>
      {answer?.isBad && <i aria-hidden>✗ </i>}
      {answer?.text ?? '…'}
      {answer?.detail !== undefined && <span>{answer.detail}</span>}
    </td>
  );
}
