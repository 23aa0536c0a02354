import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import '../../src/css/custom.css';
import { Run, type RunProps } from '../../src/components/figures/Timeline/Timeline.tsx';

/** A page that contains only the picture of a run, for any run: the lessons have few, and none with thousands of events. */
export type StagePage = Pick<RunProps, 'trace' | 'until' | 'at'>;

const root = createRoot(document.getElementById('stage')!);
let nth = 0;

function show(shown: StagePage): void {
  flushSync(() => root.render(<Run key={nth++} {...shown} title="A run" />));
}

Object.assign(window, { show });
