import { Suspense, useEffect, useMemo, useRef, useState, type ReactNode } from 'react';
import { flushSync } from 'react-dom';
import {
  eventIndexToDescribe,
  isAtEndOfRun,
  playheadAfterEvents,
  playheadAt,
  initialPlayhead,
  type Playhead,
} from '../../../figures/playhead.ts';
import { buildTimelineModel } from '../../../figures/timeline/view-model.ts';
import type { TimelineModel } from '../../../figures/timeline/segments.ts';
import { describeEvent } from '../../../figures/describe-event.ts';
import { indexTrace } from '../../../figures/trace-index.ts';
import type { Intervention, NodeId, Time, Trace } from '../../../sim/index.ts';
import { lazyComponent } from '../../ui/lazyComponent.ts';
import { createAnimatedStore, useSettledState } from '../inspector/animated-store.ts';
import { Button, ButtonRow } from '../../ui/Button.tsx';
import { FaultMenu, type FaultTarget } from './FaultMenu.tsx';
import { latestNonHeartbeatStep, TimelineView } from './TimelineView.tsx';
import { StepList } from './StepList.tsx';
import styles from './Timeline.module.css';

const AllEventsPanel = lazyComponent(() =>
  import(/* webpackChunkName: "lockstep-events" */ './AllEventsPanel.tsx').then(
    ({ AllEventsPanel }) => AllEventsPanel,
  ),
);
const allEventsPanelName = 'Everything';

/** A panel with more about a run. A button opens it below the timeline. */
export interface TimelineDetailPanel {
  readonly name: string;
  /** Whether it is open from the start. */
  readonly isOpen?: boolean;
  /** @param event the index in the trace of the event that the timeline describes */
  readonly show: (event: number) => ReactNode;
}

export interface TimelineProps {
  readonly trace: Trace;
  readonly title: string;
  /** The text alternative. */
  readonly alt?: string;
  /** The run is recorded up to this time. */
  readonly until?: Time;
  /**
   * The initial playhead: at this time or, with `find`, after the first step from then on whose description
   * contains that text.
   */
  readonly at?: Time | undefined;
  readonly find?: string | undefined;
  /** Whether it stops before that step, and hides the rest of the run. */
  readonly isPaused?: boolean;
  readonly isQuiet?: boolean;
  /** Whether to save height. */
  readonly isCompact?: boolean;
  readonly hasWindow?: boolean;
  /** Nodes and clients that get no row. */
  readonly hidden?: readonly NodeId[];
  /**
   * A run to compare with, and a one-word name for it. What differs in it is drawn faintly behind this one.
   */
  readonly behind?: { readonly name: string; readonly trace: Trace } | undefined;
  /** Injects faults at a time. Without it, the timeline is read-only. */
  readonly onAct?: (what: readonly Intervention[], at: Time) => void;
  readonly onUndo?: (() => void) | undefined;
  readonly panels?: readonly TimelineDetailPanel[];
  /** Called when the playhead moves. */
  readonly onTime?: (time: Time) => void;
}

const none: readonly never[] = [];

/**
 * An interactive space-time diagram of a trace, with panels below it. Dragging moves the playhead, and a
 * click expands a segment.
 */
export function Timeline(props: TimelineProps) {
  const {
    trace,
    title,
    alt,
    until = 0,
    at,
    find,
    isPaused = false,
    isQuiet = false,
    isCompact = false,
    behind,
    onAct,
    onUndo,
    onTime,
    hidden = none,
    panels = none,
    // A panel that is open from the start must stay in view together with the timeline.
    hasWindow = panels.some(({ isOpen }) => isOpen),
  } = props;
  const otherTrace = behind?.trace;
  const other = useMemo(
    () => (otherTrace ? buildTimelineModel(indexTrace(otherTrace, undefined, until)) : undefined),
    [otherTrace, until],
  );
  const indexedTrace = useMemo(() => indexTrace(trace, undefined, until), [trace, until]);
  const [panel, setPanel] = useState(panels.find(({ isOpen }) => isOpen)?.name);
  const showsAll = panel === allEventsPanelName;
  const model = useMemo(
    () => buildTimelineModel(indexedTrace, { behind: other, hidden, showsAll }),
    [indexedTrace, other, hidden, showsAll],
  );
  const [clock] = useState(() =>
    createAnimatedStore(
      initialPlayhead(indexedTrace, at, find, (event) => describeEvent(indexedTrace, event), isPaused),
    ),
  );
  const [shown, setShown] = useState(indexedTrace);
  const lastFaultAt = useRef<Time>(0);
  // The trace has changed, so recompute the playhead from its time. It must not be before the fault that was
  // just injected.
  if (shown !== indexedTrace) {
    setShown(indexedTrace);
    const isAtEnd = isAtEndOfRun(shown, clock.now());
    clock.setSilently(
      playheadAt(
        indexedTrace,
        isAtEnd ? indexedTrace.until : Math.max(clock.now().time, lastFaultAt.current),
      ),
    );
    lastFaultAt.current = 0;
  }
  const now = useSettledState(clock);
  useEffect(() => onTime?.(now.time), [onTime, now.time]);
  const [target, setTarget] = useState<FaultTarget | null>(null);
  const act = (what: readonly Intervention[], at: Time) => {
    setTarget(null);
    lastFaultAt.current = at;
    onAct!(what, at);
  };

  return (
    <section className={styles.run} aria-label={`Run: ${title}`}>
      <TimelineView
        {...{ model, clock, alt, target }}
        hasWindow={hasWindow}
        {...{ isPaused, isQuiet, isCompact }}
        behind={other && { name: behind!.name, model: other }}
        {...(onAct && { onAct: act, onSelect: setTarget })}
      >
        {onUndo && (
          <Button look="link" onClick={onUndo}>
            Undo
          </Button>
        )}
      </TimelineView>
      {target && onAct && (
        <FaultMenu
          {...{ model, target }}
          event={now.event}
          onAct={(what) => act(what, faultTime(model, target, now))}
          onClose={() => setTarget(null)}
        />
      )}
      <Panels
        open={panel}
        onOpen={setPanel}
        event={eventIndexToDescribe(indexedTrace, now.event) ?? 0}
        panels={[
          {
            name: 'What happened',
            show: () => (
              <StepList
                model={model}
                currentStep={latestNonHeartbeatStep(model, now)}
                onStep={(step) =>
                  clock.settle(playheadAfterEvents(indexedTrace, indexedTrace.steps[step]!.end))
                }
              />
            ),
          },
          {
            name: allEventsPanelName,
            show: () => (
              <Suspense fallback={<p>Loading events…</p>}>
                <AllEventsPanel {...{ indexedTrace, clock }} />
              </Suspense>
            ),
          },
          ...panels,
        ]}
      />
    </section>
  );
}

/** A fault in a message applies when it's sent, and a fault in a node just after the playhead. */
const faultTime = ({ indexedTrace }: TimelineModel, target: FaultTarget, { time }: Playhead): Time =>
  'flight' in target ? indexedTrace.index.flights[target.flight]!.sentAt : Math.floor(time) + 1;

interface PanelsProps {
  readonly panels: readonly TimelineDetailPanel[];
  readonly event: number;
  /** The name of the open panel. */
  readonly open: string | undefined;
  readonly onOpen: (name: string | undefined) => void;
}

/** Buttons in a row, each of which opens a panel below it. */
function Panels({ panels, event, open, onOpen }: PanelsProps) {
  const shown = panels.find(({ name }) => name === open)?.show(event);
  const press = (button: Element, name: string) => {
    const { top } = button.getBoundingClientRect();
    flushSync(() => onOpen(name === open ? undefined : name));
    // The timeline's height may have changed. Keep the button under the pointer.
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
