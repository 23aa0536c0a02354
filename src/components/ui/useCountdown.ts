import { useEffect, useState } from 'react';

/**
 * A countdown timer for team discussions.
 *
 * @param autoStart whether it starts immediately
 * @returns `clock`, formatted as `1:30`, and `press`, which starts or pauses the timer, or restarts it once
 * it has expired
 */
export function useCountdown(seconds: number, begins = false) {
  const [left, setLeft] = useState(seconds);
  const [runs, setRuns] = useState(begins);
  useEffect(() => {
    if (!runs || left === 0) return;
    const timer = setTimeout(() => setLeft(left - 1), 1_000);
    return () => clearTimeout(timer);
  }, [runs, left]);
  return {
    clock: `${Math.floor(left / 60)}:${String(left % 60).padStart(2, '0')}`,
    isOver: left === 0,
    runs,
    press() {
      if (left === 0) setLeft(seconds);
      setRuns(left === 0 || !runs);
    },
  };
}
