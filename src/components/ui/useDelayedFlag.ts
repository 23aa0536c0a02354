import { useEffect, useState } from 'react';

/** True once `isActive` has been true for `delayMs`. */
export function useDelayedFlag(isActive: boolean, delayMs: number): boolean {
  const [isSet, setIsSet] = useState(false);
  useEffect(() => {
    if (!isActive) return setIsSet(false);
    const timer = setTimeout(() => setIsSet(true), delayMs);
    return () => clearTimeout(timer);
  }, [isActive, delayMs]);
  return isSet;
}
