import { memo } from 'react';
import type { SequenceRow } from '../../../figures/sequence/types.ts';
import { VisuallyHidden } from '../../ui/VisuallyHidden.tsx';
import styles from './SequenceDiagram.module.css';

export interface RowProps {
  readonly row: SequenceRow;
  readonly index: number;
  readonly time: 'current' | 'future' | undefined;
  readonly onSelectRow: ((row: SequenceRow, index: number) => void) | undefined;
}

export const Caption = memo(function Caption({ row, index, time, onSelectRow }: RowProps) {
  const content = (
    <>
      <b className={styles.number} aria-hidden>
        {index + 1}
      </b>
      <span>
        <VisuallyHidden>At {Math.round(row.at)} ms: </VisuallyHidden>
        {row.caption}
      </span>
    </>
  );
  return (
    <li data-time={time} aria-current={time === 'current' ? 'step' : undefined}>
      {onSelectRow ? (
        <button type="button" onClick={() => onSelectRow(row, index)}>
          {content}
        </button>
      ) : (
        <div>{content}</div>
      )}
    </li>
  );
});
