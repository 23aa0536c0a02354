import { useEffect, useState } from 'react';
import type { TimeRange } from '../../../figures/lanes/lanes.ts';
import type { Time } from '../../../sim/index.ts';

/** How long a whole run takes to play, in milliseconds. */
const durationMs = 6_000;

/** Plays a run. @returns `now`, the time that playback has reached */
export function usePlayback([from, to]: TimeRange) {
  const [now, setNow] = useState<Time>(to);
  const isPlaying = now < to;
  useEffect(() => {
    if (!isPlaying) return;
    let before: number | undefined;
    let frame = requestAnimationFrame(function next(time) {
      // Cap the step, so that a slow frame doesn't skip part of the run.
      const elapsed = Math.min(100, time - (before ?? time));
      before = time;
      setNow((now) => Math.min(to, now + (elapsed / durationMs) * (to - from)));
      frame = requestAnimationFrame(next);
    });
    return () => cancelAnimationFrame(frame);
  }, [isPlaying, from, to]);
  return {
    now,
    isPlaying,
    /** A reader who prefers reduced motion sees the end immediately. */
    play: (at: Time) => setNow(matchMedia('(prefers-reduced-motion: reduce)').matches ? to : at),
    stop: () => setNow(to),
  };
}
