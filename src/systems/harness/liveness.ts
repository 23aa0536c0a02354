import type { Trace } from '../../sim/index.ts';

/** A sentence about the first request without an answer. Faults must end early enough for every client to ask again. */
export function unanswered({ events }: Trace): string | undefined {
  const answered = new Set(
    events.flatMap((event) => (event.kind === 'return' ? [`${event.node} ${event.request}`] : [])),
  );
  for (const event of events)
    if (event.kind === 'invoke' && !answered.has(`${event.node} ${event.request}`))
      return `${event.node} never received a response to request ${event.request}.`;
  return undefined;
}
