import type { RaftOptions } from './options.ts';

export type RaftTiming = Pick<RaftOptions<never>, 'heartbeatEvery' | 'electionTimeout'>;

/** The timing of the live diagrams, in milliseconds. Heartbeats are rare enough to follow one at a time. */
export const slowTiming: RaftTiming = { heartbeatEvery: 100, electionTimeout: [250, 450] };
