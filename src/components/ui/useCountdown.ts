import { useEffect, useState } from 'react';

/**
 * A countdown timer for team discussions.
 *
 * @param autoStart whether it starts immediately
 * @returns `clock`, formatted as `1:30`, and `press`, which starts or pauses the timer, or restarts it once
 * it has expired
 */
export function useCountdown(seconds: number, autoStart = false) {
  const [secondsLeft, setSecondsLeft] = useState(seconds);
  const [runs, setRuns] = useState(autoStart);
  useEffect(() => {
    if (!runs || secondsLeft === 0) return;
    const timer = setTimeout(() => setSecondsLeft(secondsLeft - 1), 1_000);
    return () => clearTimeout(timer);
  }, [runs, secondsLeft]);
  return {
    clock: `${Math.floor(secondsLeft / 60)}:${String(secondsLeft % 60).padStart(2, '0')}`,
    isOver: secondsLeft === 0,
    runs,
    press() {
      if (secondsLeft === 0) setSecondsLeft(seconds);
      setRuns(secondsLeft === 0 || !runs);
    },
  };
}
