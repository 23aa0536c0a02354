import { useRef, type KeyboardEvent } from 'react';
import { flushSync } from 'react-dom';

/**
 * The roving tabindex pattern: a group of elements is a single Tab stop, and other keys move within it.
 *
 * @param find returns the position that a key leads to, or undefined to ignore the key
 * @param go must give that position's element tabIndex 0. It then gets the focus.
 * @returns props for the group's container
 */
export function useRovingFocus<Position>(
  find: (key: string) => Position | undefined,
  go: (to: Position) => void,
) {
  const ref = useRef<HTMLDivElement>(null);
  function onKeyDown(event: KeyboardEvent) {
    const to = find(event.key);
    if (to === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    flushSync(() => go(to));
    ref.current?.querySelector<HTMLElement>('[tabindex="0"]')?.focus();
  }
  return { ref, onKeyDown };
}

/** The index that an arrow key, Home or End leads to from `at`. The row wraps around. */
export function indexAfterNavigationKey(key: string, at: number, length: number): number | undefined {
  const to = { ArrowRight: at + 1, ArrowLeft: at - 1, Home: 0, End: length - 1 }[key];
  return to === undefined ? undefined : (to + length) % length;
}
