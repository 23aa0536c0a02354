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
export type { RaftOptions } from './options.ts';
export {
  figure2,
  type TermAndVote,
  /** @deprecated Use `TermAndVote`. */
  type TermAndVote as Ballot,
  type Rules,
} from './rules.ts';
export type { Effects } from './step-context.ts';
export type { Voter } from './election.ts';
export type {
  AppendEntriesResult,
  /** @deprecated Use `AppendEntriesResult`. */
  AppendEntriesResult as Appended,
} from './append-entries.ts';
export type {
  ReplicationResult,
  /** @deprecated Use `ReplicationResult`. */
  ReplicationResult as Outcome,
  FollowerProgress,
  /** @deprecated Use `FollowerProgress`. */
  FollowerProgress as Progress,
} from './progress.ts';
export type {
  ReplicatedState,
  /** @deprecated Use `ReplicatedState`. */
  ReplicatedState as Replicated,
  AppliedRequest,
  /** @deprecated Use `AppliedRequest`. */
  AppliedRequest as Taken,
} from './sessions.ts';
export {
  restore,
  writes,
  type RaftDiskRecord,
  /** @deprecated Use `RaftDiskRecord`. */
  type RaftDiskRecord as LogRecord,
} from './disk.ts';
export { entryAt, lastIndex, termAt } from './log.ts';
export type {
  AdminCommand,
  /** @deprecated Use `AdminCommand`. */
  AdminCommand as Administration,
  AppendEntries,
  AppendEntriesReply,
  Candidacy,
  Conflict,
  EntryContent,
  /** @deprecated Use `EntryContent`. */
  EntryContent as Content,
  Entry,
  InstallSnapshot,
  Leader,
  Log,
  LogIndex,
  Message,
  PendingRead,
  Position,
  Reply,
  RaftRole,
  /** @deprecated Use `RaftRole`. */
  RaftRole as Role,
  Server,
  RaftClientSession,
  /** @deprecated Use `RaftClientSession`. */
  RaftClientSession as Session,
  Sessions,
  RaftSnapshot,
  /** @deprecated Use `RaftSnapshot`. */
  RaftSnapshot as Snapshot,
  Term,
  VoteReply,
} from './types.ts';
export {
  isRead,
  keyValues,
  readCommand,
  type KeyValueCommand,
  type KeyValueOutput,
  type KeyValues,
} from './key-value.ts';
export {
  retryingClients,
  /** @deprecated Use `retryingClients`. */
  retryingClients as patientClients,
  raftProperties,
  /** @deprecated Use `raftProperties`. */
  raftProperties as raftPromises,
  raftSystem,
  type Cluster,
  type RaftClusterOptions,
  /** @deprecated Use `RaftClusterOptions`. */
  type RaftClusterOptions as ClusterOptions,
} from './cluster.ts';
export {
  observe,
  formatEntry,
  /** @deprecated Use `formatEntry`. */
  formatEntry as wordsOf,
  type RaftServerView,
  /** @deprecated Use `RaftServerView`. */
  type RaftServerView as Observed,
} from './server-view.ts';
export {
  createChecker,
  watchInvariants,
  /** @deprecated Use `watchInvariants`. */
  watchInvariants as watch,
  type InvariantViolation,
  /** @deprecated Use `InvariantViolation`. */
  type InvariantViolation as Broken,
  type InvariantChecker,
  /** @deprecated Use `InvariantChecker`. */
  type InvariantChecker as Checker,
  type CheckerOptions,
} from './invariants/checker.ts';
export {
  findViolation,
  /** @deprecated Use `findViolation`. */
  findViolation as findBroken,
  checkEvent,
  /** @deprecated Use `checkEvent`. */
  checkEvent as lookAt,
} from './invariants/check-trace.ts';
export { labHash, type LabLink } from './lab-link.ts';
export {
  checkLinearizability,
  /** @deprecated Use `checkLinearizability`. */
  checkLinearizability as oneMachine,
} from './linearizable.ts';
export {
  checkClusterInSteps,
  checkCluster,
  type AnyServer,
  type ClusterTestOptions,
  /** @deprecated Use `ClusterTestOptions`. */
  type ClusterTestOptions as TrialOptions,
} from './cluster-tests/check-cluster.ts';
export type {
  SubmittedRequest,
  /** @deprecated Use `SubmittedRequest`. */
  SubmittedRequest as Asked,
  ClusterTestCase,
  /** @deprecated Use `ClusterTestCase`. */
  ClusterTestCase as NamedTrial,
  ClusterTest,
  /** @deprecated Use `ClusterTest`. */
  ClusterTest as Trial,
} from './cluster-tests/cluster-test.ts';
export {
  clusterTestRandom,
  /** @deprecated Use `clusterTestRandom`. */
  clusterTestRandom as trialRandom,
  clusterTestCases,
  /** @deprecated Use `clusterTestCases`. */
  clusterTestCases as trials,
} from './cluster-tests/cases.ts';
export type {
  RpcCounts,
  /** @deprecated Use `RpcCounts`. */
  RpcCounts as Traffic,
} from './cluster-tests/rpc-counts.ts';
