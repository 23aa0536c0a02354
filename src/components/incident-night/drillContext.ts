import type { IncidentRun } from '../../systems/incident/incident-sample.ts';
import type { LessonSummary } from '../../features/course/catalogue-types-and-paths.ts';
import type { IncidentSimulator } from '../../features/incident-night/worker-client.ts';
import { drillHash, type DrillUrlState } from '../../features/incident-night/url-state.ts';

/** What the drill needs from its host, which is either the site or the standalone HTML file. */
export interface DrillHostConfig {
  readonly simulator: IncidentSimulator;
  /** The lessons that a debrief can link to. */
  readonly lessons: readonly LessonSummary[];
  /** The site's base URL. Undefined in the standalone file. */
  readonly courseUrl: string | undefined;
  /** The URL of the standalone file. Undefined in that file. */
  readonly standaloneUrl?: string;
}

/** The props of each drill view: the current position, and the simulated run up to it. */
export interface DrillViewProps {
  readonly position: DrillUrlState;
  readonly run: IncidentRun;
  readonly context: DrillHostConfig;
}

/** Navigates to a position by changing the URL hash. */
export const navigateToDrillPosition = (position: DrillUrlState): void =>
  void (location.hash = drillHash(position));
