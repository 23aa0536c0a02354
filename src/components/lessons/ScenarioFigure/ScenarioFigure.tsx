import type { ComponentType } from 'react';
import { RunFigure, type Parts, type ScenarioFigureProps } from './RunFigure.tsx';
import type { RunPictureProps } from '../../figures/Timeline/ScenarioRun.tsx';

/** A scenario whose run the reader can touch. */
export const ScenarioFigure = (props: ScenarioFigureProps) => <RunFigure {...props} load={load} />;

const load = () =>
  withSystems(
    import(/* webpackChunkName: "lockstep-run" */ '../../figures/Timeline/ScenarioRun.tsx').then(
      ({ ScenarioRun }) => ScenarioRun,
    ),
  );

/** Loads a picture together with all systems that a lesson's scenario can name. */
async function withSystems(picture: Promise<ComponentType<RunPictureProps>>): Promise<Parts> {
  const [Picture, { runText, errorMessages: sentencesOf }] = await Promise.all([
    picture,
    import(/* webpackChunkName: "lockstep-systems" */ '../../../systems/registry.ts'),
  ]);
  return { Picture, runText, sentencesOf };
}
