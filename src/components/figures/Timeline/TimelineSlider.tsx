import {
  useEffect,
  useId,
  useRef,
  useState,
  type KeyboardEvent,
  type PointerEvent,
  type ReactNode,
  type RefObject,
} from 'react';
import type { Playhead } from '../../../figures/playhead.ts';
import type { DrawnArrow } from '../../../figures/timeline/drawing.ts';
import {
  faultPlayheads,
  playheadAfterKey,
  nextFaultPlayhead,
} from '../../../figures/timeline/keyboard-navigation.ts';
import { axisPosition, playheadAtPosition, type TimelineLayout } from '../../../figures/timeline/layout.ts';
import type { Point } from '../../../figures/geometry.ts';
import type { TimelineModel } from '../../../figures/timeline/segments.ts';
import { linePath } from '../../../figures/timeline/svg-paths.ts';
import type { Intervention, Time } from '../../../sim/index.ts';
import { useSettledState, type PlayheadStore } from '../inspector/animated-store.ts';
import { VisuallyHidden } from '../../ui/VisuallyHidden.tsx';
import type { FaultTarget } from './FaultMenu.tsx';
import styles from './Timeline.module.css';

interface TimelineSliderProps {
  readonly model: TimelineModel;
  readonly layout: TimelineLayout;
  readonly clock: PlayheadStore;
  readonly arrows: readonly DrawnArrow[];
  readonly words: string;
  readonly alt: string | undefined;
  /** Whether scrolling moves the playhead. */
  readonly isScrolled: boolean;
  readonly go: (to: Playhead) => void;
  readonly onDrag: (to: Playhead) => void;
  /** Called on a click without a drag. */
  readonly onOpen: () => void;
  readonly onSpace: () => void;
  readonly onAct: ((what: readonly Intervention[], at: Time) => void) | undefined;
  readonly onSelect: ((target: FaultTarget) => void) | undefined;
  readonly children: ReactNode;
}

/** An arrowhead that is being dragged. */
interface Drag {
  readonly drawn: DrawnArrow;
  readonly at: Point;
}

/**
 * The timeline's drawing area, which is also the slider for the playhead. Dragging an arrowhead along its row
 * delays the message, and dragging it off the row drops it.
 */
export function TimelineSlider(props: TimelineSliderProps) {
  const {
    model,
    layout,
    clock,
    arrows,
    words: stepDescription,
    alt,
    isScrolled,
    go,
    onDrag,
    onOpen,
    onSpace,
    onAct,
    onSelect,
    children,
  } = props;
  const { indexedTrace } = model;
  const { isVertical, length, breadth } = layout;
  const element = useRef<HTMLDivElement>(null);
  const descriptionId = useId();
  const from = useRef<number>(undefined);
  const [drag, setDrag] = useState<Drag>();
  /** The arrowhead under the pointer, which shows a drag handle. */
  const [hovered, setHovered] = useState<DrawnArrow>();
  const [width, height] = isVertical ? [breadth, length] : [length, breadth];
  const now = useSettledState(clock);
  useScrolling(isScrolled, element, model, layout, clock);
  const tips = onAct ? arrows.filter(({ isOpen, arrow }) => isOpen && !arrow.isLost) : [];

  const pointIn = ({ currentTarget, clientX, clientY }: PointerEvent<HTMLElement>): Point => {
    const { left, top } = currentTarget.getBoundingClientRect();
    return { x: clientX - left, y: clientY - top };
  };
  const seek = ({ x }: Point) => onDrag(playheadAtPosition(layout, model, x));
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    const to =
      event.key === 'PageDown'
        ? nextFaultPlayhead(faultPlayheads(model), clock.now())
        : playheadAfterKey(event.key, model, clock.now());
    if (event.key === ' ') onSpace();
    else if (to) go(to);
    else return;
    event.preventDefault();
  };
  const onPointerDown = (event: PointerEvent<HTMLElement>) => {
    const at = pointIn(event);
    const drawn = nearest(tips, at, event.pointerType === 'touch' ? 24 : 13);
    if (drawn) setDrag({ drawn, at });
    if (drawn || !isVertical) event.currentTarget.setPointerCapture(event.pointerId);
    if (drawn || isVertical) return;
    from.current = at.x;
    seek(at);
  };
  const onPointerUp = (event: PointerEvent<HTMLElement>) => {
    const at = pointIn(event);
    if (drag) {
      setDrag(undefined);
      const fault = faultOfDrag(drag.drawn, at, layout, model);
      if (fault === 'clicked') onSelect!({ flight: drag.drawn.arrow.flight.number });
      else if (fault) onAct!([fault], drag.drawn.arrow.flight.sentAt);
    } else if (from.current !== undefined && Math.abs(at.x - from.current) < 4) onOpen();
    from.current = undefined;
  };
  return (
    <div
      ref={element}
      className={styles.rows}
      role="slider"
      tabIndex={0}
      aria-label="Time"
      aria-describedby={descriptionId}
      aria-valuemin={0}
      aria-valuemax={indexedTrace.until}
      aria-valuenow={Math.floor(now.time)}
      aria-valuetext={`${Math.floor(now.time)} ms. ${stepDescription}`}
      onKeyDown={onKeyDown}
      onPointerDown={onPointerDown}
      onPointerMove={(event) => {
        if (drag) setDrag({ ...drag, at: pointIn(event) });
        // A drag only moves the playhead, so that the layout doesn't shift under the pointer.
        else if (from.current !== undefined) seek(pointIn(event));
        else if (event.pointerType === 'mouse') setHovered(nearest(tips, pointIn(event), 13));
      }}
      onPointerLeave={() => setHovered(undefined)}
      onPointerUp={onPointerUp}
      onPointerCancel={() => {
        setDrag(undefined);
        from.current = undefined;
      }}
    >
      <VisuallyHidden id={descriptionId}>{alt}</VisuallyHidden>
      <svg width={width} height={height} viewBox={`0 0 ${width} ${height}`} aria-hidden>
        {children}
        {drag && <path className={styles.pulled} d={linePath({ from: drag.drawn.from, to: drag.at })} />}
        {(drag ?? hovered) && (
          <g className={styles.grip} transform={translated(drag?.at ?? hovered!.to)}>
            <circle r={11} />
            <path d="M-17 -4l-4 4l4 4M17 -4l4 4l-4 4M-4 -17l4 -4l4 4M-4 17l4 4l4 -4" />
          </g>
        )}
      </svg>
    </div>
  );
}

const translated = ({ x, y }: Point): string => `translate(${x} ${y})`;

const distance = (one: Point, other: Point): number => Math.hypot(one.x - other.x, one.y - other.y);

function nearest(tips: readonly DrawnArrow[], at: Point, within: number): DrawnArrow | undefined {
  const [first] = tips
    .filter(({ to }) => distance(to, at) < within)
    .toSorted((one, other) => distance(one.to, at) - distance(other.to, at));
  return first;
}

/** How far off its row an arrowhead must be dragged to drop the message, in pixels. */
const dropDistance = 26;

/**
 * The fault for an arrowhead that was released at a point: a delay if it's later, or a loss if it's off the
 * row. `clicked` means that it wasn't dragged.
 */
function faultOfDrag(
  { arrow, to }: DrawnArrow,
  at: Point,
  layout: TimelineLayout,
  model: TimelineModel,
): Intervention | 'clicked' | undefined {
  if (distance(to, at) < 4) return 'clicked';
  const { from, to: receiver, nth, end } = arrow.flight;
  const link = { from, to: receiver, nth };
  if (Math.abs(layout.isVertical ? at.x - to.x : at.y - to.y) > dropDistance)
    return { kind: 'lose', ...link };
  const by = Math.round(
    playheadAtPosition(layout, model, layout.isVertical ? at.y : at.x).time - (end?.at ?? 0),
  );
  return by > 1 ? { kind: 'delay', ...link, by } : undefined;
}

/** The playhead's position in the viewport, as a fraction of its height. */
const playheadHeight = 0.55;

/**
 * On a narrow page, scrolling moves the playhead: it stays at a fixed height while the timeline scrolls past.
 */
function useScrolling(
  isOn: boolean,
  element: RefObject<HTMLElement | null>,
  model: TimelineModel,
  layout: TimelineLayout,
  clock: PlayheadStore,
): void {
  const now = useSettledState(clock);
  const reached = useRef<Playhead>(undefined);
  useEffect(() => {
    if (!isOn || reached.current === now) return;
    const scroller = scrollerOf(element.current!);
    const isNew = reached.current === undefined;
    reached.current = now;
    // Don't scroll the page when the timeline first appears.
    if (isNew && !scroller) return;
    const { at, pace } = scrollPosition(element.current!, layout);
    (scroller ?? window).scrollBy({
      top: (axisPosition(layout, model, now) - at) / pace,
      behavior: 'instant',
    });
  }, [isOn, element, model, layout, now]);
  useEffect(() => {
    if (!isOn) return;
    const target = scrollerOf(element.current!) ?? window;
    const follow = () => {
      const { at, pace } = scrollPosition(element.current!, layout);
      // Ignore the scroll event that follows a move of the playhead by other means.
      const isThere = Math.abs(axisPosition(layout, model, reached.current!) - at) < 2 * pace;
      if (at < 0 || isThere || element.current!.getBoundingClientRect().bottom <= 0) return;
      clock.settle((reached.current = playheadAtPosition(layout, model, Math.min(layout.length, at))));
    };
    target.addEventListener('scroll', follow, { passive: true });
    return () => target.removeEventListener('scroll', follow);
  }, [isOn, element, model, layout, clock]);
}

/** The timeline's own scroll container, if it has one, as it does in the lab. */
const scrollerOf = (element: Element): Element | null => element.closest('[data-scrolls]');

/**
 * The playhead's position on the time axis for the current scroll position (`at`), and how far one pixel of
 * scrolling moves it (`pace`). A timeline with its own scroll container can't scroll out of view, so the
 * container's scroll range is mapped onto the whole axis.
 */
function scrollPosition(
  element: Element,
  { length }: TimelineLayout,
): { readonly at: number; readonly pace: number } {
  const scroller = scrollerOf(element);
  if (!scroller) return { at: innerHeight * playheadHeight - element.getBoundingClientRect().top, pace: 1 };
  const pace = length / (scroller.scrollHeight - scroller.clientHeight);
  return { at: scroller.scrollTop * pace, pace };
}
