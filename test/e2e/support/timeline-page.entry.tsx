import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import '../../../src/css/custom.css';
import { Run, type RunProps } from '../../../src/components/figures/Timeline/Timeline.tsx';

/** What to draw on a page that has only a timeline. It can show runs that are far longer than any in the lessons. */
export type TimelinePageProps = Pick<RunProps, 'trace' | 'until' | 'at'>;

const root = createRoot(document.getElementById('timeline')!);
let key = 0;

function show(props: TimelinePageProps): void {
  flushSync(() => root.render(<Run key={key++} {...props} title="A run" />));
}

Object.assign(window, { show });
