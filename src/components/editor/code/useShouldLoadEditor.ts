import { useEffect, useState } from 'react';
import { useDelayedFlag } from '../../ui/useDelayedFlag.ts';

const maxDelayMs = 600;

/**
 * Whether the editor should load now. It's the heaviest part of the page, so it yields briefly to a running
 * program or check, and then waits for the browser to be idle.
 *
 * @param near whether the editor is near the viewport
 * @param waiting whether the reader is waiting for a result
 */
export function useShouldLoadEditor(near: boolean, waiting: boolean): boolean {
  const [shouldLoad, setShouldLoad] = useState(false);
  const isOverdue = useDelayedFlag(near, maxDelayMs);
  const canLoad = near && (isOverdue || !waiting);
  useEffect(() => {
    if (!canLoad) return;
    // Safari has no idle callback, so use a timer of the same length.
    if (typeof requestIdleCallback !== 'function') {
      const timer = setTimeout(() => setShouldLoad(true), 50);
      return () => clearTimeout(timer);
    }
    const idle = requestIdleCallback(() => setShouldLoad(true), { timeout: 200 });
    return () => cancelIdleCallback(idle);
  }, [canLoad]);
  return shouldLoad;
}
