import { useEffect, useLayoutEffect, useState, type RefObject } from 'react';
import { repeatPress } from '../../features/bootstrap/first-press.ts';
import { useNearView } from './useNearView.ts';

/**
 * Loads what an element needs when the reader comes near it. Undefined until then, and without a network.
 *
 * @param load the same function in every render
 * @param isWanted whether it loads at once, wherever the reader is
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
    if (parts) repeatPress(element.current!);
  }, [parts, element]);
  return parts;
}
