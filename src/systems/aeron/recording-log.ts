/**
 * What a member knows about its log: where each leadership term begins, and which snapshots exist. This is Aeron's
 * `RecordingLog`, stored in `recording.log`. Entries are appended and marked invalid, but never deleted.
 */
export type RecordingLog = readonly RecordingLogEntry[];

export type RecordingLogEntry = TermEntry | SnapshotEntry;

export interface TermEntry {
  readonly type: 'TERM';
  readonly leadershipTermId: number;
  /** Where the term begins in the log, in bytes. Later terms begin later. */
  readonly termBaseLogPosition: number;
  readonly timestamp: number;
  readonly isValid: boolean;
}

export interface SnapshotEntry {
  readonly type: 'SNAPSHOT';
  readonly leadershipTermId: number;
  readonly termBaseLogPosition: number;
  /** The snapshot includes every entry up to this position. */
  readonly logPosition: number;
  readonly timestamp: number;
  /** -1 is the consensus module; services count from 0. */
  readonly serviceId: number;
  readonly isValid: boolean;
}

export const consensusModuleServiceId = -1;

/** Null if no term has begun. */
export const lastTerm = (recordingLog: RecordingLog): TermEntry | null =>
  recordingLog.findLast((entry): entry is TermEntry => entry.type === 'TERM' && entry.isValid) ?? null;

/** The first term after the given one that this member has recorded. Terms without a leader are missing. */
export const firstTermAfter = (recordingLog: RecordingLog, leadershipTermId: number): TermEntry | null =>
  recordingLog.find(
    (entry): entry is TermEntry =>
      entry.type === 'TERM' && entry.isValid && entry.leadershipTermId > leadershipTermId,
  ) ?? null;

/**
 * The snapshot that a member loads at startup, as in Aeron's `RecordingLog.createRecoveryPlan`: the one with the highest
 * position of those that are complete. The consensus module's part is recorded last, so it proves that.
 */
export const latestSnapshot = (recordingLog: RecordingLog): SnapshotEntry | undefined =>
  recordingLog
    .filter((entry) => entry.type === 'SNAPSHOT')
    .filter(({ serviceId, isValid }) => isValid && serviceId === consensusModuleServiceId)
    .sort((one, other) => one.logPosition - other.logPosition)
    .at(-1);

/** Marks terms as invalid that begin after the position at which the log was truncated. */
export const invalidate = (recordingLog: RecordingLog, position: number): RecordingLog =>
  recordingLog.map((entry) =>
    entry.type === 'TERM' && entry.isValid && entry.termBaseLogPosition > position
      ? { ...entry, isValid: false }
      : entry,
  );
