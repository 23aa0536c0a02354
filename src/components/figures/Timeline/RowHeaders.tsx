import clsx from 'clsx';
import { memo, type CSSProperties } from 'react';
import type { NodeState } from '../../../figures/cluster-state.ts';
import { headOf, type Read } from '../../../figures/timeline/node-summaries.ts';
import { hueOf } from '../../../figures/timeline/colors.ts';
import { widthOf, wrap } from '../../../figures/timeline/text-metrics.ts';
import type { Layout } from '../../../figures/timeline/layout.ts';
import type { Lane, TimelineModel } from '../../../figures/timeline/segments.ts';
import { latestStep, stateAfter } from '../../../figures/trace-index.ts';
import type { NodeId } from '../../../sim/index.ts';
import { formatList } from '../../../lib/text/format-list.ts';
import type { HeadRow } from '../../../sim/trace/node-summary.ts';
import { VisuallyHidden } from '../../ui/VisuallyHidden.tsx';
import styles from './RowHeaders.module.css';

interface HeadsProps {
  readonly story: TimelineModel;
  readonly plan: Layout;
  /** The room beside the rows, in pixels. */
  readonly width: number;
  /** The number of events that have happened. */
  readonly event: number;
  readonly chosen?: NodeId | undefined;
  readonly onChoose?: ((node: NodeId) => void) | undefined;
}

/** What each node is and holds at the moment: the heads of the rows, or of the columns on a narrow page. */
export const Heads = memo(function Heads({ story, plan, width, event, chosen, onChoose }: HeadsProps) {
  const { nodes } = stateAfter(story.frames, event);
  const columns = columnsOf([...nodes.values()].map(({ state }) => headOf(state)));
  const { isDown } = plan;
  return (
    <div
      className={clsx(styles.heads, isDown && styles.down)}
      style={isDown ? standing(story, plan) : { width }}
    >
      {story.lanes.map((lane) => {
        const place = plan.lanes.get(lane.name);
        if (!place) return null;
        const { start, size } = place;
        const style = isDown ? { width: size } : { top: start, height: size };
        const space = isDown ? column(size) : besides(lane.name, width);
        if (lane.kind === 'client')
          return <Client key={lane.name} {...{ story, lane, event, style, space }} />;
        const node = nodes.get(lane.name)!;
        const head = headOf(node.state);
        const Tag = onChoose ? 'button' : 'div';
        return (
          <Tag
            key={lane.name}
            className={styles.head}
            style={style}
            data-hue={hueOf(story.commands, head.term === undefined ? undefined : `term ${head.term}`)}
            data-node={lane.name}
            data-status={isNew(node) ? 'new' : node.status}
            data-idle={!lane.isBusy || undefined}
            data-role={head.role}
            {...(onChoose && {
              type: 'button',
              'aria-pressed': chosen === lane.name,
              onClick: () => onChoose(lane.name),
            })}
          >
            <VisuallyHidden>{headInWords(lane.name, node, head)}</VisuallyHidden>
            <Name name={lane.name} space={space} aria-hidden />
            {/* What it shows now takes the place of what it showed. It does not move there. */}
            <span key={node.status + head.digest} className={styles.state} aria-hidden>
              <span className={styles.says}>
                {firstThatFits(
                  space.isColumn ? shorter(node, head) : [statusInWords(node, head), ...shorter(node, head)],
                  space,
                )}
                {head.votes !== undefined &&
                  node.status === 'up' &&
                  (space.isColumn || space.width > 110) && (
                    <Votes of={story.frames.trace.nodes.length} got={head.votes} />
                  )}
              </span>
              {lane.isBusy &&
                head.rows.map((row, nth) => (
                  <Cells key={nth} {...{ row, columns, space }} commands={story.commands} />
                ))}
            </span>
          </Tag>
        );
      })}
    </div>
  );
});

/** The room for the words of a head: beside its name or, on a narrow page, below it in a column. */
interface Space {
  readonly isColumn: boolean;
  readonly width: number;
  /** The size of the letters. */
  readonly size: number;
}

const column = (width: number): Space => ({ isColumn: true, width: width - 4, size: 11 });

const besides = (name: NodeId, width: number): Space => ({
  isColumn: false,
  width: width - Math.max(38, widthOf(name, 14)) - 26,
  size: 13,
});

const fits = (words: string, { width, size }: Space): boolean => widthOf(words, size) <= width;

/** In a column, words can have two lines. */
const firstThatFits = (texts: readonly string[], space: Space): string | undefined =>
  texts.find((text) => {
    const lines = space.isColumn ? wrap(text, space.width, space.size) : [text];
    return lines.length <= 2 && lines.every((line) => fits(line, space));
  });

/** The heads of columns are as high as the fullest one will be: one that grew would move what is below it. */
function standing({ lanes }: TimelineModel, plan: Layout): CSSProperties {
  const names = lanes.flatMap(({ name }) => {
    const place = plan.lanes.get(name);
    return place && isTurned(name, column(place.size)) ? [widthOf(name, 11) + 6] : [];
  });
  const name = Math.max(34, ...names);
  const held = lanes.map(({ rows, cells }) => (rows > 1 ? rows : 0) + Math.min(mostCells, cells));
  return { height: 50 + name + 15 * Math.max(1, ...held), '--name': `${name}px` } as CSSProperties;
}

const isLong = (name: string): boolean => name.length > 3;

/** A long name without room in its column runs down. */
const isTurned = (name: string, space: Space): boolean =>
  space.isColumn && isLong(name) && !fits(name, space);

interface NameProps {
  readonly name: string;
  readonly space: Space;
  readonly 'aria-hidden'?: boolean;
}

/** A short name stands in a disc, a long one as it is. */
const Name = ({ name, space, ...rest }: NameProps) => (
  <span
    className={styles.name}
    data-long={isLong(name) || undefined}
    data-turned={isTurned(name, space) || undefined}
    {...rest}
  >
    {name}
  </span>
);

/** Before it has started for the first time, nothing is broken. */
const isNew = ({ status, state }: NodeState): boolean => status === 'down' && state === null;

function statusInWords(node: NodeState, { says, role, leader }: Read): string {
  const { status, isUnsynced, isSyncing } = node;
  if (isNew(node)) return '–';
  if (status !== 'up') return status === 'down' ? 'down' : 'paused';
  const follows = leader === undefined ? 'follower' : `follower of ${leader}`;
  const does = says ?? (role === 'follows' ? follows : '');
  // A power cut would take what it has written last.
  return [does, isSyncing ? 'syncing' : isUnsynced && 'unsynced'].filter(Boolean).join(', ');
}

const roleNames = { leads: 'leader', stands: 'candidate', follows: 'follower' };

/** For where there is little room. */
const shorter = (node: NodeState, head: Read): readonly string[] =>
  node.status === 'up'
    ? [head.says, head.role && roleNames[head.role]].filter((words) => words !== undefined)
    : [statusInWords(node, head)];

const Votes = ({ of, got }: { readonly of: number; readonly got: number }) => (
  <span className={styles.votes}>
    {Array.from({ length: of }, (_, nth) => (
      <i key={nth} data-got={nth < got || undefined} />
    ))}
  </span>
);

interface CellsProps {
  readonly row: HeadRow;
  readonly commands: readonly string[];
  readonly columns: readonly number[];
  readonly space: Space;
}

/** How many cells a screen reader reads, and a column shows: the newest ones. */
const mostCells = 5;

/** The first cell of the newest ones that there is room for, beside each other. */
function firstBeside(widths: readonly number[], { width }: Space): number {
  let first = widths.length;
  for (let used = 0; first > 0; first--) {
    // In pixels: a letter, and the border with its padding and the gap.
    used += widths[first - 1]! * 6 + 12;
    if (used > width - 14) break;
  }
  return first;
}

function Cells({ row: { name, cells }, commands, columns, space }: CellsProps) {
  const widths = Array.from({ length: Math.max(columns.length, cells.length) }, (_, at) =>
    Math.max(columns[at] ?? 2, cells[at]?.words.length ?? 0),
  );
  const first = space.isColumn ? Math.max(0, cells.length - mostCells) : firstBeside(widths, space);
  const inside = { ...space, width: space.width - 6 };
  return (
    <span className={styles.cells}>
      {name !== undefined && fits(name, space) && <b>{name}</b>}
      {first > 0 && cells.length > 0 && <b>…</b>}
      {cells.length === 0 && fits('empty', space) && <b>empty</b>}
      {cells.slice(first).map((cell, nth) => (
        <i
          key={first + nth}
          data-unsure={cell.isUnsure || undefined}
          data-hue={hueOf(commands, cell.hue)}
          style={{ minWidth: `${0.86 * (columns[first + nth] ?? 2)}ch` }}
        >
          {fits(cell.words, inside) && cell.words}
        </i>
      ))}
    </span>
  );
}

/** The same index has the same place in all logs, so that they can be compared. */
function columnsOf(heads: readonly Read[]): readonly number[] {
  const logs = heads.flatMap(({ term, rows }) => (term === undefined ? [] : rows.map(({ cells }) => cells)));
  const most = Math.max(0, ...logs.map((cells) => cells.length));
  return Array.from({ length: most }, (_, at) =>
    Math.max(2, ...logs.map((cells) => cells[at]?.words.length ?? 0)),
  );
}

/** For a screen reader: a node's role, term and log, and which entries it could still lose. */
function headInWords(name: NodeId, node: NodeState, head: Read): string {
  const says = statusInWords(node, head);
  const words = (isUnsure: boolean) =>
    head.rows.flatMap(({ cells }) =>
      cells.flatMap((cell) => (Boolean(cell.isUnsure) === isUnsure ? [cell.words] : [])),
    );
  const [sure, unsure] = [words(false), words(true)];
  const held = [
    ...(sure.length > 0 ? [`log: ${formatList(sure.slice(-mostCells))}`] : []),
    ...(unsure.length > 0 ? [`not yet committed or durable: ${formatList(unsure.slice(-mostCells))}`] : []),
  ];
  return [[name, says].filter(Boolean).join(' '), ...held].join(', ');
}

interface ClientProps {
  readonly story: TimelineModel;
  readonly lane: Lane;
  readonly event: number;
  readonly style: CSSProperties;
  readonly space: Space;
}

function Client({ story: { requests, frames }, lane: { name }, event, style, space }: ClientProps) {
  const step = latestStep(frames.steps, event);
  const last = requests.findLast((request) => request.client === name && request.step <= step);
  const isDone = last !== undefined && last.answered <= step;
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
