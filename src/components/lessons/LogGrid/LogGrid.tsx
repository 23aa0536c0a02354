import { VisuallyHidden } from '../../ui/VisuallyHidden.tsx';
import { useFocusableWhenOverflowing } from '../Figure.tsx';
import lesson from '../lesson.module.css';
import styles from './LogGrid.module.css';

/** One server's log. Indexes start at 1. */
interface LogRow {
  readonly name: string;
  /** Shown under the name: "leader". */
  readonly note?: string;
  /** The term of each entry, including those in the snapshot, where it can be null. */
  readonly terms: readonly (number | null)[];
  /** The commit index. If no row has one, the grid says nothing about commitment. */
  readonly committed?: number;
  /** Entries up to this index have been compacted. */
  readonly snapshot?: number;
  /** Indexes to point out. */
  readonly highlight?: readonly number[];
  /** The command of each entry. */
  readonly labels?: readonly string[];
}

interface LogGridProps {
  readonly title: string;
  /** What to notice, shown under the grid. */
  readonly caption?: string;
  readonly rows: readonly LogRow[];
}

interface LogTableProps extends Omit<LogGridProps, 'caption'> {
  /** The index of the first column, at which each row's `terms` and `labels` start. */
  readonly from?: number;
  /** The name of the row that the others are compared with. By default, it's the top row. */
  readonly compareWith?: string | undefined;
}

type EntryState = 'committed' | 'differs' | 'snapshot';

/** With more columns than this, a phone has no room for the word “term” in each cell. */
const maxColumnsWithWord = 5;

/** A `LogTable` as a lesson's figure. */
export const LogGrid = ({ title, caption, rows }: LogGridProps) => (
  <figure className={lesson.figure}>
    <p className="ls-figure-title">{title}</p>
    <div className="ls-figure-frame">
      <LogTable {...{ title, rows }} />
    </div>
    {caption && <figcaption>{caption}</figcaption>}
  </figure>
);

/** The logs of several servers: one row per server, one column per index, and the entry's term in each cell. */
export function LogTable({ title, rows, from = 1, compareWith }: LogTableProps) {
  const compared = rows.find(({ name }) => name === compareWith) ?? rows[0];
  const stateLabels = {
    committed: 'known to be committed',
    differs: `differs from ${compareWith ?? 'the top row'}`,
    snapshot: 'in the snapshot',
  };
  const scrollable = useFocusableWhenOverflowing<HTMLDivElement>();
  const length = Math.max(
    1,
    ...rows.flatMap(({ terms, highlight = [] }) => [
      terms.length,
      ...highlight.map((index) => index - from + 1),
    ]),
  );
  const indexes = Array.from({ length }, (_, position) => from + position);
  const stateOf = ({ terms, committed = 0, snapshot = 0 }: LogRow, index: number): EntryState | undefined => {
    const [term, otherTerm] = [terms[index - from], compared?.terms[index - from]];
    if (term === undefined) return undefined;
    if (index <= snapshot) return 'snapshot';
    if (index <= committed) return 'committed';
    return term !== (otherTerm ?? term) ? 'differs' : undefined;
  };
  const states = new Set(rows.flatMap((row) => indexes.flatMap((index) => stateOf(row, index) ?? [])));
  const hasWord = length <= maxColumnsWithWord;
  return (
    <div className={styles.grid}>
      <div ref={scrollable} className={styles.scroll}>
        <table aria-label={title}>
          <thead>
            <tr>
              <th scope="col">Log index</th>
              {indexes.map((index) => (
                <th key={index} scope="col">
                  {index}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map((row, position) => (
              <tr key={position}>
                <th scope="row">
                  <div
                    className={`ls-server ${styles.box}`}
                    data-role={row.note?.match(/leader|follower|candidate/)?.[0]}
                    data-status={row.note?.match(/crashed|down/) ? 'down' : undefined}
                  >
                    {row.name} <small>{row.note}</small>
                  </div>
                </th>
                {indexes.map((index) => {
                  const term = row.terms[index - from];
                  const state = stateOf(row, index);
                  const isHighlighted = row.highlight?.includes(index);
                  return (
                    <td key={index}>
                      <div
                        className={`ls-cell ${styles.box}`}
                        data-state={term === undefined ? 'empty' : state}
                        data-highlight={isHighlighted || undefined}
                      >
                        {term === undefined ? (
                          <VisuallyHidden>no entry</VisuallyHidden>
                        ) : (
                          term !== null && (
                            <span>
                              {hasWord ? <small>term </small> : <VisuallyHidden>term </VisuallyHidden>}
                              {term}
                              {state === 'committed' && <small aria-hidden> ✓</small>}
                            </span>
                          )
                        )}{' '}
                        <small>{row.labels?.[index - from]}</small>
                        <VisuallyHidden>
                          {state && `, ${stateLabels[state]}`}
                          {isHighlighted && ', outlined'}
                        </VisuallyHidden>
                      </div>
                    </td>
                  );
                })}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      <p className={styles.legend} aria-hidden="true">
        {!hasWord && <span>Each number is the entry’s term</span>}
        {[...states].map((state) => (
          <span key={state}>
            <i className="ls-cell" data-state={state}>
              {state === 'committed' && '✓'}
            </i>
            {stateLabels[state]}
          </span>
        ))}
      </p>
    </div>
  );
}
