import { VisuallyHidden } from '../../ui/VisuallyHidden.tsx';
import { useFocusableWhenOverflowing } from '../Figure.tsx';
import styles from './LogGrid.module.css';

/** One server's log. Indexes start at 1. */
interface LogRow {
  readonly name: string;
  /** Shown under the name: "leader". */
  readonly note?: string;
  /** The term of each entry, including those in the snapshot. */
  readonly terms: readonly number[];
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

const stateLabels = {
  committed: 'known to be committed',
  differs: 'differs from the top row',
  snapshot: 'in the snapshot',
} as const;
type EntryState = keyof typeof stateLabels;

/** With more columns than this, a phone has no room for the word “term” in each cell. */
const maxColumnsWithWord = 5;

/** The logs of several servers: one row per server, one column per index, and the entry's term in each cell. */
export function LogGrid({ title, caption, rows }: LogGridProps) {
  const scrollable = useFocusableWhenOverflowing<HTMLDivElement>();
  const length = Math.max(1, ...rows.flatMap(({ terms, highlight = [] }) => [terms.length, ...highlight]));
  const indexes = Array.from({ length }, (_, position) => position + 1);
  const stateOf = ({ terms, committed = 0, snapshot = 0 }: LogRow, index: number): EntryState | undefined => {
    const [term, topTerm] = [terms[index - 1], rows[0]?.terms[index - 1]];
    if (term === undefined) return undefined;
    if (index <= snapshot) return 'snapshot';
    if (index <= committed) return 'committed';
    return topTerm !== undefined && term !== topTerm ? 'differs' : undefined;
  };
  const states = new Set(rows.flatMap((row) => indexes.flatMap((index) => stateOf(row, index) ?? [])));
  const hasWord = length <= maxColumnsWithWord;
  return (
    <figure className={styles.grid}>
      <p className={styles.title}>{title}</p>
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
                  const term = row.terms[index - 1];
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
                          <span>
                            {hasWord ? <small>term </small> : <VisuallyHidden>term </VisuallyHidden>}
                            {term}
                            {state === 'committed' && <small aria-hidden> ✓</small>}
                          </span>
                        )}{' '}
                        <small>{row.labels?.[index - 1]}</small>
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
      {caption && <figcaption>{caption}</figcaption>}
    </figure>
  );
}
