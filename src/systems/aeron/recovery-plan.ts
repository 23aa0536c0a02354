import type { RecordingLog, SnapshotEntry, TermEntry } from './recording-log.ts';

/** The range of the log that is on disk, in bytes. */
interface RecordingExtent {
  /** Above 0 if an operator has purged the beginning of the log. */
  readonly startPosition: number;
  readonly stopPosition: number;
}

interface RecoveryPlan {
  /** -1 when no term has begun. */
  readonly lastLeadershipTermId: number;
  /** 0 when no term has begun. */
  readonly lastTermBaseLogPosition: number;
  /** Where the log on the disk ends. */
  readonly appendedLogPosition: number;
  /**
   * The part of the consensus module, and then those of services 0, 1, …
   * Empty when there is no complete snapshot.
   */
  readonly snapshots: readonly SnapshotEntry[];
  /** What is replayed, in this order. */
  readonly log: readonly LogRange[];
}

/** A part of the log that belongs to one term. */
interface LogRange {
  readonly leadershipTermId: number;
  readonly startPosition: number;
  readonly stopPosition: number;
}

class RecoveryError extends Error {
  override readonly name = 'RecoveryError';
}

/**
 * Chooses the snapshot that a member loads at startup, and the parts of the log that it replays, as Aeron's
 * `RecordingLog.createRecoveryPlan` does. A snapshot is usable if all of its parts are valid and at one position.
 *
 * @param serviceCount how many services the cluster runs, without the
 *   consensus module
 * @throws RecoveryError when parts of the log are missing
 */
export function createRecoveryPlan(
  recordingLog: RecordingLog,
  recordingExtent: RecordingExtent,
  serviceCount: number,
): RecoveryPlan {
  const snapshots = latestSnapshot(recordingLog, serviceCount);
  const terms = recordingLog.filter((entry): entry is TermEntry => entry.type === 'TERM' && entry.isValid);
  const from = snapshots[0]?.logPosition ?? 0;
  const last = terms.at(-1) ?? snapshots[0];
  return {
    lastLeadershipTermId: last?.leadershipTermId ?? -1,
    lastTermBaseLogPosition: last?.termBaseLogPosition ?? 0,
    appendedLogPosition: recordingExtent.stopPosition,
    snapshots,
    log: replayRanges(terms, from, recordingExtent),
  };
}

/**
 * The parts of the newest complete snapshot, that of the consensus module first.
 * Empty if there is none.
 */
function latestSnapshot(recordingLog: RecordingLog, serviceCount: number): readonly SnapshotEntry[] {
  const valid = recordingLog.filter((entry) => entry.type === 'SNAPSHOT').filter(({ isValid }) => isValid);
  const positions = valid.map(({ logPosition }) => logPosition);
  const ids = Array.from({ length: serviceCount + 1 }, (_, index) => index - 1);
  for (const position of positions.sort((a, b) => b - a)) {
    const at = valid.filter(({ logPosition }) => logPosition === position);
    const parts = ids.flatMap((id) => at.findLast(({ serviceId }) => serviceId === id) ?? []);
    if (parts.length === ids.length) return parts;
  }
  return [];
}

/** Which parts of the log are replayed from a position on, term by term. */
function replayRanges(
  terms: readonly TermEntry[],
  from: number,
  { startPosition, stopPosition }: RecordingExtent,
): readonly LogRange[] {
  if (startPosition > from)
    throw new RecoveryError(`The replay begins at ${from}, and the log on the disk at ${startPosition}.`);
  const reached = Math.max(from, terms.at(-1)?.termBaseLogPosition ?? 0);
  if (stopPosition < reached)
    throw new RecoveryError(`The log had reached ${reached}, and on the disk it ends at ${stopPosition}.`);
  const base = terms[0]?.termBaseLogPosition ?? stopPosition;
  if (base > from) throw new RecoveryError(`No term is known from ${from} to ${base}.`);
  return terms
    .map(({ leadershipTermId, termBaseLogPosition }, index) => ({
      leadershipTermId,
      startPosition: Math.max(termBaseLogPosition, from),
      stopPosition: terms[index + 1]?.termBaseLogPosition ?? stopPosition,
    }))
    .filter((replay) => replay.startPosition < replay.stopPosition);
}
