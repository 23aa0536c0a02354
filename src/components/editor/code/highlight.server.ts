/** The server's highlighter. The browser gets `highlight.ts` instead (see "imports" in package.json). */
export { highlight as highlightNow } from './prism.ts';
