import { useEffect, useLayoutEffect, useState, type RefObject } from 'react';
import { replayEarlyPress } from '../../features/bootstrap/replay-early-press.ts';
import { whenServerRestarts } from '../../features/bootstrap/server-restart.ts';
import { useNearViewport } from './useNearViewport.ts';

/**
 * Calls `load` when the element comes near the viewport, and then replays any press on its static
 * placeholder.
 *
 * @param load must be the same function on every render
 * @returns the loaded value. Undefined until then, or if loading fails.
 */
export function useLazyLoad<Loaded extends object>(
  element: RefObject<HTMLElement | null>,
  load: () => Promise<Loaded>,
): Loaded | undefined {
  const isNear = useNearViewport(element, '500px');
  const [parts, setParts] = useState<Loaded>();
  useEffect(() => {
    if (!isNear) return;
    let isCanceled = false;
    const attempt = (): unknown =>
      load().then(
        (parts) => !isCanceled && setParts(parts),
        () => whenServerRestarts().then(attempt),
      );
    attempt();
    return () => void (isCanceled = true);
  }, [isNear, load]);
  useLayoutEffect(() => {
    if (parts) replayEarlyPress(element.current!);
  }, [parts, element]);
  return parts;
}
