import type { IncidentRun } from '../../systems/incident/sample.ts';
import type { LessonSummary } from '../../features/course/catalogue.ts';
import type { IncidentSimulator } from '../../features/incident-night/worker-client.ts';
import { hashOf, type DrillPosition } from '../../features/incident-night/url-state.ts';

/** What the page knows of its surroundings, because it also works as a single file, without the course. */
export interface Around {
  readonly lives: IncidentSimulator;
  /** The lessons to which a night can lead, by their address. */
  readonly lessons: readonly LessonSummary[];
  /** The address of the course, which may be unknown. */
  readonly course: string | undefined;
  /** The address of this page as a single file. Undefined in that file. */
  readonly file?: string;
}

/** What each part of the page shows: a place, and what the cluster has lived through until then. */
export interface Shown {
  readonly place: DrillPosition;
  readonly life: IncidentRun;
  readonly around: Around;
}

export const go = (place: DrillPosition): void => void (location.hash = hashOf(place));
