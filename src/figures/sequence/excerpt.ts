import type { NodeId, Time, Trace } from '../../sim/index.ts';
import { effectsOf, type SystemDescription } from '../../sim/trace/description.ts';
import type { IndexedTrace } from '../trace-index.ts';
import { buildSequence } from './build-sequence.ts';
import { rowIndexAt } from './find-row.ts';
import { foldRows, omitRows } from './omit-rows.ts';
import type { Sequence, SequenceRow } from './types.ts';
import { labelOf, tryDescribing } from '../describe-run.ts';
import { emptyColumn } from './node-steps.ts';

export interface ExcerptOptions {
  /** The checker's sentence, if the run violates a guarantee. */
  readonly violation?: string | undefined;
  /** By default, only a run with a violation has its wrong values marked. */
  readonly marksWrongValues?: boolean | undefined;
  /** The time at which to open, in milliseconds. */
  readonly from?: Time | undefined;
  readonly showsAll?: boolean;
}

/** A sequence, and the rows with which its diagram opens. */
export interface Excerpt {
  readonly sequence: Sequence;
  readonly initialRow: number;
  readonly pageSize: number;
}

const [usualRows, maxRows] = [12, 24];
/** The rows before the event under discussion, which show what led to it. */
const leadingRows = 10;

const hasWrongValue = ({ steps }: SequenceRow): boolean => steps.some(({ wrongValue }) => wrongValue);

/**
 * Whether the diagram of a failing run shows where it goes wrong. If the description finds no wrong value, the diagram
 * has only the traffic, and a test's message explains the bug better.
 */
export const showsCause = (trace: Trace, description: SystemDescription): boolean =>
  description.isLiteral ||
  (tryDescribing(() =>
    buildSequence(trace, description, { marksWrongValues: true }).rows.some(hasWrongValue),
  ) ??
    false);

/** Opens a run at its first wrong value. Without one, it opens at its violation, or else at its first fault. */
export function excerptOf(
  indexedTrace: IndexedTrace,
  description: SystemDescription,
  { violation, marksWrongValues = violation !== undefined, from, showsAll }: ExcerptOptions,
): Excerpt {
  const options = { marksWrongValues, showsMessage: () => showsAll || undefined };
  let sequence = buildSequence(indexedTrace, description, options);
  if (!showsAll) {
    const hidden = indexedTrace.trace.nodes.filter((node) => isIdle(sequence, node));
    if (hidden.length > 0 && sequence.rows.length > 0)
      sequence = buildSequence(indexedTrace, description, { ...options, hidden });
    const isLong = sequence.rows.length > usualRows;
    sequence = omitRows(
      sequence,
      (row) => isInTransit(row) || (isLong && isRedirect(indexedTrace, description, row)),
    );
    const repetitions = tryDescribing(() => description.repetitions?.(indexedTrace.trace));
    if (repetitions) sequence = foldRows(sequence, ...repetitions);
  }
  const { rows } = sequence;
  const wrongRow = rows.findIndex(hasWrongValue);
  const startingAt = (initialRow: number): Excerpt => {
    // A page grows to reach the end of the run, or to show what a wrong value leads to.
    const rest = rows.length - initialRow;
    return {
      sequence,
      initialRow,
      pageSize: rest <= maxRows || wrongRow >= 0 ? Math.min(Math.max(rest, usualRows), maxRows) : usualRows,
    };
  };
  if (from !== undefined) return startingAt(rowIndexAt(sequence, from));
  // Without a mark, the cause can be anywhere in the run.
  if (violation && wrongRow < 0 && rows.length <= maxRows) return startingAt(0);
  const faultRow = rows.findIndex(({ kind }) => ['crash', 'stop', 'pause', 'cut'].includes(kind));
  const first = (wrongRow >= 0 ? wrongRow : violation ? rows.length - 1 : faultRow) - leadingRows;
  // Skipping only a few rows saves little, and loses the start of the story.
  return startingAt(first <= 3 ? 0 : first);
}

/** Whether a node's column would be empty. */
function isIdle({ rows, initial, columnOf }: Sequence, node: NodeId): boolean {
  const column = columnOf.get(node)!;
  const isInvolved = ({ steps, arrows }: SequenceRow) =>
    steps.some((step) => step.node === node) ||
    arrows.some(({ from, to }) => from === column || to === column);
  return initial[column] === emptyColumn && !rows.some(isInvolved);
}

/** Whether a row only sends slow messages. The row in which they arrive says when they were sent. */
const isInTransit = ({ kind, arrows }: SequenceRow): boolean =>
  kind === 'message' && arrows.every(({ end, message }) => end === 'delayed' && message.end);

/** Whether a row is a redirect, or a retry that gets only a redirect or reaches a server that is down. */
function isRedirect(
  { trace }: IndexedTrace,
  description: SystemDescription,
  { arrows, steps }: SequenceRow,
): boolean {
  const isRoutine = (reply: Parameters<typeof labelOf>[1]) =>
    reply.role === 'reply' && labelOf(description, reply).visibility === 'routine';
  const flight = arrows[0]?.message;
  if (flight?.role !== 'request') return flight !== undefined && isRoutine(flight);
  const isRetry = trace.events[flight.sent - 1]?.kind === 'retry';
  return (
    isRetry && (flight.end?.lost === 'down' || steps.some((step) => effectsOf(step, 'send').some(isRoutine)))
  );
}
