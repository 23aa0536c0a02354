/** @deprecated Only for live diagrams that a fork copied from 1.0.0. */
export { readRaftState } from '../systems/raft/description/server-state.ts';
