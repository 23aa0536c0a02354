import clsx from 'clsx';
import type { ColumnState, ColumnStates } from '../../../figures/sequence/types.ts';
import { cellChanges } from '../../../figures/sequence/visible-state.ts';
import { capitalize } from '../../../lib/text/capitalize.ts';
import styles from './SequenceDiagram.module.css';
import type { VisibleCell } from '../../../sim/trace/description.ts';

interface ColumnBoxesProps {
  readonly columns: readonly string[];
  readonly states: ColumnStates;
  readonly isTop?: boolean;
}

/** The whole state of every column, above the first row or below the last. */
export const ColumnBoxes = ({ columns, states, isTop = false }: ColumnBoxesProps) => (
  <div className={clsx(styles.boxes, isTop && styles.top)}>
    <span className={styles.gutter}>{isTop && 'ms'}</span>
    <div className={styles.columns}>
      {states.map((state, column) => (
        <div key={column} className="ls-server" data-role={state.role} data-status={state.status}>
          <b>{columns[column]}</b>
          <span className={styles.role}>{state.status ? capitalize(state.status) : roleName(state)}</span>
          {state.status === 'down' && !!state.cells?.length && <span>It had:</span>}
          {state.term !== undefined && <span>term {state.term}</span>}
          {state.text && <span>{breakable(state.text)}</span>}
          <Cells cells={state.cells ?? []} />
        </div>
      ))}
    </div>
  </div>
);

/** Lets a long state name, such as `FOLLOWER_CATCHUP`, wrap between its words. */
const breakable = (text: string) => text.replaceAll('_', '_\u200b');

const roleName = (state: ColumnState) => state.roleName ?? (state.role && capitalize(state.role));

/** What a row changes in one column. */
export function StateChange({
  before,
  after,
  wrongValue,
}: {
  readonly wrongValue: string | undefined;
  readonly before: ColumnState;
  readonly after: ColumnState;
}) {
  if (before === after && !wrongValue) return <div />;
  const isRestart = before.status === 'down';
  const role = (isRestart || roleName(before) !== roleName(after)) && roleName(after);
  const term = (role || before.term !== after.term) && after.term !== undefined;
  const { added, committed, deleted } = cellChanges(before, after);
  return (
    <div className={styles.change}>
      {/* A commit can cause a change of role, so it comes first. */}
      {role && <Cells cells={committed} />}
      {(role || term) && (
        <span className="ls-server" data-role={after.role}>
          {role && <span className={styles.role}>{role}</span>}
          {term && <span>term {after.term}</span>}
        </span>
      )}
      {after.text && (after.text !== before.text || after.term !== before.term) && (
        <span className={styles.text}>{breakable(after.text)}</span>
      )}
      <Cells cells={deleted} isDeleted />
      <Cells cells={role ? added : [...committed, ...added]} />
      {wrongValue && (
        <span className="ls-cell" data-state="wrong">
          ✗ {wrongValue}
        </span>
      )}
    </div>
  );
}

/** A short log is shown whole, because logs can differ anywhere. A longer one shows only its end. */
const [maxCells, lastCells] = [5, 3];

function Cells({ cells, isDeleted }: { readonly cells: readonly VisibleCell[]; readonly isDeleted?: true }) {
  const shown = cells.length > maxCells ? cells.slice(-lastCells) : cells;
  if (cells.length === 0) return null;
  return (
    <span className={styles.cells}>
      {shown !== cells && <span className={styles.text}>{cells.length - shown.length} earlier</span>}
      {shown.map(({ label, term, isCommitted }, at) => (
        <span
          key={at}
          className="ls-cell"
          data-state={isDeleted ? 'deleted' : isCommitted ? 'committed' : undefined}
        >
          {label}
          {typeof term === 'number' && <small className={styles.term}>{`\u00a0t${term}`}</small>}
          {isCommitted && !isDeleted && '\u00a0✓'}
        </span>
      ))}
    </span>
  );
}
