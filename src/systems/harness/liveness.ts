import type { Trace } from '../../sim/index.ts';
import { commandLabel } from '../raft/description/server-state.ts';

/**
 * A liveness check: describes the first request that never got a result. Faults must end early enough for
 * every client to retry.
 */
export function findUnansweredRequest({ events }: Trace): string | undefined {
  const completed = new Set(
    events.flatMap((event) => (event.kind === 'return' ? [`${event.node} ${event.request}`] : [])),
  );
  for (const event of events)
    if (event.kind === 'invoke' && !completed.has(`${event.node} ${event.request}`))
      return `${event.node}’s request “${commandLabel(event.command)}” never completed.`;
  return undefined;
}
