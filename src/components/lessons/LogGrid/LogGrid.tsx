import type { LogRow } from '../../../figures/lanes/lanes.ts';
import { VisuallyHidden } from '../../ui/VisuallyHidden.tsx';
import { useFocusableWhenOverflowing } from '../Figure.tsx';
import styles from './LogGrid.module.css';

interface LogGridProps {
  readonly title: string;
  /** What to notice, shown under the grid. */
  readonly caption?: string;
  readonly rows: readonly LogRow[];
}

/** The logs of several servers: one row per server, one column per index, and the entry's term in each cell. */
export function LogGrid({ title, caption, rows }: LogGridProps) {
  const scrollable = useFocusableWhenOverflowing<HTMLDivElement>();
  const length = Math.max(1, ...rows.flatMap(({ terms, highlight = [] }) => [terms.length, ...highlight]));
  const indexes = Array.from({ length }, (_, position) => position + 1);
  const showsCommits = rows.some(({ committed }) => committed !== undefined);
  const stateOf = ({ committed = 0, snapshot = 0 }: LogRow, index: number): string | undefined => {
    if (index <= snapshot) return 'in the snapshot';
    if (!showsCommits) return undefined;
    return index <= committed ? 'committed' : 'uncommitted';
  };
  const states = new Set(rows.flatMap((row) => row.terms.map((_, position) => stateOf(row, position + 1))));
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
                  {row.name} <small>{row.note}</small>
                </th>
                {indexes.map((index) => {
                  const term = row.terms[index - 1];
                  const state = stateOf(row, index);
                  const isHighlighted = row.highlight?.includes(index);
                  return (
                    <td key={index} data-commit={index === row.committed || undefined}>
                      <div
                        className={styles.cell}
                        data-hue={term && ((term - 1) % 6) + 1}
                        data-state={term === undefined ? 'empty' : state}
                        data-highlight={isHighlighted || undefined}
                      >
                        <VisuallyHidden>{term === undefined ? 'no entry' : 'term '}</VisuallyHidden>
                        {term} <small>{row.labels?.[index - 1]}</small>
                        <VisuallyHidden>
                          {term !== undefined && state && `, ${state}`}
                          {isHighlighted && ', highlighted'}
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
        <span>Number and color: the entry's term</span>
        {['committed', 'uncommitted', 'in the snapshot'].map(
          (state) =>
            states.has(state) && (
              <span key={state}>
                <i className={styles.cell} data-state={state} /> {state}
              </span>
            ),
        )}
        {rows.some(({ committed }) => (committed ?? 0) > 0) && (
          <span>
            <i data-commit /> commit index
          </span>
        )}
      </p>
      {caption && <figcaption>{caption}</figcaption>}
    </figure>
  );
}
