import { apply, persist } from '../../../sim/index.ts';
import { entriesBetween, type AeronLogEntry } from '../log.ts';
import type { CallbackContext, ServiceCall } from '../service-cluster.ts';
import { consensusModuleServiceId, lastTerm, type SnapshotEntry } from '../recording-log.ts';
import {
  publishPendingMessages,
  scheduleNextTimer,
  confirmSessionClosed,
  sendEgress,
  confirmSessionOpened,
} from './sessions.ts';
import { isLeading, type AeronMemberState, type Session, type ClusterTimer } from './state.ts';
import { appendToRecordingLog, addNote, updateState, type MemberStepContext } from './step-context.ts';

/** The contents of a snapshot: the consensus module's state, such as sessions and timers, and what the service wrote. */
export interface MemberSnapshot {
  readonly sessions: readonly Session[];
  readonly nextSessionId: number;
  readonly timers: AeronMemberState['timers'];
  readonly serviceMessages: AeronMemberState['serviceMessages'];
  readonly nextServiceMessageId: number;
  readonly service: readonly string[];
}

/** The disk key of the snapshot that was taken at a log position. */
export const snapshotKey = (logPosition: number): string => `snapshot-${logPosition}`;

/** Applies committed entries one by one, up to a position or to the end of the log. */
export function applyUpTo(context: MemberStepContext, position: number): void {
  const { log, commitPosition } = context.state;
  for (const entry of entriesBetween(log, commitPosition, position)) applyEntry(context, entry);
}

function applyEntry(context: MemberStepContext, entry: AeronLogEntry): void {
  context.effects.push(apply(entry.position, eventOf(entry)));
  beforeService(context, entry);
  const calls = context.container.apply(entry, callbackContextOf(context, entry));
  updateState(context, { commitPosition: entry.position });
  for (const call of calls) executeServiceCall(context, call, entry);
  afterService(context, entry);
  updateState(context, { service: context.container.fields() });
}

/** Updates the consensus module's state before the service receives the entry. */
function beforeService(context: MemberStepContext, entry: AeronLogEntry): void {
  const { state, clock } = context;
  if (entry.kind === 'SessionOpenEvent') {
    const { clusterSessionId: id, responseChannel, correlationId } = entry;
    const session: Session = { id, responseChannel, correlationId, isClosing: false, lastActiveAt: clock };
    updateState(context, {
      sessions: [...state.sessions, session],
      nextSessionId: Math.max(state.nextSessionId, id + 1),
    });
  }
  if (entry.kind === 'TimerEvent') consumeTimer(context, entry);
  if (entry.kind === 'ServiceMessage')
    updateState(context, {
      serviceMessages: state.serviceMessages.filter(({ id }) => id > entry.serviceMessageId),
    });
}

/**
 * Removes a timer whose event is being applied.
 *
 * Aeron's leader removes a timer from its list when it appends the event. If the service has rescheduled the
 * timer since then, the leader keeps the rescheduled one. A follower removes any timer with this ID, even a
 * rescheduled one. If it has none, because the service canceled the timer, the follower expects its service
 * to request the timer later (`onReplayTimerEvent` in Aeron's `ConsensusModuleAgent`).
 */
function consumeTimer(
  context: MemberStepContext,
  { correlationId, timestamp }: Extract<AeronLogEntry, { kind: 'TimerEvent' }>,
): void {
  const { timers, expiredTimers, inFlight } = context.state;
  const others = timers.filter((timer) => timer.correlationId !== correlationId);
  if (isLeading(context.state)) {
    updateState(context, {
      timers: timers.filter((timer) => others.includes(timer) || timer.deadline > timestamp),
      inFlight: { ...inFlight, timers: inFlight.timers.filter((id) => id !== correlationId) },
    });
    return;
  }
  const wasScheduled = others.length < timers.length;
  updateState(context, {
    timers: others,
    expiredTimers: wasScheduled ? expiredTimers : [...expiredTimers, correlationId],
  });
}

/** Adds a timer, unless its event arrived before the request. */
function schedule(context: MemberStepContext, timer: ClusterTimer): void {
  const { timers, expiredTimers } = context.state;
  const expiredIndex = expiredTimers.indexOf(timer.correlationId);
  if (expiredIndex >= 0) updateState(context, { expiredTimers: expiredTimers.toSpliced(expiredIndex, 1) });
  else
    updateState(context, {
      timers: [...timers.filter(({ correlationId }) => correlationId !== timer.correlationId), timer],
    });
}

function executeServiceCall(
  context: MemberStepContext,
  call: ServiceCall,
  { timestamp }: AeronLogEntry,
): void {
  const { state } = context;
  switch (call.kind) {
    case 'note':
      return addNote(context, call.text);
    case 'schedule':
      return schedule(context, { correlationId: call.correlationId, deadline: call.deadline });
    case 'cancel':
      updateState(context, {
        timers: state.timers.filter(({ correlationId }) => correlationId !== call.correlationId),
      });
      return;
    case 'close':
      updateState(context, {
        sessions: state.sessions.map((session) =>
          session.id === call.clusterSessionId ? { ...session, isClosing: true } : session,
        ),
      });
      return;
    case 'offer': {
      const id = state.nextServiceMessageId;
      updateState(context, {
        serviceMessages: [...state.serviceMessages, { id, payload: call.payload }],
        nextServiceMessageId: id + 1,
      });
      return;
    }
    case 'egress':
      sendEgress(context, call.clusterSessionId, timestamp, call.payload);
  }
}

/** Changes the consensus module's state after the service has handled the entry. */
function afterService(context: MemberStepContext, entry: AeronLogEntry): void {
  const { state } = context;
  if (entry.kind === 'SessionOpenEvent') confirmSessionOpened(context, entry);
  if (entry.kind === 'SessionCloseEvent') {
    const session = state.sessions.find(({ id }) => id === entry.clusterSessionId);
    updateState(context, { sessions: state.sessions.filter(({ id }) => id !== entry.clusterSessionId) });
    if (session) confirmSessionClosed(context, session, entry.closeReason);
  }
  if (entry.kind === 'ClusterActionRequest') {
    updateState(context, { inFlight: { ...state.inFlight, action: null } });
    takeSnapshot(context, entry);
  }
  scheduleNextTimer(context);
  publishPendingMessages(context);
}

/** The request for the snapshot is in the log, so every member takes its snapshot at the same position. */
function takeSnapshot(context: MemberStepContext, entry: AeronLogEntry): void {
  const { messages: service, calls } = context.container.takeSnapshot(callbackContextOf(context, entry));
  for (const call of calls) executeServiceCall(context, call, entry);
  const { sessions, nextSessionId, timers, serviceMessages, nextServiceMessageId, recordingLog } =
    context.state;
  const snapshot: MemberSnapshot = {
    sessions,
    nextSessionId,
    timers,
    serviceMessages,
    nextServiceMessageId,
    service,
  };
  context.effects.push(persist(snapshotKey(entry.position), snapshot));
  const snapshotEntry = (serviceId: number): SnapshotEntry => ({
    type: 'SNAPSHOT',
    leadershipTermId: entry.leadershipTermId,
    termBaseLogPosition: lastTerm(recordingLog)?.termBaseLogPosition ?? 0,
    logPosition: entry.position,
    timestamp: entry.timestamp,
    serviceId,
    isValid: true,
  });
  // The service's snapshot is recorded first. If a crash prevents the second record, the snapshot does not count.
  appendToRecordingLog(context, snapshotEntry(0), snapshotEntry(consensusModuleServiceId));
  addNote(context, `takes a snapshot at position ${entry.position}`);
}

/** Notifies the service if its member's role has changed. */
export function notifyRoleChange(context: MemberStepContext): void {
  context.container.changeRole(callbackContextOf(context));
  updateState(context, { service: context.container.fields() });
}

/**
 * The context that the service sees during a callback.
 *
 * @param entry the entry that the service is handling; by default, the last one that it applied
 */
export function callbackContextOf(
  { state, clock }: MemberStepContext,
  entry?: AeronLogEntry,
): CallbackContext {
  const { log, commitPosition, sessions } = state;
  const { timestamp = 0 } = entry ?? log.findLast(({ position }) => position <= commitPosition) ?? {};
  return {
    // A new leader applies the rest of its log as a follower, so that clients don't receive duplicate
    // responses.
    role: isLeading(state) ? 'LEADER' : 'FOLLOWER',
    clock,
    logPosition: entry?.position ?? commitPosition,
    timestamp,
    sessions,
  };
}

const eventOf = ({
  position: _position,
  timestamp: _timestamp,
  leadershipTermId: _term,
  ...event
}: AeronLogEntry) => event;
