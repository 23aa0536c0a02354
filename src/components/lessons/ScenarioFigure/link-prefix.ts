/** The beginning of the hash in a link to a run. Every figure looks for it, and loads link.ts only if it is there. */
export const runHashPrefix = '#run=';
