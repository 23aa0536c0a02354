import { Suspense, useEffect, useMemo, useRef, useState, type ReactNode } from 'react';
import { flushSync } from 'react-dom';
import { eventAt, isOver, momentAfter, momentAt, openingAt, type Moment } from '../../../figures/playhead.ts';
import { buildTimelineModel } from '../../../figures/timeline/view-model.ts';
import type { TimelineModel } from '../../../figures/timeline/segments.ts';
import { sentenceOf } from '../../../figures/describe-event.ts';
import { indexTrace } from '../../../figures/trace-index.ts';
import type { Intervention, NodeId, Time, Trace } from '../../../sim/index.ts';
import { late } from '../../ui/lazy.ts';
import { createLive, useSettled } from '../inspector/live.ts';
import { Button, ButtonRow } from '../../ui/Button.tsx';
import { Deeds, type Touched } from './FaultMenu.tsx';
import { lastTold, Picture } from './Picture.tsx';
import { WhatHappened } from './WhatHappened.tsx';
import styles from './Timeline.module.css';

const AllEvents = late(() =>
  import(/* webpackChunkName: "lockstep-events" */ './AllEvents.tsx').then(({ AllEvents }) => AllEvents),
);
const everything = 'Everything';

/** What else can be known about a run. A button opens it below the picture. */
export interface RunPanel {
  readonly name: string;
  /** Whether it is open from the start. */
  readonly isOpen?: boolean;
  /** @param event the one that the picture describes, by its place in the trace */
  readonly show: (event: number) => ReactNode;
}

export interface RunProps {
  readonly trace: Trace;
  readonly title: string;
  /** Describes the picture for readers who cannot see it. */
  readonly alt?: string;
  /** The run is recorded up to this time. */
  readonly until?: Time;
  /** Where it opens: after the first step at this time or later, and with `find` after the first whose sentence contains these words. */
  readonly at?: Time | undefined;
  readonly find?: string | undefined;
  /** Whether it stands still before this step, with its future hidden. */
  readonly isPaused?: boolean;
  readonly isQuiet?: boolean;
  /** Whether there is little height for it. */
  readonly isLow?: boolean;
  readonly hasWindow?: boolean;
  /** Nodes and clients without a row. */
  readonly hidden?: readonly NodeId[];
  /** Another run, which stands pale behind this one from where they differ, and its name in a word. */
  readonly behind?: { readonly name: string; readonly trace: Trace } | undefined;
  /** Changes the run from a time on. Without it, the reader can only look. */
  readonly onAct?: (what: readonly Intervention[], at: Time) => void;
  readonly onUndo?: (() => void) | undefined;
  readonly panels?: readonly RunPanel[];
  /** Called when the reader has chosen another moment. */
  readonly onTime?: (time: Time) => void;
}

const none: readonly never[] = [];

/** The picture of a run, and what can be known about it. It is its own slider: a drag moves time, a press opens a scene. */
export function Run(props: RunProps) {
  const {
    trace,
    title,
    alt,
    until = 0,
    at,
    find,
    isPaused = false,
    isQuiet = false,
    isLow = false,
    behind,
    onAct,
    onUndo,
    onTime,
    hidden = none,
    panels = none,
    // What is open below the picture is read together with it.
    hasWindow = panels.some(({ isOpen }) => isOpen),
  } = props;
  const otherTrace = behind?.trace;
  const other = useMemo(
    () => (otherTrace ? buildTimelineModel(indexTrace(otherTrace, undefined, until)) : undefined),
    [otherTrace, until],
  );
  const frames = useMemo(() => indexTrace(trace, undefined, until), [trace, until]);
  const [panel, setPanel] = useState(panels.find(({ isOpen }) => isOpen)?.name);
  const isWhole = panel === everything;
  const story = useMemo(
    () => buildTimelineModel(frames, { behind: other, hidden, isWhole }),
    [frames, other, hidden, isWhole],
  );
  const [clock] = useState(() =>
    createLive(openingAt(frames, at, find, (event) => sentenceOf(frames, event), isPaused)),
  );
  const [shown, setShown] = useState(frames);
  const done = useRef<Time>(0);
  // In another run, other events have happened by this time. What the reader has done must be among them.
  if (shown !== frames) {
    setShown(frames);
    const isAtEnd = isOver(shown, clock.now());
    clock.become(momentAt(frames, isAtEnd ? frames.until : Math.max(clock.now().time, done.current)));
    done.current = 0;
  }
  const now = useSettled(clock);
  useEffect(() => onTime?.(now.time), [onTime, now.time]);
  const [touched, setTouched] = useState<Touched | null>(null);
  const act = (what: readonly Intervention[], at: Time) => {
    setTouched(null);
    done.current = at;
    onAct!(what, at);
  };

  return (
    <section className={styles.run} aria-label={`Run: ${title}`}>
      <Picture
        {...{ story, clock, alt, touched }}
        hasWindow={hasWindow}
        {...{ isPaused, isQuiet, isLow }}
        behind={other && { name: behind!.name, story: other }}
        {...(onAct && { onAct: act, onTouch: setTouched })}
      >
        {onUndo && (
          <Button look="link" onClick={onUndo}>
            Undo
          </Button>
        )}
      </Picture>
      {touched && onAct && (
        <Deeds
          {...{ story, touched }}
          event={now.event}
          onAct={(what) => act(what, timeOf(story, touched, now))}
          onClose={() => setTouched(null)}
        />
      )}
      <Panels
        open={panel}
        onOpen={setPanel}
        event={eventAt(frames, now.event) ?? 0}
        panels={[
          {
            name: 'What happened',
            show: () => (
              <WhatHappened
                story={story}
                said={lastTold(story, now)}
                onStep={(step) => clock.settle(momentAfter(frames, frames.steps[step]!.end))}
              />
            ),
          },
          {
            name: everything,
            show: () => (
              <Suspense fallback={<p>Loading events…</p>}>
                <AllEvents {...{ frames, clock }} />
              </Suspense>
            ),
          },
          ...panels,
        ]}
      />
    </section>
  );
}

/** A message is changed when it is sent, and a node after everything that has happened so far. */
const timeOf = ({ frames }: TimelineModel, touched: Touched, { time }: Moment): Time =>
  'flight' in touched ? frames.index.flights[touched.flight]!.sentAt : Math.floor(time) + 1;

interface PanelsProps {
  readonly panels: readonly RunPanel[];
  readonly event: number;
  /** The name of the open one. */
  readonly open: string | undefined;
  readonly onOpen: (name: string | undefined) => void;
}

/** Buttons in a row, each of which opens a panel below it. */
function Panels({ panels, event, open, onOpen }: PanelsProps) {
  const shown = panels.find(({ name }) => name === open)?.show(event);
  const press = (button: Element, name: string) => {
    const { top } = button.getBoundingClientRect();
    flushSync(() => onOpen(name === open ? undefined : name));
    // The picture may have another height now. The button stays under the finger.
    scrollBy({ top: button.getBoundingClientRect().top - top, behavior: 'instant' });
  };
  return (
    <>
      <ButtonRow className={styles.panels}>
        {panels.map(({ name }) => (
          <Button
            key={name}
            look="link"
            aria-expanded={name === open}
            onClick={({ currentTarget }) => press(currentTarget, name)}
          >
            {name}
          </Button>
        ))}
      </ButtonRow>
      {shown && (
        // It scrolls by itself, so the keyboard must be able to reach it.
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex
        <div className={styles.panel} role="group" aria-label={open} tabIndex={0}>
          {shown}
        </div>
      )}
    </>
  );
}
