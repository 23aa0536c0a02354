import type { TraceEvent } from './trace.ts';

/** Events of these kinds begin a step: an input of a node, or an intervention. All others are immediate effects. */
const stepStartKinds: ReadonlySet<TraceEvent['kind']> = new Set([
  'start',
  'deliver',
  'timer',
  'synced',
  'invoke',
  'retry',
  'crash',
  'stop',
  'pause',
  'resume',
  'cut',
  'heal',
  'settings',
  'error',
]);

/**
 * Whether this event begins a new step. An intervention by hand can come between two steps, but not within one.
 */
export function isBetweenSteps(events: readonly TraceEvent[], event: number): boolean {
  const [before, next] = [events[event - 1]!, events[event]!];
  if (before.at !== next.at) return true;
  switch (next.kind) {
    // A partition cuts many links at once.
    case 'cut':
    case 'heal':
      return before.kind !== next.kind;
    // With effects, the crash happened within a step.
    case 'crash':
      return next.effects === null;
    // A client that is redirected retries immediately.
    case 'retry':
      return before.kind !== 'deliver' || before.node !== next.node;
    // A loss belongs to the step that sent the message, or to the crash of the node for which it waited. A loss at arrival is its own step.
    case 'lose':
      return !(before.kind === 'send' && before.id === next.id) && !fails.has(before.kind);
    default:
      return stepStartKinds.has(next.kind);
  }
}

const fails: ReadonlySet<TraceEvent['kind']> = new Set(['lose', 'crash', 'stop']);
