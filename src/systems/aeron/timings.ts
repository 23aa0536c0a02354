import type { Time } from '../../sim/index.ts';

/** How long members wait, in milliseconds. The names are those of Aeron's `ConsensusModule.Context`. */
export interface Timings {
  /** How long a started member waits for all others before a majority is enough. */
  readonly startupCanvassTimeout: Time;
  /**
   * How long a follower receives nothing from its leader, or a leader nothing from a majority, before it
   * starts an election.
   */
  readonly leaderHeartbeatTimeout: Time;
  readonly leaderHeartbeatInterval: Time;
  /** How long a ballot lasts. A nominated member first waits for a random time of up to half of this. */
  readonly electionTimeout: Time;
  /** How often a canvassing member broadcasts where its log ends. */
  readonly electionStatusInterval: Time;
  /** How long a client may be silent before its session is closed. */
  readonly sessionTimeout: Time;
}

/** Shorter than Aeron's defaults, so that a diagram of a failover fits on a page. */
export const defaultTimings: Timings = {
  startupCanvassTimeout: 1_000,
  leaderHeartbeatTimeout: 500,
  leaderHeartbeatInterval: 100,
  electionTimeout: 100,
  electionStatusInterval: 50,
  sessionTimeout: 1_000,
};
