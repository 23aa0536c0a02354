import type { Trace } from '../../../sim/index.ts';
import { formatList } from '../../../lib/text/format-list.ts';
import { observe, type RaftServerView } from '../index.ts';
import { entryAt } from '../log.ts';

/**
 * Summarizes which servers led and which lost entries, so that learners see what their scenario did: “n1 was
 * leader from 24 ms.”
 */
export function summarizeRun({ events }: Trace): string {
  const servers = new Map<string, RaftServerView>();
  const leaderships: string[] = [];
  const losses: string[] = [];
  for (const event of events) {
    if (!('state' in event)) continue;
    const { node, at } = event;
    const before = servers.get(node);
    const after = observe(event.state);
    if (after === null) continue;
    servers.set(node, after);
    if (after.role === 'leader' && before?.role !== 'leader')
      leaderships.push(`${node}${leaderships.length === 0 ? ' was leader' : ''} from ${at} ms`);
    const lost = before === undefined ? 0 : countLost(before.log, after.log);
    if (lost > 0) losses.push(` At ${at} ms ${node} lost ${lost === 1 ? 'an entry' : `${lost} entries`}.`);
  }
  return (
    (leaderships.length === 0 ? 'No leader was elected.' : `${formatList(leaderships)}.`) + losses.join('')
  );
}

/** The number of entries that are now neither in the log nor covered by a snapshot. */
const countLost = (before: RaftServerView['log'], after: RaftServerView['log']): number =>
  before.entries.filter((entry, offset) => {
    const index = before.base.index + 1 + offset;
    return index > after.base.index && entryAt(after, index)?.term !== entry.term;
  }).length;
