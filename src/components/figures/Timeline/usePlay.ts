import { useEffect, useRef, useState, type RefObject } from 'react';
import { beginning, isOver, momentAfter } from '../../../figures/playhead.ts';
import { createPlayer, type Layout } from '../../../figures/timeline/layout.ts';
import type { TimelineModel } from '../../../figures/timeline/segments.ts';
import type { Clock } from '../inspector/live.ts';
import { useSettled } from '../inspector/live.ts';
import { useReducedMotion } from '../inspector/useReducedMotion.ts';
import { useInView } from '../../ui/useInView.ts';

/** Pixels of the picture in a second: what matters takes long, and silence is soon over. */
const speed = 55;
/** The heads and the sentence follow a playing run in one of this many frames. */
const settleFrames = 12;
/** How long each step is shown to a reader who prefers reduced motion. */
const beatMs = 900;

interface Playing {
  readonly story: TimelineModel;
  readonly plan: Layout;
  readonly clock: Clock;
  /** The run plays only while this element is in view. */
  readonly element: RefObject<Element | null>;
  /** Whether more will happen at the end of the run. */
  readonly isEndless: boolean;
}

export function usePlay({ story, plan, clock, element, isEndless }: Playing) {
  const [wanted, setWanted] = useState(false);
  const still = useReducedMotion();
  const inView = useInView(element);
  const over = isOver(story.frames, useSettled(clock));
  const isPlaying = wanted && (isEndless || !over);
  const latest = useRef({ story, plan });
  latest.current = { story, plan };

  useEffect(() => {
    if (!isPlaying || !inView) return;
    if (still) {
      const timer = setInterval(() => {
        const { frames, steps } = latest.current.story;
        const next = steps.find((step) => frames.steps[step]!.end > clock.now().event);
        clock.settle(momentAfter(frames, next === undefined ? Infinity : frames.steps[next]!.end));
      }, beatMs);
      return () => clearInterval(timer);
    }
    const play = createPlayer(speed);
    let before: number | undefined;
    let frames = 0;
    let frame = requestAnimationFrame(function next(time) {
      const { story, plan } = latest.current;
      // A page that hung for a second must not skip what happened in it.
      const ms = Math.min(100, time - (before ?? time));
      before = time;
      const to = play(story, plan, clock.now(), ms);
      // No reader can follow sixty sentences a second.
      if (++frames % settleFrames === 0 || isOver(story.frames, to)) clock.settle(to);
      else clock.glide(to);
      frame = requestAnimationFrame(next);
    });
    return () => cancelAnimationFrame(frame);
  }, [isPlaying, inView, still, clock]);

  return {
    isPlaying,
    toggle() {
      if (over && !isEndless) clock.settle(beginning);
      setWanted(!isPlaying);
    },
  };
}
