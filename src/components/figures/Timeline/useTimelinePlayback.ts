import { useEffect, useRef, useState, type RefObject } from 'react';
import { startOfRun, isAtEndOfRun, playheadAfterEvents } from '../../../figures/playhead.ts';
import { createPlayheadAnimator, type TimelineLayout } from '../../../figures/timeline/layout.ts';
import type { TimelineModel } from '../../../figures/timeline/segments.ts';
import type { PlayheadStore } from '../inspector/animated-store.ts';
import { useSettledState } from '../inspector/animated-store.ts';
import { useReducedMotion } from '../inspector/useReducedMotion.ts';
import { useAnimationFrames } from '../../ui/useAnimationFrames.ts';
import { useInView } from '../../ui/useInView.ts';

/** In pixels per second, so that busy segments play slowly and collapsed gaps quickly. */
const speed = 55;
/** During playback, the headers and the description update once in this many frames. */
const settleFrames = 12;
/** How long each step is shown with reduced motion. */
const stepMs = 900;

interface PlaybackOptions {
  readonly model: TimelineModel;
  readonly layout: TimelineLayout;
  readonly clock: PlayheadStore;
  /** The run plays only while this element is in view. */
  readonly element: RefObject<Element | null>;
  /** Whether the run is extended as it plays. */
  readonly isEndless: boolean;
}

/** Plays a timeline by moving its playhead: smoothly, or step by step with reduced motion. */
export function useTimelinePlayback({ model, layout, clock, element, isEndless }: PlaybackOptions) {
  const [wanted, setWanted] = useState(false);
  const isMotionReduced = useReducedMotion();
  const inView = useInView(element);
  const over = isAtEndOfRun(model.indexedTrace, useSettledState(clock));
  const isPlaying = wanted && (isEndless || !over);
  const latestModel = useRef(model);
  latestModel.current = model;
  const isRunning = isPlaying && inView;

  useEffect(() => {
    if (!isRunning || !isMotionReduced) return;
    const timer = setInterval(() => {
      const { indexedTrace, steps } = latestModel.current;
      const next = steps.find((step) => indexedTrace.steps[step]!.end > clock.now().event);
      clock.settle(
        playheadAfterEvents(indexedTrace, next === undefined ? Infinity : indexedTrace.steps[next]!.end),
      );
    }, stepMs);
    return () => clearInterval(timer);
  }, [isRunning, isMotionReduced, clock]);

  const [advance] = useState(() => createPlayheadAnimator(speed));
  const frameCount = useRef(0);
  useAnimationFrames(isRunning && !isMotionReduced, (elapsedMs) => {
    const to = advance(model, layout, clock.now(), elapsedMs);
    // Nobody can read 60 descriptions per second.
    if (++frameCount.current % settleFrames === 0 || isAtEndOfRun(model.indexedTrace, to)) clock.settle(to);
    else clock.animateTo(to);
  });

  return {
    isPlaying,
    toggle() {
      if (over && !isEndless) clock.settle(startOfRun);
      setWanted(!isPlaying);
    },
  };
}
