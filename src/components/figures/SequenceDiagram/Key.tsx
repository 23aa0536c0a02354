import type { SequenceRow } from '../../../figures/sequence/types.ts';
import { cellChanges } from '../../../figures/sequence/visible-state.ts';
import styles from './SequenceDiagram.module.css';

/** Explains the marks that these rows use. */
export function Key({
  rows,
  showsTerms,
}: {
  readonly rows: readonly SequenceRow[];
  readonly showsTerms: boolean;
}) {
  const arrows = rows.flatMap((row) => row.arrows);
  const cells = (rows.at(-1)?.after ?? []).flatMap((state) => state.cells ?? []);
  const hasNoOp = cells.some(({ label }) => label === 'no-op');
  const hasDeletion = rows.some(({ steps }) =>
    steps.some(({ before, after }) => cellChanges(before, after).deleted.length > 0),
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
      {hasDeletion && <span>A struck-out entry is deleted or lost.</span>}
      {showsTerms && <span>t1 marks an entry from term 1.</span>}
      {hasNoOp && <span>A no-op is a new leader’s empty entry.</span>}
      {arrows.length > 0 && <span>Times are arrival times.</span>}
    </p>
  );
}
