import { flushSync } from 'react-dom';

/**
 * Calls `before` when printing starts, flushing the resulting render, and `after` when it ends.
 *
 * @returns a function that unsubscribes
 */
export function onPaper(print: () => void, forget: () => void): () => void {
  // The browser lays out the printed page as soon as the handler returns.
  const now = () => flushSync(print);
  const paper = matchMedia('print');
  const onChange = () => (paper.matches ? now() : forget());
  addEventListener('beforeprint', now);
  addEventListener('afterprint', forget);
  paper.addEventListener('change', onChange);
  if (paper.matches) print();
  return () => {
    removeEventListener('beforeprint', now);
    removeEventListener('afterprint', forget);
    paper.removeEventListener('change', onChange);
  };
}
