import type { Trace } from '../../sim/trace/trace.ts';

/** The console line that stands in for a printed trace, which the page shows as a diagram. */
export function tracePlaceholder({ events, omitted }: Trace): string {
  const all = events.length + omitted;
  const end = events.at(-1)?.at ?? 0;
  const cut = omitted > 0 ? `; the first ${count(events.length)} are drawn below.` : ', drawn below.';
  return `A run of ${all === 1 ? '1 event' : `${count(all)} events`} in ${count(end)} ms${cut}`;
}

/**
 * Whether a line of an `.out` file is a trace placeholder, in which case the page reserves space for the
 * diagram.
 */
export const isTracePlaceholder = (line: string): boolean =>
  /^A run of [\d,]+ events? in .*drawn below\.$/.test(line);

const count = (number: number) => number.toLocaleString('en');
