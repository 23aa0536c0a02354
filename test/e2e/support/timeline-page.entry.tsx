import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import '../../../src/css/custom.css';
import { Timeline, type TimelineProps } from '../../../src/components/figures/Timeline/Timeline.tsx';

/** What to draw on a page that has only a timeline. It can show runs that are far longer than any in the lessons. */
export type TimelinePageProps = Pick<TimelineProps, 'trace' | 'until' | 'at'>;

const root = createRoot(document.getElementById('timeline')!);
let key = 0;

function show(props: TimelinePageProps): void {
  flushSync(() => root.render(<Timeline key={key++} {...props} title="A run" />));
}

Object.assign(window, { show });
