import { useMemo, useRef, useState, type ComponentType } from 'react';
import type { Run } from '../../../systems/run-scenario-text.ts';
import { Boundary } from '../../ui/ErrorBoundary.tsx';
import { Button } from '../../ui/Button.tsx';
import { Notice } from '../../ui/Notice.tsx';
import lesson from '../lesson.module.css';
import type { RunPictureProps } from '../../figures/Timeline/ScenarioRun.tsx';
import { Paused, useAnswer } from '../Answer.tsx';
import { useLate } from '../../ui/useLazyLoad.ts';
import { ScenarioPanel, Troubles } from './ScenarioPanel.tsx';
import { Still } from './StaticFigure.tsx';
import { useLinkedRun } from './useLinkedRun.ts';

/** What a lesson says about a run that it shows. */
export interface ScenarioFigureProps {
  readonly title: string;
  /** Describes the picture for readers who cannot see it. */
  readonly alt: string;
  /** The scenario. From src/plugins/remark-lesson-files.ts. */
  readonly source: string;
  /** Lines that are hidden until the reader shows them, separated by spaces. */
  readonly hide?: string;
  /**
   * The time at which the picture opens, in milliseconds, and words from the sentence of the event that is selected
   * then.
   */
  readonly at?: string;
  readonly find?: string;
  /** The prediction that it answers. From src/plugins/remark-answers.ts. */
  readonly answers?: string;
}

/** What a figure tells the picture of its run. */
interface RunFigureProps extends ScenarioFigureProps {
  readonly load: () => Promise<Parts>;
}

/** What a figure loads: the systems, and the component that draws their runs. */
export interface Parts {
  readonly Picture: ComponentType<RunPictureProps>;
  readonly runText: (text: string) => Run;
  readonly sentencesOf: (error: unknown) => readonly string[];
}

/** A scenario that runs in the page and is drawn. The reader can change it, run it, and share it. */
export function RunFigure({ load, title, alt, source, hide = '', at, find, answers }: RunFigureProps) {
  const hidden = useMemo(() => hide.split(/\s+/).filter(Boolean), [hide]);
  const start = at === undefined ? undefined : Number(at);
  const answer = useAnswer(answers);
  const isPaused = !answer.isOpen;
  const figure = useRef<HTMLElement>(null);
  const parts = useLate(figure, load);
  const [own, setOwn] = useState<string>();
  const linked = useLinkedRun(title, figure);
  const text = own ?? linked.text ?? source;
  const run = useRun(parts, text);
  const shown = useLast(run);

  return (
    <figure ref={figure} className={lesson.figure} data-run-figure={title}>
      <Paused answer={answer}>
        {(linked.sentence !== undefined || linked.text !== undefined) && (
          <Notice role="status">
            {linked.sentence ?? (linked.text !== undefined && 'This run was opened from a link.')}{' '}
            <Button
              onClick={() => {
                setOwn(undefined);
                linked.leave();
              }}
            >
              {linked.sentence === undefined ? 'Show the original run' : 'Close'}
            </Button>
          </Notice>
        )}
        {run && 'sentences' in run && !shown && <Troubles sentences={run.sentences} />}
        {parts && shown ? (
          <Boundary of={shown} sentence="This run cannot be drawn. Change its scenario, or reload the page.">
            <parts.Picture
              {...{ title, alt, text }}
              onText={setOwn}
              system={shown.system}
              scenario={shown.scenario}
              trace={shown.trace}
              hidden={hidden}
              at={start}
              find={find}
              isPaused={isPaused}
              judgement={shown.judgement}
              panels={[
                {
                  name: 'Scenario',
                  show: () => (
                    <ScenarioPanel
                      figure={title}
                      text={text}
                      source={source}
                      judgement={shown.judgement}
                      sentences={run && 'sentences' in run ? run.sentences : []}
                      onRun={setOwn}
                    />
                  ),
                },
              ]}
            />
          </Boundary>
        ) : (
          <Still alt={alt} of={{ text: source, hidden, at: start, find, isPaused }} />
        )}
      </Paused>
      <figcaption>{title}</figcaption>
    </figure>
  );
}

type Outcome = Run | { readonly sentences: readonly string[] };

function useRun(parts: Parts | undefined, text: string): Outcome | undefined {
  return useMemo(() => {
    if (!parts) return undefined;
    try {
      return parts.runText(text);
    } catch (error) {
      return { sentences: parts.sentencesOf(error) };
    }
  }, [parts, text]);
}

/** While the scenario has a mistake, the last picture remains. */
function useLast(run: Outcome | undefined): Run | undefined {
  const last = useRef<Run>(undefined);
  if (run && 'trace' in run) last.current = run;
  return last.current;
}
