import type { DomainEvent, RecordedEvent } from './event.ts';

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

/** The initial view of a projection, at checkpoint 0. */
export const initialProjection = <View>(projection: Projection<View, never>): ProjectionState<View> => ({
  view: projection.initialView(),
  checkpoint: 0,
});

/** Processes events in the order of their positions, skips those that it has processed before, and stops at a gap. */
export function catchUp<View, Event extends DomainEvent>(
  projection: Projection<View, Event>,
  from: ProjectionState<View>,
  events: readonly RecordedEvent<Event>[],
): ProjectionState<View> {
  let projected = from;
  for (const recorded of events) {
    const { position } = recorded;
    const next = projected.checkpoint + 1;
    if (position < next) continue;
    if (position > next) break;
    projected = { view: projection.project(projected.view, recorded), checkpoint: position };
  }
  return projected;
}
