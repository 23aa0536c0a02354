import type { DrawnCallValue, DrawnCall, DrawnOutcome } from '../../figures/failed-call-figure.ts';
import styles from './ExpectedVsActualTable.module.css';

/**
 * Shows a function call as a table: the state before, the result and the state after, for the learner's code
 * and the reference. Differences are red.
 */
export function ExpectedVsActualTable({ drawn }: { readonly drawn: DrawnCall }) {
  const { asked, before, yours, right } = drawn;
  const rows = [
    ['received', yours],
    ['expected', right],
  ] as const;
  return (
    <table className={styles.call}>
      {asked !== '' && (
        <thead>
          <tr>
            <td colSpan={2} />
            <th scope="col">{asked}</th>
            <td />
          </tr>
        </thead>
      )}
      <tbody>
        {rows.map(
          ([name, outcome]) =>
            outcome && (
              <tr key={name}>
                <th scope="row">{name}</th>
                <td>
                  <Cells cells={before} />
                </td>
                <td className={styles.arrow} data-wrong={isWrong(outcome) || undefined}>
                  <Cells cells={outcome.answer} isBare />
                </td>
                <td>
                  <Cells cells={outcome.after} />
                </td>
              </tr>
            ),
        )}
      </tbody>
    </table>
  );
}

const isWrong = ({ answer, after }: DrawnOutcome) => [...answer, ...after].some((cell) => cell.isWrong);

const Cells = ({
  cells,
  isBare = false,
}: {
  readonly cells: readonly DrawnCallValue[];
  readonly isBare?: boolean;
}) =>
  cells.length > 0 && (
    <span className={isBare ? undefined : styles.cells}>
      {cells.map(({ name, text, isWrong }, at) => (
        <span key={at} data-wrong={isWrong || undefined}>
          {name !== '' && <i>{name} </i>}
          {text}
        </span>
      ))}
    </span>
  );
