import type { NodeId, Time, TraceEvent } from '../../sim/index.ts';
import type { Lane, TimeRange } from './lanes.ts';

/** The time left on a node's timer, as a fraction of `maxMs`, sampled for drawing as a level. */
export function sampleTimerRemaining(
  events: readonly TraceEvent[],
  { node, timer, maxMs }: { readonly node: NodeId; readonly timer: string; readonly maxMs: Time },
  [first, last]: TimeRange,
): NonNullable<Lane['level']>['at'] {
  const points: [at: Time, share: number][] = [];
  let [setAt, due] = [0, 0];
  const sampleUntil = (end: Time) => {
    const [from, to] = [Math.max(first, setAt), Math.min(last, end)];
    if (from < to) for (const at of [from, to]) points.push([at, Math.max(0, due - at) / maxMs]);
  };
  for (const event of events) {
    if (!('node' in event) || event.node !== node) continue;
    const isSet = event.kind === 'set-timer' && event.timer === timer;
    const isCleared = event.kind === 'crash' || (event.kind === 'cancel-timer' && event.timer === timer);
    if (!isSet && !isCleared) continue;
    sampleUntil(event.at);
    [setAt, due] = [event.at, isSet ? event.due : 0];
  }
  sampleUntil(last);
  return points;
}
