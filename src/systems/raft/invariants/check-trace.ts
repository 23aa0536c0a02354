import type { Trace, TraceEvent } from '../../../sim/index.ts';
import { createChecker, type InvariantViolation, type InvariantChecker } from './checker.ts';

/** The first violation in a trace, with the index of its event, or null if there is none. */
export function findViolation(
  { events }: Trace,
  checker: InvariantChecker = createChecker(),
): (InvariantViolation & { readonly event: number }) | null {
  for (const event of events.keys()) {
    const violation = checkEvent(events, event, checker);
    if (violation) return { ...violation, event };
  }
  return null;
}

/** Passes one event's state change to the checker, which must have seen all earlier events. */
export function checkEvent(
  events: readonly TraceEvent[],
  index: number,
  checker: InvariantChecker,
): InvariantViolation | undefined {
  const event = events[index]!;
  if (event.kind === 'crash' || event.kind === 'stop') checker.check(event.node, null, event.at);
  // If a crash interrupts a step, the server never reaches the state after that step.
  return 'state' in event && !crashesMidStep(events, index)
    ? checker.check(event.node, event.state, event.at)
    : undefined;
}

/** Whether the step that begins with this event ends in a crash. The effects of a step follow it in the trace. */
function crashesMidStep(events: readonly TraceEvent[], index: number): boolean {
  const { kind } = events[index]!;
  if (kind !== 'start' && kind !== 'deliver' && kind !== 'timer' && kind !== 'synced') return false;
  for (let next = index + 1; next < events.length; next++) {
    const event = events[next]!;
    if (event.kind === 'crash') return event.effects !== null;
    if (!effectKinds.has(event.kind)) return false;
  }
  return false;
}

const effectKinds: ReadonlySet<TraceEvent['kind']> = new Set([
  'send',
  'write',
  'sync',
  'apply',
  'set-timer',
  'cancel-timer',
  'note',
  'lose',
  'duplicate',
  'delay',
]);
