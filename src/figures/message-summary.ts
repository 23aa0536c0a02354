/** @deprecated Only for live diagrams that a fork copied from 1.0.0. */
export { formatEntryRange } from '../lib/text/format-entry-range.ts';
