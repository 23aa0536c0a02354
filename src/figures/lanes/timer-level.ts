import type { NodeId, Time, TraceEvent } from '../../sim/index.ts';
import type { Band, Lane, Span } from './lanes.ts';

/** The time left on a node's timer, as a share of `most`, sampled for drawing as a level. */
export function sandOf(
  events: readonly TraceEvent[],
  { node, timer, most }: { readonly node: NodeId; readonly timer: string; readonly most: Time },
  [first, last]: Span,
): NonNullable<Lane['level']>['at'] {
  const points: [at: Time, share: number][] = [];
  let [turned, due] = [0, 0];
  const runTo = (end: Time) => {
    const [from, to] = [Math.max(first, turned), Math.min(last, end)];
    if (from < to) for (const at of [from, to]) points.push([at, Math.max(0, due - at) / most]);
  };
  for (const event of events) {
    if (!('node' in event) || event.node !== node) continue;
    const isSet = event.kind === 'set-timer' && event.timer === timer;
    const isGone = event.kind === 'crash' || (event.kind === 'cancel-timer' && event.timer === timer);
    if (!isSet && !isGone) continue;
    runTo(event.at);
    [turned, due] = [event.at, isSet ? event.due : 0];
  }
  runTo(last);
  return points;
}

/** When a server led, in the colour of its term. */
export const leadsIn = ({ says = [] }: Lane, [first, last]: Span): readonly Band[] =>
  says.flatMap(({ at, words, leaderTerm: term }, nth) => {
    const [from, to] = [Math.max(at, first), Math.min(says[nth + 1]?.at ?? Infinity, last)];
    return term && from < to ? [{ from, to, words, hue: term }] : [];
  });
