import { createFrame } from '../../grading/sandbox/frame-element.ts';
import { willInView } from '../../grading/sandbox/in-view.ts';

/**
 * Runs at the end of every page that is not a lesson. On the page of an exercise, the browser needs some fifty
 * milliseconds to start the frame's process, and can do that while the bundles load.
 */
declare const FRAME_SOURCE: string;

if (willInView('grade').length > 0) createFrame(FRAME_SOURCE);
