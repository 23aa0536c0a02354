import type { Trace, TraceEvent } from '../sim/index.ts';
import { formatValueAsProse } from '../lib/text/value-in-prose.ts';
import { describeEvent } from './describe-event.ts';
import { indexTrace } from './trace-index.ts';

/**
 * Explains a short run with one sentence for each delivery, timeout, crash, loss and duplication, including
 * its effect on the node.
 */
export function narrateTrace(trace: Trace): readonly string[] {
  const indexedTrace = indexTrace(trace);
  return trace.events.flatMap((event, at) =>
    isCause(event) ? [describeEvent(indexedTrace, at, at + 1, formatValueAsProse)] : [],
  );
}

const isCause = ({ kind }: TraceEvent): boolean =>
  ['deliver', 'timer', 'crash', 'lose', 'duplicate'].includes(kind);
