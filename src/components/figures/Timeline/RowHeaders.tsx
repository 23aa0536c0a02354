import clsx from 'clsx';
import { memo, type CSSProperties } from 'react';
import type { NodeState } from '../../../figures/cluster-state.ts';
import { summarizeNode, type NodeSummaryWithDigest } from '../../../figures/node-summaries.ts';
import { hueOfTermOrCommand } from '../../../figures/timeline/colors.ts';
import { estimateTextWidthPx, wrapText } from '../../../figures/text-metrics.ts';
import type { TimelineLayout } from '../../../figures/timeline/layout.ts';
import type { TimelineLane, TimelineModel } from '../../../figures/timeline/segments.ts';
import { latestStepIndex, clusterStateAfterEvents } from '../../../figures/trace-index.ts';
import type { NodeId } from '../../../sim/index.ts';
import { formatList } from '../../../lib/text/format-list.ts';
import type { SummaryRow } from '../../../sim/trace/node-summary.ts';
import { VisuallyHidden } from '../../ui/VisuallyHidden.tsx';
import styles from './RowHeaders.module.css';

interface RowHeadersProps {
  readonly model: TimelineModel;
  readonly layout: TimelineLayout;
  /** In pixels. */
  readonly width: number;
  /** The number of events that have happened. */
  readonly event: number;
  readonly chosen?: NodeId | undefined;
  readonly onChoose?: ((node: NodeId) => void) | undefined;
}

/**
 * Each node's status and contents at the playhead: the row headers, or the column headers on a narrow page.
 */
export const RowHeaders = memo(function RowHeaders({
  model,
  layout,
  width,
  event,
  chosen,
  onChoose,
}: RowHeadersProps) {
  const { nodes } = clusterStateAfterEvents(model.indexedTrace, event);
  const columns = columnsOf([...nodes.values()].map(({ state }) => summarizeNode(state)));
  const { isVertical } = layout;
  return (
    <div
      className={clsx(styles.heads, isVertical && styles.down)}
      style={isVertical ? columnHeaderStyle(model, layout) : { width }}
    >
      {model.lanes.map((lane) => {
        const place = layout.lanes.get(lane.name);
        if (!place) return null;
        const { start, size } = place;
        const style = isVertical ? { width: size } : { top: start, height: size };
        const space = isVertical ? columnSpace(size) : rowSpace(lane.name, width);
        if (lane.kind === 'client')
          return <Client key={lane.name} {...{ model, lane, event, style, space }} />;
        const node = nodes.get(lane.name)!;
        const summary = summarizeNode(node.state);
        const Tag = onChoose ? 'button' : 'div';
        return (
          <Tag
            key={lane.name}
            className={styles.head}
            style={style}
            data-hue={hueOfTermOrCommand(
              model.commands,
              summary.term === undefined ? undefined : `term ${summary.term}`,
            )}
            data-node={lane.name}
            data-status={isNew(node) ? 'new' : node.status}
            data-idle={!lane.isActive || undefined}
            data-role={summary.role}
            {...(onChoose && {
              type: 'button',
              'aria-pressed': chosen === lane.name,
              onClick: () => onChoose(lane.name),
            })}
          >
            <VisuallyHidden>{describeHeader(lane.name, node, summary)}</VisuallyHidden>
            <Name name={lane.name} space={space} aria-hidden />
            {/* The key replaces the element when its content changes, which avoids a layout shift. */}
            <span key={node.status + summary.digest} className={styles.state} aria-hidden>
              <span className={styles.says}>
                {firstThatFits(
                  space.isColumn
                    ? shortStatuses(node, summary)
                    : [formatStatus(node, summary), ...shortStatuses(node, summary)],
                  space,
                )}
                {summary.votes !== undefined &&
                  node.status === 'up' &&
                  (space.isColumn || space.width > 110) && (
                    <Votes of={model.indexedTrace.trace.nodes.length} got={summary.votes} />
                  )}
              </span>
              {lane.isActive &&
                summary.rows.map((row, index) => (
                  <Cells key={index} {...{ row, columns, space }} commands={model.commands} />
                ))}
            </span>
          </Tag>
        );
      })}
    </div>
  );
});

/** The space for a header's text: beside the name or, on a narrow page, below it. */
interface Space {
  readonly isColumn: boolean;
  readonly width: number;
  /** The font size. */
  readonly size: number;
}

const columnSpace = (width: number): Space => ({ isColumn: true, width: width - 4, size: 11 });

const rowSpace = (name: NodeId, width: number): Space => ({
  isColumn: false,
  width: width - Math.max(38, estimateTextWidthPx(name, 14)) - 26,
  size: 13,
});

const fits = (words: string, { width, size }: Space): boolean => estimateTextWidthPx(words, size) <= width;

/** In a column, the text can wrap to two lines. */
const firstThatFits = (texts: readonly string[], space: Space): string | undefined =>
  texts.find((text) => {
    const lines = space.isColumn ? wrapText(text, space.width, space.size) : [text];
    return lines.length <= 2 && lines.every((line) => fits(line, space));
  });

/**
 * Column headers have the height of the tallest one in the whole run, so that the timeline below them never
 * shifts.
 */
function columnHeaderStyle({ lanes }: TimelineModel, layout: TimelineLayout): CSSProperties {
  const names = lanes.flatMap(({ name }) => {
    const place = layout.lanes.get(name);
    return place && isRotated(name, columnSpace(place.size)) ? [estimateTextWidthPx(name, 11) + 6] : [];
  });
  const name = Math.max(34, ...names);
  const heights = lanes.map(({ rows, cells }) => (rows > 1 ? rows : 0) + Math.min(maxCells, cells));
  return { height: 50 + name + 15 * Math.max(1, ...heights), '--name': `${name}px` } as CSSProperties;
}

const isLong = (name: string): boolean => name.length > 3;

/** A long name that doesn't fit in its column is rotated. */
const isRotated = (name: string, space: Space): boolean =>
  space.isColumn && isLong(name) && !fits(name, space);

interface NameProps {
  readonly name: string;
  readonly space: Space;
  readonly 'aria-hidden'?: boolean;
}

/** A short name is drawn in a circle, and a long one as plain text. */
const Name = ({ name, space, ...rest }: NameProps) => (
  <span
    className={styles.name}
    data-long={isLong(name) || undefined}
    data-turned={isRotated(name, space) || undefined}
    {...rest}
  >
    {name}
  </span>
);

/** A node that hasn't started yet isn't shown as down. */
const isNew = ({ status, state }: NodeState): boolean => status === 'down' && state === null;

function formatStatus(node: NodeState, { says: statusText, role, leader }: NodeSummaryWithDigest): string {
  const { status, isUnsynced, isSyncing } = node;
  if (isNew(node)) return '–';
  if (status !== 'up') return status === 'down' ? 'down' : 'paused';
  const follows = leader === undefined ? 'follower' : `follower of ${leader}`;
  const activity = statusText ?? (role === 'follows' ? follows : '');
  // A power failure would lose its latest writes.
  return [activity, isSyncing ? 'syncing' : isUnsynced && 'unsynced'].filter(Boolean).join(', ');
}

const roleNames = { leads: 'leader', stands: 'candidate', follows: 'follower' };

/** Shorter status texts, for when the full one doesn't fit. */
const shortStatuses = (node: NodeState, summary: NodeSummaryWithDigest): readonly string[] =>
  node.status === 'up'
    ? [summary.says, summary.role && roleNames[summary.role]].filter((words) => words !== undefined)
    : [formatStatus(node, summary)];

const Votes = ({ of, got }: { readonly of: number; readonly got: number }) => (
  <span className={styles.votes}>
    {Array.from({ length: of }, (_, index) => (
      <i key={index} data-got={index < got || undefined} />
    ))}
  </span>
);

interface CellsProps {
  readonly row: SummaryRow;
  readonly commands: readonly string[];
  readonly columns: readonly number[];
  readonly space: Space;
}

/** How many of the newest cells a column shows and a screen reader reads. */
const maxCells = 5;

/** The index of the oldest cell that still fits in a row, counting back from the newest. */
function firstVisibleCell(widths: readonly number[], { width }: Space): number {
  let first = widths.length;
  for (let used = 0; first > 0; first--) {
    // 6 pixels per character, plus the border, padding and gap.
    used += widths[first - 1]! * 6 + 12;
    if (used > width - 14) break;
  }
  return first;
}

function Cells({ row: { name, cells }, commands, columns, space }: CellsProps) {
  const widths = Array.from({ length: Math.max(columns.length, cells.length) }, (_, at) =>
    Math.max(columns[at] ?? 2, cells[at]?.words.length ?? 0),
  );
  const first = space.isColumn ? Math.max(0, cells.length - maxCells) : firstVisibleCell(widths, space);
  const inside = { ...space, width: space.width - 6 };
  return (
    <span className={styles.cells}>
      {name !== undefined && fits(name, space) && <b>{name}</b>}
      {first > 0 && cells.length > 0 && <b>…</b>}
      {cells.length === 0 && fits('empty', space) && <b>empty</b>}
      {cells.slice(first).map((cell, index) => (
        <i
          key={first + index}
          data-unsure={cell.isUnsure || undefined}
          data-hue={hueOfTermOrCommand(commands, cell.hue)}
          style={{ minWidth: `${0.86 * (columns[first + index] ?? 2)}ch` }}
        >
          {fits(cell.words, inside) && cell.words}
        </i>
      ))}
    </span>
  );
}

/** The width of each log index, in characters, so that the entries of all logs line up. */
function columnsOf(summaries: readonly NodeSummaryWithDigest[]): readonly number[] {
  const logs = summaries.flatMap(({ term, rows }) =>
    term === undefined ? [] : rows.map(({ cells }) => cells),
  );
  const maxLength = Math.max(0, ...logs.map((cells) => cells.length));
  return Array.from({ length: maxLength }, (_, at) =>
    Math.max(2, ...logs.map((cells) => cells[at]?.words.length ?? 0)),
  );
}

/** For a screen reader: a node's role, term and log, and which entries it could still lose. */
function describeHeader(name: NodeId, node: NodeState, summary: NodeSummaryWithDigest): string {
  const statusText = formatStatus(node, summary);
  const words = (isUnsure: boolean) =>
    summary.rows.flatMap(({ cells }) =>
      cells.flatMap((cell) => (Boolean(cell.isUnsure) === isUnsure ? [cell.words] : [])),
    );
  const [durable, pending] = [words(false), words(true)];
  const heights = [
    ...(durable.length > 0 ? [`log: ${formatList(durable.slice(-maxCells))}`] : []),
    ...(pending.length > 0 ? [`not yet committed or durable: ${formatList(pending.slice(-maxCells))}`] : []),
  ];
  return [[name, statusText].filter(Boolean).join(' '), ...heights].join(', ');
}

interface ClientProps {
  readonly model: TimelineModel;
  readonly lane: TimelineLane;
  readonly event: number;
  readonly style: CSSProperties;
  readonly space: Space;
}

function Client({ model: { requests, indexedTrace }, lane: { name }, event, style, space }: ClientProps) {
  const step = latestStepIndex(indexedTrace.steps, event);
  const last = requests.findLast((request) => request.client === name && request.step <= step);
  const isDone = last !== undefined && last.responseStep <= step;
  return (
    <div className={styles.client} style={style}>
      <Name {...{ name, space }} />{' '}
      {last && (
        <span key={`${last.step} ${isDone}`}>
          {firstThatFits(
            isDone
              ? [`${last.words}: ${last.end === 'done' ? 'done' : 'rejected'}`, last.end]
              : [`waiting for ${last.words}`, 'waits'],
            space,
          )}
        </span>
      )}
    </div>
  );
}
