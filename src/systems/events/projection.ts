import type { DomainEvent, RecordedEvent } from './event.ts';
import { runDeterministic } from './determinism-guard.ts';

/**
 * Derives a view (a read model) from the events to serve one query. No decision is based on a view, so it can
 * be deleted and rebuilt.
 */
export interface Projection<View, Event extends DomainEvent> {
  initialView(): View;
  /** Returns the same view for events that do not matter to it. */
  project(view: View, recorded: RecordedEvent<Event>): View;
}

/** A view and its checkpoint, which are stored together in one write. */
export interface ProjectionState<View> {
  readonly view: View;
  /** The position of the last event that the view has processed; 0 before the first. */
  readonly checkpoint: number;
}

export type CatchUpResult<View> =
  | { readonly kind: 'caught-up'; readonly projected: ProjectionState<View> }
  /** Events are missing. Those before the gap have been processed. */
  | { readonly kind: 'gap'; readonly projected: ProjectionState<View> }
  /** The projection threw an error. It stops before the event, and will get it again. */
  | { readonly kind: 'failed'; readonly projected: ProjectionState<View>; readonly reason: string };

/** The initial view of a projection, at checkpoint 0. */
export const initialProjection = <View>(projection: Projection<View, never>): ProjectionState<View> => ({
  view: runDeterministic('initialView', () => projection.initialView()),
  checkpoint: 0,
});

/** Processes events in the order of their positions, skips those that it has processed before, and stops at a gap or an error. */
export function catchUp<View, Event extends DomainEvent>(
  projection: Projection<View, Event>,
  from: ProjectionState<View>,
  events: readonly RecordedEvent<Event>[],
): CatchUpResult<View> {
  let projected = from;
  for (const recorded of events) {
    const { position, event } = recorded;
    const next = projected.checkpoint + 1;
    if (position < next) continue;
    if (position > next) return { kind: 'gap', projected };
    const { view } = projected;
    try {
      projected = {
        view: runDeterministic('project', () => projection.project(view, recorded)),
        checkpoint: position,
      };
    } catch (error) {
      return {
        kind: 'failed',
        projected,
        reason: `The projection threw an error on ${event.type} at position ${position}, and stopped after position ${projected.checkpoint}. Nothing is lost: fix the projection and resume, or rebuild the view. The error was: ${error instanceof Error ? error.message : String(error)}`,
      };
    }
  }
  return { kind: 'caught-up', projected };
}
