import { useEffect, useRef } from 'react';

/** Caps the reported time, so that playback doesn't skip ahead after the page was blocked or hidden. */
const maxElapsedMs = 100;

/**
 * Calls `onFrame` on every animation frame while `isRunning`.
 *
 * @param onFrame receives the milliseconds since the previous frame, or 0 in the first. It may change between renders.
 */
export function useAnimationFrames(isRunning: boolean, onFrame: (elapsedMs: number) => void): void {
  const latest = useRef(onFrame);
  latest.current = onFrame;
  useEffect(() => {
    if (!isRunning) return;
    let previous: number | undefined;
    let request = requestAnimationFrame(function next(time) {
      // Request first, so that the cleanup cancels the right frame even if `onFrame` triggers it.
      request = requestAnimationFrame(next);
      latest.current(Math.min(maxElapsedMs, time - (previous ?? time)));
      previous = time;
    });
    return () => cancelAnimationFrame(request);
  }, [isRunning]);
}
