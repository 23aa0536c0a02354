import { flushSync } from 'react-dom';

/**
 * Calls `before` when printing starts, flushing the resulting render, and `after` when it ends.
 *
 * @returns a function that unsubscribes
 */
export function onPrint(before: () => void, after: () => void): () => void {
  // The browser lays out the printed page as soon as the handler returns.
  const flushBefore = () => flushSync(before);
  const printMedia = matchMedia('print');
  const onChange = () => (printMedia.matches ? flushBefore() : after());
  addEventListener('beforeprint', flushBefore);
  addEventListener('afterprint', after);
  printMedia.addEventListener('change', onChange);
  if (printMedia.matches) before();
  return () => {
    removeEventListener('beforeprint', flushBefore);
    removeEventListener('afterprint', after);
    printMedia.removeEventListener('change', onChange);
  };
}
