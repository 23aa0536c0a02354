import type { Trace, TraceEvent } from '../sim/index.ts';
import { inProse } from '../lib/text/value-in-prose.ts';
import { sentenceOf } from './describe-event.ts';
import { indexTrace } from './trace-index.ts';

/** What the network, the clocks and the power did in a short run, and what came of it: a sentence for each move. */
export function causesIn(trace: Trace): readonly string[] {
  const frames = indexTrace(trace);
  return trace.events.flatMap((event, at) =>
    isMove(event) ? [sentenceOf(frames, at, at + 1, inProse)] : [],
  );
}

const isMove = ({ kind }: TraceEvent): boolean =>
  ['deliver', 'timer', 'crash', 'lose', 'duplicate'].includes(kind);
