import type { ComponentType } from 'react';
import {
  LazyScenarioFigure,
  type ScenarioFigureModules,
  type ScenarioFigureProps,
} from './LazyScenarioFigure.tsx';
import type { FaultInjectionTimelineProps } from '../../figures/Timeline/FaultInjectionTimeline.tsx';

/** An interactive timeline of a scenario's run. The simulator and the timeline load on demand. */
export const ScenarioFigure = (props: ScenarioFigureProps) => <LazyScenarioFigure {...props} load={load} />;

const load = () =>
  withSystems(
    import(/* webpackChunkName: "lockstep-run" */ '../../figures/Timeline/FaultInjectionTimeline.tsx').then(
      ({ FaultInjectionTimeline }) => FaultInjectionTimeline,
    ),
  );

/** Loads the timeline together with every system that a lesson's scenario can name. */
async function withSystems(
  picture: Promise<ComponentType<FaultInjectionTimelineProps>>,
): Promise<ScenarioFigureModules> {
  const [Picture, { runRegisteredScenario: runText, errorMessages: sentencesOf }] = await Promise.all([
    picture,
    import(/* webpackChunkName: "lockstep-systems" */ '../../../systems/registry.ts'),
  ]);
  return { Picture, runText, sentencesOf };
}
