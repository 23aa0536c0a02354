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
import type { Moment } from '../../../figures/playhead.ts';
import type { DrawnArrow } from '../../../figures/timeline/drawing.ts';
import { faultsIn, keyMove, nextFault } from '../../../figures/timeline/keyboard-navigation.ts';
import { along, momentThere, type Layout } from '../../../figures/timeline/layout.ts';
import type { Point } from '../../../figures/timeline/label-placement.ts';
import type { TimelineModel } from '../../../figures/timeline/segments.ts';
import { lineOf } from '../../../figures/timeline/shapes.ts';
import type { Intervention, Time } from '../../../sim/index.ts';
import { useSettled, type Clock } from '../inspector/live.ts';
import { VisuallyHidden } from '../../ui/VisuallyHidden.tsx';
import type { Touched } from './FaultMenu.tsx';
import styles from './Timeline.module.css';

interface SliderProps {
  readonly story: TimelineModel;
  readonly plan: Layout;
  readonly clock: Clock;
  readonly arrows: readonly DrawnArrow[];
  readonly words: string;
  readonly alt: string | undefined;
  /** Whether scrolling moves time. */
  readonly isScrolled: boolean;
  readonly go: (to: Moment) => void;
  readonly onDrag: (to: Moment) => void;
  /** The reader has pressed the picture, and has not dragged. */
  readonly onOpen: () => void;
  readonly onSpace: () => void;
  readonly onAct: ((what: readonly Intervention[], at: Time) => void) | undefined;
  readonly onTouch: ((touched: Touched) => void) | undefined;
  readonly children: ReactNode;
}

/** An arrowhead in the reader’s hand. */
interface Grip {
  readonly drawn: DrawnArrow;
  readonly at: Point;
}

/** The rows of the picture, which are the slider for the time. Arrowheads can be pulled: later, or off. */
export function Slider(props: SliderProps) {
  const {
    story,
    plan,
    clock,
    arrows,
    words,
    alt,
    isScrolled,
    go,
    onDrag,
    onOpen,
    onSpace,
    onAct,
    onTouch,
    children,
  } = props;
  const { frames } = story;
  const { isDown, length, breadth } = plan;
  const place = useRef<HTMLDivElement>(null);
  const described = useId();
  const from = useRef<number>(undefined);
  const [grip, setGrip] = useState<Grip>();
  /** The arrowhead under the pointer, which shows that it can be pulled. */
  const [offered, setOffered] = useState<DrawnArrow>();
  const [width, height] = isDown ? [breadth, length] : [length, breadth];
  const now = useSettled(clock);
  useScrolling(isScrolled, place, story, plan, clock);
  const tips = onAct ? arrows.filter(({ isOpen, arrow }) => isOpen && !arrow.isLost) : [];

  const pointIn = ({ currentTarget, clientX, clientY }: PointerEvent<HTMLElement>): Point => {
    const { left, top } = currentTarget.getBoundingClientRect();
    return { x: clientX - left, y: clientY - top };
  };
  const seek = ({ x }: Point) => onDrag(momentThere(plan, story, x));
  const press = (event: KeyboardEvent) => {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    const to =
      event.key === 'PageDown'
        ? nextFault(faultsIn(story), clock.now())
        : keyMove(event.key, story, clock.now());
    if (event.key === ' ') onSpace();
    else if (to) go(to);
    else return;
    event.preventDefault();
  };
  const take = (event: PointerEvent<HTMLElement>) => {
    const at = pointIn(event);
    const drawn = nearest(tips, at, event.pointerType === 'touch' ? 24 : 13);
    if (drawn) setGrip({ drawn, at });
    if (drawn || !isDown) event.currentTarget.setPointerCapture(event.pointerId);
    if (drawn || isDown) return;
    from.current = at.x;
    seek(at);
  };
  const drop = (event: PointerEvent<HTMLElement>) => {
    const at = pointIn(event);
    if (grip) {
      setGrip(undefined);
      const pulled = pull(grip.drawn, at, plan, story);
      if (pulled === 'touched') onTouch!({ flight: grip.drawn.arrow.flight.number });
      else if (pulled) onAct!([pulled], grip.drawn.arrow.flight.sentAt);
    } else if (from.current !== undefined && Math.abs(at.x - from.current) < 4) onOpen();
    from.current = undefined;
  };
  return (
    <div
      ref={place}
      className={styles.rows}
      role="slider"
      tabIndex={0}
      aria-label="Time"
      aria-describedby={described}
      aria-valuemin={0}
      aria-valuemax={frames.until}
      aria-valuenow={Math.floor(now.time)}
      aria-valuetext={`${Math.floor(now.time)} ms. ${words}`}
      onKeyDown={press}
      onPointerDown={take}
      onPointerMove={(event) => {
        if (grip) setGrip({ ...grip, at: pointIn(event) });
        // A drag moves only time, so that nothing jumps away from the pointer.
        else if (from.current !== undefined) seek(pointIn(event));
        else if (event.pointerType === 'mouse') setOffered(nearest(tips, pointIn(event), 13));
      }}
      onPointerLeave={() => setOffered(undefined)}
      onPointerUp={drop}
      onPointerCancel={() => {
        setGrip(undefined);
        from.current = undefined;
      }}
    >
      <VisuallyHidden id={described}>{alt}</VisuallyHidden>
      <svg width={width} height={height} viewBox={`0 0 ${width} ${height}`} aria-hidden>
        {children}
        {grip && <path className={styles.pulled} d={lineOf({ from: grip.drawn.from, to: grip.at })} />}
        {(grip ?? offered) && (
          <g className={styles.grip} transform={translated(grip?.at ?? offered!.to)}>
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

/** How far off its row an arrowhead must be pulled to lose the message, in pixels. */
const off = 26;

/** What the reader did to a message by pulling its arrowhead: a later place delays it, and one off the row loses it. */
function pull(
  { arrow, to }: DrawnArrow,
  at: Point,
  plan: Layout,
  story: TimelineModel,
): Intervention | 'touched' | undefined {
  if (distance(to, at) < 4) return 'touched';
  const { from, to: receiver, nth, end } = arrow.flight;
  const link = { from, to: receiver, nth };
  if (Math.abs(plan.isDown ? at.x - to.x : at.y - to.y) > off) return { kind: 'lose', ...link };
  const by = Math.round(momentThere(plan, story, plan.isDown ? at.y : at.x).time - (end?.at ?? 0));
  return by > 1 ? { kind: 'delay', ...link, by } : undefined;
}

/** Where the line of the moment stands on the screen, as a part of its height. */
const eyeLine = 0.55;

/** On a narrow page, scrolling moves time: the moment is a line across the screen, and the picture passes below it. */
function useScrolling(
  isOn: boolean,
  place: RefObject<HTMLElement | null>,
  story: TimelineModel,
  plan: Layout,
  clock: Clock,
): void {
  const now = useSettled(clock);
  const reached = useRef<Moment>(undefined);
  useEffect(() => {
    if (!isOn || reached.current === now) return;
    const scroller = scrollerOf(place.current!);
    const isNew = reached.current === undefined;
    reached.current = now;
    // A picture that appears in a page leaves the page where it is.
    if (isNew && !scroller) return;
    const { at, pace } = lineOver(place.current!, plan);
    (scroller ?? window).scrollBy({ top: (along(plan, story, now) - at) / pace, behavior: 'instant' });
  }, [isOn, place, story, plan, now]);
  useEffect(() => {
    if (!isOn) return;
    const target = scrollerOf(place.current!) ?? window;
    const follow = () => {
      const { at, pace } = lineOver(place.current!, plan);
      // The page has come to a moment that the reader chose in another way.
      const isThere = Math.abs(along(plan, story, reached.current!) - at) < 2 * pace;
      if (at < 0 || isThere || place.current!.getBoundingClientRect().bottom <= 0) return;
      clock.settle((reached.current = momentThere(plan, story, Math.min(plan.length, at))));
    };
    target.addEventListener('scroll', follow, { passive: true });
    return () => target.removeEventListener('scroll', follow);
  }, [isOn, place, story, plan, clock]);
}

/** A picture with more below it, such as that of the lab, scrolls by itself. */
const scrollerOf = (place: Element): Element | null => place.closest('[data-scrolls]');

/**
 * How far along the picture the line of the moment is, and how far a pixel of scrolling moves it. A picture that scrolls by itself cannot leave
 * the screen, so its line goes from its first moment, at the top, to its last one, at the bottom.
 */
function lineOver(place: Element, { length }: Layout): { readonly at: number; readonly pace: number } {
  const scroller = scrollerOf(place);
  if (!scroller) return { at: innerHeight * eyeLine - place.getBoundingClientRect().top, pace: 1 };
  const pace = length / (scroller.scrollHeight - scroller.clientHeight);
  return { at: scroller.scrollTop * pace, pace };
}
