import type { ComponentType } from 'react';
import { RunFigure, type RunFigureModules, type ScenarioFigureProps } from './RunFigure.tsx';
import type { ScenarioRunProps } from '../../figures/Timeline/ScenarioRun.tsx';

/** An interactive timeline of a scenario's run. The simulator and the timeline load on demand. */
export const ScenarioFigure = (props: ScenarioFigureProps) => <RunFigure {...props} load={load} />;

const load = () =>
  withSystems(
    import(/* webpackChunkName: "lockstep-run" */ '../../figures/Timeline/ScenarioRun.tsx').then(
      ({ ScenarioRun }) => ScenarioRun,
    ),
  );

/** Loads the timeline together with every system that a lesson's scenario can name. */
async function withSystems(picture: Promise<ComponentType<ScenarioRunProps>>): Promise<RunFigureModules> {
  const [Picture, { runRegisteredScenario: runText, errorMessages: sentencesOf }] = await Promise.all([
    picture,
    import(/* webpackChunkName: "lockstep-systems" */ '../../../systems/registry.ts'),
  ]);
  return { Picture, runText, sentencesOf };
}
