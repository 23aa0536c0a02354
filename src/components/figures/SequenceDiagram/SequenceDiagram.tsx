import clsx from 'clsx';
import { useState, type CSSProperties, type ReactNode } from 'react';
import { withDisplayNames } from '../../../figures/sequence/columns.ts';
import type { Sequence, SequenceArrow, SequenceRow } from '../../../figures/sequence/types.ts';
import { Button, ButtonRow } from '../../ui/Button.tsx';
import { Caption } from './Caption.tsx';
import { ColumnBoxes } from './ColumnBoxes.tsx';
import { Key } from './Key.tsx';
import { RowDrawing } from './RowDrawing.tsx';
import styles from './SequenceDiagram.module.css';

export interface SequenceDiagramProps {
  /** From `buildSequence`. Memoize it: a row is rendered again only if it's a new object, or its highlight changes. */
  readonly sequence: Sequence;
  /** Names the diagram for screen readers. */
  readonly title: string;
  /** How many rows to show at a time. The default is 12, and `Infinity` shows all. */
  readonly pageSize?: number | undefined;
  /** The index of the first row to show at first. By default, the diagram opens at its last rows. */
  readonly initialRow?: number | undefined;
  /**
   * The index of the row to highlight, or -1 for none yet. When it changes, the diagram
   * moves just far enough to show it. Later rows are faint.
   */
  readonly currentRow?: number | undefined;
  /** Shows only this many rows of the run, and none of its future. */
  readonly rowCount?: number | undefined;
  /** Leaves out the state of each column before and after the rows, if a live diagram already shows it. */
  readonly hidesBoxes?: boolean;
  /** Adds its term to each log entry, if the entries in view are from several terms. */
  readonly showsTerms?: boolean;
  /** Makes the rows selectable, by a click on the drawing or with the caption's button. */
  readonly onSelectRow?: ((row: SequenceRow, index: number) => void) | undefined;
  /**
   * Makes the messages selectable: by a click on an arrow, or with the buttons that appear below the diagram for each
   * message of the current row. Keep both callbacks stable, or every row is rendered again.
   */
  readonly onSelectMessage?: ((arrow: SequenceArrow, index: number) => void) | undefined;
  /** The `number` of the selected message's flight. */
  readonly selectedMessage?: number | undefined;
  /** The checker's sentence, if the run violates a guarantee. It follows the last row, and any page with a wrong value. */
  readonly violation?: string | undefined;
  /** Controls for the selection. They appear below the diagram, and stay in view. */
  readonly children?: ReactNode;
  /** Adds a Close button to those controls. */
  readonly onClose?: () => void;
  /** More controls, beside Earlier and Later. */
  readonly toolbar?: ReactNode;
}

/**
 * A run as a sequence diagram, with time running down and a numbered caption for each row. It's plain HTML whose
 * layout needs no measuring, so the server can render it. Screen readers get the captions, as an ordered list.
 *
 * The column names stick below the navigation bar. Inside a scrolling element, set `--sequence-sticky-top: 0`.
 */
export function SequenceDiagram(props: SequenceDiagramProps) {
  const { sequence, title, currentRow, selectedMessage, violation, toolbar, children } = props;
  const { onSelectRow, onSelectMessage, onClose } = props;
  const { columns, columnOf } = sequence;
  const count = Math.min(props.rowCount ?? Infinity, sequence.rows.length);
  const { first, end, pageSize, moveTo } = usePage(props, count);
  const hasPages = count > pageSize || props.rowCount !== undefined;
  const rows = sequence.rows.slice(first, end);
  const markedRow = rows.findIndex(({ steps }) => steps.some(({ wrongValue }) => wrongValue));
  const ending =
    violation &&
    (end === sequence.rows.length
      ? violation
      : markedRow >= 0 && `By the end of the run, in step ${sequence.rows.length}: ${violation}`);
  const showsTerms = !!props.showsTerms && hasSeveralTerms(rows);
  const current = sequence.rows[currentRow ?? -1];
  const messages = onSelectMessage ? (current?.arrows ?? []) : [];
  const timeOf = (index: number) => {
    if (currentRow === undefined || index < currentRow) return undefined;
    return index === currentRow ? 'current' : 'future';
  };

  return (
    <section
      className={styles.diagram}
      style={{ '--columns': columns.length, '--rows': rows.length + 2 } as CSSProperties}
      aria-label={`Sequence diagram: ${title}`}
      data-shows-terms={showsTerms || undefined}
    >
      {(hasPages || toolbar) && (
        <ButtonRow className={styles.pager}>
          {hasPages && (
            <>
              <Button aria-disabled={first === 0} onClick={() => moveTo(first - pageSize)}>
                Earlier
              </Button>
              <Button aria-disabled={end === count} onClick={() => moveTo(first + pageSize)}>
                Later
              </Button>
              <span aria-live={currentRow === undefined ? 'polite' : 'off'}>
                {count === 0 ? 'No steps yet' : `Steps ${first + 1}–${end} of ${count}`}
              </span>
            </>
          )}
          {toolbar}
          {toolbar && markedRow > 2 && (
            <Button variant="link" onClick={({ currentTarget }) => revealRow(currentTarget, markedRow)}>
              Go to the ✗ in step {first + markedRow + 1}
            </Button>
          )}
        </ButtonRow>
      )}
      {sequence.legend && <p className={styles.legend}>{sequence.legend}</p>}
      <div className={styles.body}>
        <div className={styles.drawing} aria-hidden>
          <div className={styles.namesTrack}>
            <div ref={markWhileStuck} className={clsx(styles.names, styles.columns)}>
              {columns.map((name) => (
                <b key={name}>{name}</b>
              ))}
            </div>
          </div>
          {props.hidesBoxes ? (
            <div className={styles.namesRoom} />
          ) : (
            <ColumnBoxes {...{ columns }} states={rows[0]?.before ?? sequence.initial} isTop />
          )}
          {rows.map((row, at) => (
            <RowDrawing
              key={row.id}
              {...{ row, columnOf, onSelectRow, onSelectMessage }}
              index={first + at}
              time={timeOf(first + at)}
              selectedMessage={selectedIn(row, selectedMessage)}
            />
          ))}
          {rows.length > 0 && !props.hidesBoxes && (
            <ColumnBoxes {...{ columns }} states={rows.at(-1)!.after} />
          )}
        </div>
        <ol tabIndex={-1} data-next className={styles.captions} start={first + 1}>
          {rows.map((row, at) => (
            <Caption key={row.id} {...{ row, onSelectRow }} index={first + at} time={timeOf(first + at)} />
          ))}
        </ol>
        {ending && (
          <p className={styles.outcome} data-violation>
            <b aria-hidden>✗</b> <span>{withDisplayNames(ending)}</span>
          </p>
        )}
      </div>
      <Key {...{ rows, showsTerms }} />
      {(messages.length > 0 || children) && (
        <div className={styles.selection}>
          {messages.length > 0 && (
            <ButtonRow role="group" aria-label="Messages of the selected step">
              <span>“{current!.label}”</span>
              {messages.map((arrow) => (
                <Button
                  key={arrow.message.number}
                  aria-pressed={arrow.message.number === selectedMessage}
                  onClick={() => onSelectMessage!(arrow, currentRow!)}
                >
                  {columns[arrow.from]} to {columns[arrow.to]}
                </Button>
              ))}
            </ButtonRow>
          )}
          {children}
          {onClose && (
            <Button
              variant="link"
              onClick={({ currentTarget }) => {
                // This button is about to disappear.
                currentTarget
                  .closest('section')!
                  .querySelector<HTMLElement>('[aria-current] button')
                  ?.focus({ preventScroll: true });
                onClose();
              }}
            >
              Close
            </Button>
          )}
        </div>
      )}
    </section>
  );
}

/** Sets `data-stuck` while the column names stick to the top. Firefox and Safari have no CSS query for that. */
function markWhileStuck(names: HTMLDivElement): () => void {
  const update = () => void names.toggleAttribute('data-stuck', names.offsetTop > 0);
  // Any ancestor can scroll, and the event doesn't bubble.
  document.addEventListener('scroll', update, true);
  return () => document.removeEventListener('scroll', update, true);
}

function hasSeveralTerms(rows: readonly SequenceRow[]): boolean {
  const cells = rows.flatMap(({ after }) => after.flatMap((state) => state.cells ?? []));
  return new Set(cells.map(({ term }) => term)).size > 1;
}

/** The steps that lead to a wrong value can push it out of view. */
function revealRow(control: HTMLElement, row: number): void {
  const diagram = control.closest('section')!;
  diagram.querySelector('ol')!.children[row]!.querySelector('button')?.focus({ preventScroll: true });
  diagram.querySelector('[data-state="wrong"]')?.scrollIntoView({ block: 'center' });
}

const selectedIn = ({ arrows }: SequenceRow, selected: number | undefined): number | undefined =>
  arrows.some(({ message }) => message.number === selected) ? selected : undefined;

/** The range of rows to show. `end` is exclusive. */
function usePage({ pageSize = 12, initialRow, currentRow }: SequenceDiagramProps, count: number) {
  const lastPage = Math.max(0, count - pageSize);
  const clamp = (row: number) => Math.max(0, Math.min(row, lastPage));
  // Until the reader moves it, the page follows `initialRow`, or else the end of the run.
  const [wanted, setWanted] = useState(currentRow === undefined ? undefined : (initialRow ?? 0));
  const [followed, setFollowed] = useState<number>();
  let first = clamp(wanted ?? initialRow ?? lastPage);
  if (currentRow !== followed) {
    setFollowed(currentRow);
    if (currentRow !== undefined) {
      const nearest = clamp(Math.min(Math.max(first, currentRow + 1 - pageSize), currentRow));
      if (nearest !== first) setWanted((first = nearest));
    }
  }
  const moveTo = (row: number) => setWanted(clamp(row));
  return { first, end: Math.min(count, first + pageSize), pageSize, moveTo };
}
