import { useMemo, useRef, useState } from 'react';
import type { ScenarioTextRun } from '../../../systems/registry.ts';
import { Button } from '../../ui/Button.tsx';
import { ErrorBoundary } from '../../ui/ErrorBoundary.tsx';
import { Panel } from '../../ui/Panel.tsx';
import { useFocusRecovery } from '../../ui/useFocusRecovery.ts';
import { useLazyLoad } from '../../ui/useLazyLoad.ts';
import { VisuallyHidden } from '../../ui/VisuallyHidden.tsx';
import lesson from '../lesson.module.css';
import type { ScenarioExcerpt } from './ScenarioDiagram.tsx';
import { ScenarioErrors, ScenarioPanel } from './ScenarioPanel.tsx';
import { ServerRenderedFigure } from './ServerRenderedFigure.tsx';
import styles from './ScenarioFigure.module.css';

export interface ScenarioFigureProps extends ScenarioExcerpt {
  /** Summarizes the figure for readers who can't see it. */
  readonly alt: string;
  /** Shown under the diagram. It says why the run goes as it does. */
  readonly caption?: string;
  /** The scenario. From src/plugins/markdown/remark-lesson-files.ts. */
  readonly source: string;
}

/** The diagram and the simulator, with every system that a lesson's scenario can name. */
async function load() {
  const [{ ScenarioDiagram }, { runRegisteredScenario, errorMessages }] = await Promise.all([
    import(/* webpackChunkName: "lockstep-run" */ './ScenarioDiagram.tsx'),
    import(/* webpackChunkName: "lockstep-systems" */ '../../../systems/registry.ts'),
  ]);
  return { ScenarioDiagram, runRegisteredScenario, errorMessages };
}

/** A scenario that runs in the page, as a sequence diagram. The reader can change it and run it. */
export function ScenarioFigure({ alt, caption, source, ...excerpt }: ScenarioFigureProps) {
  const { title } = excerpt;
  const figure = useRef<HTMLElement>(null);
  useFocusRecovery(figure);
  const modules = useLazyLoad(figure, load);
  const [edits, setEdits] = useState<readonly string[]>([]);
  const edit = (text: string) => setEdits([...edits, text]);
  const text = edits.at(-1) ?? source;
  const { run, errors } = useRun(modules, text);

  return (
    <figure
      ref={figure}
      id={`scenario-${title.toLowerCase().replaceAll(' ', '-')}`}
      data-interactive
      className={lesson.figure}
      aria-label={title}
      data-run-figure={title}
    >
      <p className="ls-figure-title">{title}</p>
      <VisuallyHidden>{alt}</VisuallyHidden>
      {!run && errors.length > 0 && <ScenarioErrors sentences={errors} />}
      <Panel className={styles.panel}>
        {modules && run ? (
          <ErrorBoundary
            resetKey={run}
            message="This run cannot be drawn. Change its scenario, or reload the page."
          >
            <modules.ScenarioDiagram
              {...excerpt}
              run={run}
              onText={edit}
              toolbar={
                edits.length > 0 && (
                  <Button data-next onClick={() => setEdits(edits.slice(0, -1))}>
                    Undo
                  </Button>
                )
              }
            />
          </ErrorBoundary>
        ) : (
          <ServerRenderedFigure figure={{ text: source, ...excerpt }} />
        )}
        <details className={styles.details}>
          <summary>Scenario</summary>
          {run && (
            <ScenarioPanel
              {...{ text, source }}
              checkResult={run.checkResult}
              sentences={errors}
              onRun={edit}
            />
          )}
        </details>
      </Panel>
      {caption && text === source && <figcaption>{caption}</figcaption>}
    </figure>
  );
}

/** Runs a scenario. While its text has errors, the last successful run stays on screen. */
function useRun(modules: Awaited<ReturnType<typeof load>> | undefined, text: string) {
  const last = useRef<ScenarioTextRun>(undefined);
  const { run, errors } = useMemo(() => {
    try {
      return { run: modules?.runRegisteredScenario(text), errors: [] };
    } catch (error) {
      return { run: undefined, errors: modules!.errorMessages(error) };
    }
  }, [modules, text]);
  if (run) last.current = run;
  return { run: last.current, errors };
}
