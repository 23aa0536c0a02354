import type { SequenceRow } from '../../../figures/sequence/types.ts';
import styles from './SequenceDiagram.module.css';

/** Explains the marks that these rows use. */
export function Key({ rows }: { readonly rows: readonly SequenceRow[] }) {
  const arrows = rows.flatMap((row) => row.arrows);
  const cells = (rows.at(-1)?.after ?? []).flatMap((state) => state.cells ?? []);
  const hasNoOp = (rows.at(-1)?.after ?? []).some((state) =>
    state.cells?.slice(-2).some(({ label }) => label === 'no-op'),
  );
  const arrowMarks = [
    { name: 'message', end: 'arrived', isUsed: arrows.some(({ isReply }) => !isReply) },
    { name: 'reply', end: 'arrived', isUsed: arrows.some(({ isReply }) => isReply) },
    { name: 'lost', end: 'lost', isUsed: arrows.some(({ end }) => end === 'lost') },
    { name: 'arrives later', end: 'delayed', isUsed: arrows.some(({ end }) => end === 'delayed') },
  ].filter(({ isUsed }) => isUsed);
  return (
    <p className={styles.key} aria-hidden>
      {arrowMarks.map(({ name, end }) => (
        <span key={name}>
          <span className={styles.arrow} data-end={end} data-reply={name === 'reply' || undefined} /> {name}
        </span>
      ))}
      {cells.some(({ isCommitted }) => isCommitted) && (
        <span>
          <span className="ls-cell" data-state="committed">
            ✓
          </span>{' '}
          committed
        </span>
      )}
      {hasNoOp && <span>A no-op is a new leader’s empty entry.</span>}
      {arrows.length > 0 && <span>Times are arrival times.</span>}
    </p>
  );
}
