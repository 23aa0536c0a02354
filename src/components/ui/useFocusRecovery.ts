import { useEffect, useLayoutEffect, useRef, type RefObject } from 'react';

/**
 * If a button that was activated by keyboard disappears, moves the focus to the first `data-next` element in
 * the container.
 */
export function useFocusRecovery(container: RefObject<HTMLElement | null>): void {
  const isByKey = useRef(false);
  useEffect(() => {
    const { current } = container;
    const listen = ({ detail }: MouseEvent) => (isByKey.current = detail === 0);
    // Once the reader has moved on, a later render must not bring the focus back.
    const onFocus = ({ target }: FocusEvent) => (isByKey.current &&= current!.contains(target as Node));
    current?.addEventListener('click', listen, true);
    document.addEventListener('focusin', onFocus);
    return () => {
      current?.removeEventListener('click', listen, true);
      document.removeEventListener('focusin', onFocus);
    };
  }, [container]);
  useLayoutEffect(() => {
    if (!isByKey.current || !container.current || container.current.contains(document.activeElement)) return;
    container.current.querySelector<HTMLElement>('[data-next]')?.focus({ preventScroll: true });
  });
}
