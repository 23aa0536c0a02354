import { useState } from 'react';
import type { TimeRange } from '../../../figures/lanes/lanes.ts';
import type { Time } from '../../../sim/index.ts';
import { useAnimationFrames } from '../../ui/useAnimationFrames.ts';

/** How long a whole run takes to play, in milliseconds. */
const durationMs = 6_000;

/** Plays a run. @returns `now`, the time that playback has reached */
export function usePlayback([from, to]: TimeRange) {
  const [now, setNow] = useState<Time>(to);
  const isPlaying = now < to;
  useAnimationFrames(isPlaying, (elapsedMs) =>
    setNow((now) => Math.min(to, now + (elapsedMs / durationMs) * (to - from))),
  );
  return {
    now,
    isPlaying,
    /** A reader who prefers reduced motion sees the end immediately. */
    play: (at: Time) => setNow(matchMedia('(prefers-reduced-motion: reduce)').matches ? to : at),
    stop: () => setNow(to),
  };
}
