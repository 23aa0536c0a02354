import type { ValueDifference } from '../../grading/verdict/verdict.ts';
import styles from './FailureDetails.module.css';

interface DifferenceTableProps {
  readonly differences: readonly ValueDifference[];
  /** How many further differences there are. */
  readonly omittedCount?: number;
}

/** The fields in which a result differs from the expected one. Long values wrap, and are never cut off. */
export const DifferenceTable = ({ differences, omittedCount = 0 }: DifferenceTableProps) => (
  <table className={styles.differences}>
    <thead>
      <tr>
        <th scope="col">Field</th>
        <th scope="col">Expected</th>
        <th scope="col">Received</th>
      </tr>
    </thead>
    <tbody>
      {differences.map(({ at, expected, received }, index) => (
        <tr key={index}>
          <th scope="row">
            <span>
              {(at || 'result').split(/(?=[.[])/).flatMap((part, index) => [<wbr key={index} />, part])}
            </span>
          </th>
          <td>{expected ?? <i>nothing</i>}</td>
          <td className={styles.received}>{received ?? <i>missing</i>}</td>
        </tr>
      ))}
      {omittedCount > 0 && (
        <tr>
          <td colSpan={3}>
            <i>and {omittedCount} more</i>
          </td>
        </tr>
      )}
    </tbody>
  </table>
);
