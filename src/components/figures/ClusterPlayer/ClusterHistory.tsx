import { useCallback, useLayoutEffect, useRef, useState } from 'react';
import { shownRowCount } from '../../../figures/cluster/playback.ts';
import { playheadAfterEvents } from '../../../figures/playhead.ts';
import type { SequenceArrow, SequenceRow } from '../../../figures/sequence/types.ts';
import { stepIndexOfEvent } from '../../../figures/trace-index.ts';
import { SequenceDiagram } from '../SequenceDiagram/SequenceDiagram.tsx';
import type { ClusterDiagramProps } from './ClusterDiagram.tsx';
import styles from './ClusterPlayer.module.css';

interface ClusterHistoryProps extends Omit<ClusterDiagramProps, 'children'> {
  /** How many events of the run the reader has seen. The history ends there. By default, it has the whole run. */
  readonly seen?: number;
}

/**
 * The steps that led to the playhead, as a sequence diagram. Selecting a row goes to its result. Selecting a message goes
 * back to when it was sent, because it can only be changed in flight. It fills its parent, which needs a height.
 */
export function ClusterHistory({ playback, selected, onSelect, seen = Infinity }: ClusterHistoryProps) {
  const { run, sequence, now, isPlaying, seek } = playback;
  // The row of a selected message stays highlighted, although the playhead is before it.
  const [pinned, setPinned] = useState<{ readonly message: number; readonly row: number }>();
  const selectedMessage = selected?.kind === 'message' ? selected.number : undefined;
  const isPinned = pinned !== undefined && pinned.message === selectedMessage;
  const currentRow = isPinned ? pinned.row : shownRowCount(run, sequence.rows, now.event) - 1;

  const selectRow = useCallback(
    ({ eventCount }: SequenceRow) => {
      setPinned(undefined);
      seek(playheadAfterEvents(run, eventCount));
    },
    [run, seek],
  );
  const selectMessage = useCallback(
    ({ message }: SequenceArrow, row: number) => {
      seek(playheadAfterEvents(run, run.steps[stepIndexOfEvent(run.steps, message.sent)]!.end));
      setPinned({ message: message.number, row });
      onSelect?.({ kind: 'message', number: message.number });
    },
    [run, seek, onSelect],
  );

  const element = useRef<HTMLElement>(null);
  useLayoutEffect(() => scrollToCurrentRow(element.current!), [currentRow, isPlaying]);
  return (
    <section ref={element} className={styles.history} aria-label="History">
      <SequenceDiagram
        {...{ sequence, currentRow, selectedMessage }}
        title="the steps so far"
        rowCount={shownRowCount(run, sequence.rows, seen)}
        hidesBoxes
        onSelectRow={selectRow}
        onSelectMessage={onSelect && !isPlaying ? selectMessage : undefined}
      />
    </section>
  );
}

/** In pixels: the column names at the top and the message buttons at the bottom cover the rows. */
const [topMargin, buttonsHeight] = [30, 60];

/** Unlike `scrollIntoView`, this never scrolls the page. */
function scrollToCurrentRow(history: HTMLElement): void {
  const row = history.querySelector('[data-time="current"]')?.getBoundingClientRect();
  if (!row) return;
  const { top, bottom } = history.getBoundingClientRect();
  const bottomMargin = history.querySelector('[role="group"]') ? buttonsHeight : 8;
  history.scrollTop += Math.min(row.top - top - topMargin, Math.max(0, row.bottom - bottom + bottomMargin));
}
