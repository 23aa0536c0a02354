import type { Disk, NodeId } from '../../../sim/index.ts';
import { intactRecords } from '../../../sim/world/disk.ts';
import { truncate, type AeronLog, type AeronLogEntry } from '../log.ts';
import {
  invalidate,
  lastTerm,
  latestSnapshot,
  type RecordingLog,
  type RecordingLogEntry,
} from '../recording-log.ts';
import { callbackContextOf, snapshotKey, type MemberSnapshot } from './applying.ts';
import { canvass } from './canvassing.ts';
import { becomeLeader } from './leading.ts';
import { noPendingAppends, unknownPeer, type AeronMemberState } from './state.ts';
import { recordCandidateTerm, updateState, type MemberStepContext } from './step-context.ts';

export const initialState = (self: NodeId, members: readonly NodeId[]): AeronMemberState => ({
  memberId: members.indexOf(self),
  members,
  role: 'follower',
  electionState: 'INIT',
  log: [],
  recordingLog: [],
  candidateTermId: -1,
  leadershipTermId: -1,
  leaderMemberId: null,
  notifiedCommitPosition: 0,
  commitPosition: 0,
  peers: members.map(() => unknownPeer),
  leaderLastSeenAt: 0,
  canvass: { isExtended: true, hasTimedOut: false },
  isStartup: true,
  catchupJoinPosition: 0,
  sessions: [],
  nextSessionId: 1,
  timers: [],
  expiredTimers: [],
  serviceMessages: [],
  nextServiceMessageId: 1,
  inFlight: noPendingAppends,
  service: null,
});

/** Reads the disk, loads the last snapshot, and starts an election. Later entries are replayed when they are known to be committed. */
export function start(context: MemberStepContext, disk: Disk): void {
  const recordingLog = readRecordingLog(disk);
  const log = readLog(disk);
  const snapshotEntry = latestSnapshot(recordingLog);
  const leadershipTermId = (lastTerm(recordingLog) ?? snapshotEntry)?.leadershipTermId ?? -1;
  const nodeState = disk['node-state'] as { readonly candidateTermId: number } | undefined;
  updateState(context, {
    recordingLog,
    log,
    leadershipTermId,
    candidateTermId: Math.max(nodeState?.candidateTermId ?? -1, leadershipTermId),
  });
  const snapshot = snapshotEntry ? (disk[snapshotKey(snapshotEntry.logPosition)] as MemberSnapshot) : null;
  if (snapshotEntry && snapshot) {
    const { service: _service, ...moduleState } = snapshot;
    updateState(context, { ...moduleState, commitPosition: snapshotEntry.logPosition });
  }
  context.container.start(callbackContextOf(context), snapshot && snapshot.service);
  updateState(context, { service: context.container.fields() });
  if (context.state.members.length > 1) {
    canvass(context, 'starts');
    return;
  }
  recordCandidateTerm(context, context.state.candidateTermId + 1);
  becomeLeader(context);
}

/** Rebuilds the log from its disk records, stopping at a torn write. A torn record was never acknowledged. */
function readLog(disk: Disk): AeronLog {
  let log: AeronLog = [];
  for (const record of intactRecords<AeronLogEntry | { truncatedTo: number }>(disk, 'log'))
    log = 'truncatedTo' in record ? truncate(log, record.truncatedTo) : [...log, record];
  return log;
}

function readRecordingLog(disk: Disk): RecordingLog {
  let log: RecordingLog = [];
  for (const record of intactRecords<RecordingLogEntry | { termsInvalidAfter: number }>(
    disk,
    'recording-log',
  ))
    log = 'termsInvalidAfter' in record ? invalidate(log, record.termsInvalidAfter) : [...log, record];
  return log;
}
