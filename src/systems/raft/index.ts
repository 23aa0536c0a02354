/**
 * An implementation of Raft, to be read next to the paper (Ongaro and Ousterhout, In Search of an
 * Understandable Consensus Algorithm, extended version).
 *
 * Start with `types`, which has the state of Figure 2 and the messages, and with `log`. Then read the rules,
 * each of which is a pure function: `election`, `append-entries`, `progress` and `commit`, followed by
 * `snapshot`, `sessions`, `reads` and `membership` for later parts of the paper and the dissertation. `rules`
 * collects them. The remaining files apply them: `step` passes each input to `voter`, `follower`, `leader`,
 * `candidate`, `admin-commands` or `requests`, and `disk` persists the changes. `paper.test` checks Figure 2
 * sentence by sentence.
 */
export { raftServer, type RaftServer } from './step.ts';
export { standardRules, type TermAndVote, type Rules } from './rules.ts';
export type { Effects } from './step-context.ts';
export type { AppendEntriesResult } from './append-entries.ts';
export { restore, diskWrites, type RaftDiskRecord } from './disk.ts';
export { entryAt, lastIndex, termAt } from './log.ts';
export type {
  AdminCommand,
  AppendEntries,
  AppendEntriesReply,
  VoteRequest,
  Entry,
  Log,
  LogIndex,
  Message,
  Reply,
  Server,
  RaftSnapshot,
} from './types.ts';
export { isRead, keyValueStore, readCommand, type KeyValueCommand, type KeyValues } from './key-value.ts';
export {
  retryingClients,
  raftProperties,
  raftSystem,
  type Cluster,
  type RaftClusterOptions,
} from './cluster.ts';
export { observe, formatEntry, type RaftServerView } from './server-view.ts';
export { createChecker, watchInvariants } from './invariants/checker.ts';
export { findViolation, checkEvent } from './invariants/check-trace.ts';
export { labHash, type LabLink } from './lab-link.ts';
export { checkLinearizability } from './linearizable.ts';
export { checkClusterInSteps, checkCluster, type AnyServer } from './cluster-tests/check-cluster.ts';
export type { ClusterTestCase } from './cluster-tests/cluster-test.ts';
export { clusterTestRandom, clusterTestCases } from './cluster-tests/cases.ts';
export { ClusterFailure } from './cluster-tests/failure-message.ts';
