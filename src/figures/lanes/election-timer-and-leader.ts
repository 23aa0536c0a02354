import type { NodeId, Time, TraceEvent } from '../../sim/index.ts';
import type { LaneStateBand, Lane, TimeRange } from './lanes.ts';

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

/** The periods in which a server was the leader, as bands in the color of its term. */
export const leaderBands = ({ statuses = [] }: Lane, [first, last]: TimeRange): readonly LaneStateBand[] =>
  statuses.flatMap(({ at, words, leaderTerm: term }, index) => {
    const [from, to] = [Math.max(at, first), Math.min(statuses[index + 1]?.at ?? Infinity, last)];
    return term && from < to ? [{ from, to, words, hue: term }] : [];
  });
