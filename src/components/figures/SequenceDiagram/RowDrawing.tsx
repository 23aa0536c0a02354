/* oxlint-disable jsx-a11y/click-events-have-key-events, jsx-a11y/no-static-element-interactions -- The drawing is hidden from assistive technology. The captions and message buttons do the same. */
import { memo, type CSSProperties, type ReactNode } from 'react';
import { linksOf } from '../../../figures/sequence/captions.ts';
import { displayName } from '../../../figures/sequence/columns.ts';
import type { ColumnStates, Sequence, SequenceArrow } from '../../../figures/sequence/types.ts';
import type { RowProps } from './Caption.tsx';
import { StateChange } from './ColumnBoxes.tsx';
import styles from './SequenceDiagram.module.css';

interface RowDrawingProps extends RowProps {
  readonly columnOf: Sequence['columnOf'];
  readonly selectedMessage: number | undefined;
  readonly onSelectMessage: ((arrow: SequenceArrow, index: number) => void) | undefined;
}

/** One row: its arrows or its label, and below them what it changes. */
export const RowDrawing = memo(function RowDrawing(props: RowDrawingProps) {
  const { row, index, time, onSelectRow } = props;
  return (
    <div
      className={styles.row}
      data-time={time}
      data-selectable={onSelectRow && ''}
      onClick={onSelectRow && (() => onSelectRow(row, index))}
    >
      <span className={styles.gutter}>
        <b className={styles.number}>{index + 1}</b>
        <span>{Math.round(row.at)}</span>
      </span>
      <div className={styles.bands}>
        <Band states={row.before}>
          {row.kind === 'message' ? <Arrows {...props} /> : <Labels {...props} />}
        </Band>
        <Band states={row.after}>
          <div className={styles.columns}>
            {row.after.map((after, column) => (
              <StateChange
                key={column}
                before={row.before[column]!}
                after={after}
                wrongValue={
                  row.steps.find(({ node, wrongValue }) => wrongValue && props.columnOf.get(node) === column)
                    ?.wrongValue
                }
              />
            ))}
          </div>
        </Band>
      </div>
    </div>
  );
});

/** A horizontal slice of all lifelines, with something drawn over it. */
const Band = ({ states, children }: { readonly states: ColumnStates; readonly children: ReactNode }) => (
  <div className={styles.band}>
    {states.map(({ role, status }, column) => (
      <i
        key={column}
        className={styles.lifeline}
        style={between(column, column)}
        data-role={role}
        data-status={status}
      />
    ))}
    {children}
  </div>
);

/** The CSS places an element between the lifelines of these two columns. */
const between = (...columns: readonly number[]) =>
  ({ '--left': Math.min(...columns), '--right': Math.max(...columns) }) as CSSProperties;

/** Each message has a line of its own from its sender, so that a broadcast doesn't look like a relay. */
function Arrows({ row, index, selectedMessage, onSelectMessage }: RowDrawingProps) {
  const length = ({ from, to }: SequenceArrow) => Math.abs(to - from);
  const center = row.arrows.every(({ from }) => from === row.arrows[0]!.from) ? 'from' : 'to';
  const isLeft = (arrow: SequenceArrow) => Math.max(arrow.from, arrow.to) === arrow[center];
  const arrows = row.arrows.toSorted((one, other) => length(other) - length(one));
  const lineOf = (arrow: SequenceArrow) =>
    arrows.filter((other) => isLeft(other) === isLeft(arrow)).indexOf(arrow) + 1;
  return (
    <>
      <div className={styles.centered} style={between(...arrows.flatMap(({ from, to }) => [from, to]))}>
        <span className={styles.label}>
          {row.label}
          {row.sentAt !== undefined && <small> sent at {Math.round(row.sentAt)} ms</small>}
        </span>
      </div>
      <div className={styles.arrows}>
        {arrows.map((arrow) => (
          <span
            key={arrow.message.number}
            className={styles.arrow}
            style={{ ...between(arrow.from, arrow.to), gridRow: lineOf(arrow) }}
            data-leftward={arrow.to < arrow.from || undefined}
            data-reply={arrow.isReply || undefined}
            data-end={arrow.end}
            data-selected={arrow.message.number === selectedMessage || undefined}
            onClick={
              onSelectMessage &&
              ((event) => {
                event.stopPropagation();
                onSelectMessage(arrow, index);
              })
            }
          />
        ))}
      </div>
    </>
  );
}

/** The label of a fault or a timeout: on the lifeline of each node, or across the links that it affects. */
function Labels({ row, columnOf }: RowDrawingProps) {
  const { kind, label, steps } = row;
  const columnsOf = (nodes: readonly string[]) => [
    ...new Set(nodes.flatMap((node) => columnOf.get(node) ?? [])),
  ];
  const pill = (text: string) => (
    <span className={styles.pill} data-kind={kind}>
      {text}
    </span>
  );
  if (kind === 'cut' || kind === 'heal') {
    const ends = columnsOf(linksOf(row).flat());
    const [from, to] = linksOf(row)[0]!.map(displayName);
    const direction = linksOf(row).length === 1 ? '→' : '–';
    const shared = linksOf(row)[0]!.find((node) => linksOf(row).every((link) => link.includes(node)));
    const many = `${shared ? `${displayName(shared)}’s ` : ''}links ${kind === 'cut' ? 'cut' : 'healed'}`;
    return (
      <div className={styles.labels}>
        <i className={styles.link} style={between(...ends)} />
        <div className={styles.centered} style={between(...ends)}>
          {pill(ends.length > 2 ? many : `${from}${direction}${to} ${label}`)}
        </div>
      </div>
    );
  }
  if (label === '') return null;
  return (
    <div className={styles.labels}>
      {columnsOf(steps.map(({ node }) => node)).map((column) => (
        <div key={column} className={styles.centered} style={between(column)}>
          {pill(label)}
        </div>
      ))}
    </div>
  );
}
