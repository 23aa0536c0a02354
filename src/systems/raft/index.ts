/**
 * An implementation of Raft, to be read next to the paper (Ongaro, Ousterhout, In Search of an Understandable Consensus
 * Algorithm, extended version).
 *
 * Start with `types`, which contains the state in Figure 2 and the messages between servers, and with `log`. Then read
 * the decisions, each of which is a pure function: `election`, `append-entries`, `progress` and `commit`, followed by
 * `snapshot`, `sessions`, `reads` and `membership` for later parts of the paper and for the dissertation. `rules`
 * collects them. The remaining files apply them: `step` passes each input to `voter`, `follower`, `leader`,
 * `candidate`, `administration` or `requests`, and `disk` writes the changes. `paper.test` checks Figure 2 sentence by
 * sentence.
 */
export { raftServer, type RaftServer } from './step.ts';
export type { RaftOptions } from './options.ts';
export { figure2, type Ballot, type Rules } from './rules.ts';
export type { Effects } from './step-context.ts';
export type { Voter } from './election.ts';
export type { Appended } from './append-entries.ts';
export type { Outcome, Progress } from './progress.ts';
export type { Replicated, Taken } from './sessions.ts';
export { restore, writes, type LogRecord } from './disk.ts';
export { entryAt, lastIndex, termAt } from './log.ts';
export type {
  Administration,
  AppendEntries,
  AppendEntriesReply,
  Candidacy,
  Conflict,
  Content,
  Entry,
  InstallSnapshot,
  Leader,
  Log,
  LogIndex,
  Message,
  PendingRead,
  Position,
  Reply,
  Role,
  Server,
  Session,
  Sessions,
  Snapshot,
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
  type ClusterOptions,
} from './cluster.ts';
export { observe, wordsOf, type Observed } from './server-view.ts';
export {
  createChecker,
  watch,
  type InvariantViolation,
  /** @deprecated Use `InvariantViolation`. */
  type InvariantViolation as Broken,
  type Checker,
  type CheckerOptions,
} from './invariants/checker.ts';
export { findBroken, lookAt } from './invariants/trace.ts';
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
  type TrialOptions,
} from './conformance/check-cluster.ts';
export type {
  Asked,
  ClusterTestCase,
  /** @deprecated Use `ClusterTestCase`. */
  ClusterTestCase as NamedTrial,
  ClusterTest,
  /** @deprecated Use `ClusterTest`. */
  ClusterTest as Trial,
} from './conformance/trial.ts';
export { trialRandom, trials } from './conformance/trials.ts';
export type { Traffic } from './conformance/traffic.ts';
