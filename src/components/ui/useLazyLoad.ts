import { useEffect, useLayoutEffect, useState, type RefObject } from 'react';
import { replayEarlyPress } from '../../features/bootstrap/first-press.ts';
import { useNearView } from './useNearView.ts';

/**
 * Calls `load` when the element comes near the viewport, and then replays any press on its static
 * placeholder.
 *
 * @param load must be the same function on every render
 * @param isEager whether to load immediately, wherever the element is
 * @returns the loaded value. Undefined until then, or if loading fails.
 */
export function useLate<Parts extends object>(
  element: RefObject<HTMLElement | null>,
  load: () => Promise<Parts>,
  isWanted = false,
): Parts | undefined {
  const isNear = useNearView(element, '500px') || isWanted;
  const [parts, setParts] = useState<Parts>();
  useEffect(() => {
    if (!isNear) return;
    let left = false;
    load().then(
      (parts) => !left && setParts(parts),
      () => {},
    );
    return () => void (left = true);
  }, [isNear, load]);
  useLayoutEffect(() => {
    if (parts) replayEarlyPress(element.current!);
  }, [parts, element]);
  return parts;
}
