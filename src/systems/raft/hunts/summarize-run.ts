import type { Trace } from '../../../sim/index.ts';
import { formatList } from '../../../lib/text/format-list.ts';
import { observe, type Observed } from '../index.ts';
import { entryAt } from '../log.ts';

/** Who led in a run, and who lost entries, so that hunters see what their scenario has done: “n1 led from 24 ms.” */
export function retell({ events }: Trace): string {
  const servers = new Map<string, Observed>();
  const led: string[] = [];
  const losses: string[] = [];
  for (const event of events) {
    if (!('state' in event)) continue;
    const { node, at } = event;
    const before = servers.get(node);
    const after = observe(event.state);
    if (after === null) continue;
    servers.set(node, after);
    if (after.role === 'leader' && before?.role !== 'leader')
      led.push(`${node}${led.length === 0 ? ' was leader' : ''} from ${at} ms`);
    const lost = before === undefined ? 0 : countLost(before.log, after.log);
    if (lost > 0) losses.push(` At ${at} ms ${node} lost ${lost === 1 ? 'an entry' : `${lost} entries`}.`);
  }
  return (led.length === 0 ? 'No leader was elected.' : `${formatList(led)}.`) + losses.join('');
}

/** How many entries are no longer in the log, or in a snapshot. */
const countLost = (before: Observed['log'], after: Observed['log']): number =>
  before.entries.filter((entry, nth) => {
    const index = before.after.index + 1 + nth;
    return index > after.after.index && entryAt(after, index)?.term !== entry.term;
  }).length;
