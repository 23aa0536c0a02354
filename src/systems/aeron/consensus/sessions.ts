import type { NodeId, Time } from '../../../sim/index.ts';
import type { Payload } from '../log.ts';
import type { IngressMessage, ClusterMessageOf } from '../messages.ts';
import type { CloseReason } from '../service.ts';
import { publish } from './log-publisher.ts';
import { isLeading, type Session } from './state.ts';
import {
  startTimer,
  clusterTime,
  cancelTimers,
  updateState,
  sendTo,
  type MemberStepContext,
} from './step-context.ts';

/** Aeron's default for `maxConcurrentSessions`. */
const maxConcurrentSessions = 10;

/** Handles messages from clients. Only a leader accepts them. */
export function onIngress(context: MemberStepContext, client: NodeId, message: IngressMessage): void {
  if (!isLeading(context.state)) {
    if (message.kind === 'SessionConnectRequest' && context.state.leaderMemberId !== null)
      sendSessionEvent(context, client, 'REDIRECT', { correlationId: message.correlationId });
    return;
  }
  if (message.kind === 'SessionConnectRequest') {
    connect(context, client, message.correlationId);
    return;
  }
  // The message is from before the failover. The client doesn't know the new leader yet, and would treat the
  // response as one from the old term.
  if (message.leadershipTermId !== context.state.leadershipTermId) return;
  const session = context.state.sessions.find(({ id }) => id === message.clusterSessionId);
  if (session === undefined || session.responseChannel !== client) {
    const { clusterSessionId } = message;
    sendSessionEvent(context, client, 'CLOSED', { clusterSessionId, detail: 'unknown session' });
    return;
  }
  keepAlive(context, session);
  if (message.kind === 'SessionMessage') {
    const { clusterSessionId, payload } = message;
    publish(context, { kind: 'SessionMessage', clusterSessionId, payload });
  }
}

function connect(context: MemberStepContext, client: NodeId, correlationId: number): void {
  const { sessions, inFlight, nextSessionId } = context.state;
  const existing = sessions.find(
    (session) => session.responseChannel === client && session.correlationId === correlationId,
  );
  if (existing) {
    sendSessionEvent(context, client, 'OK', { clusterSessionId: existing.id, correlationId });
    return;
  }
  const request = `${client} ${correlationId}`;
  if (inFlight.connects.includes(request)) return;
  if (sessions.length + inFlight.connects.length >= maxConcurrentSessions) {
    sendSessionEvent(context, client, 'ERROR', { correlationId, detail: 'concurrent session limit' });
    return;
  }
  updateState(context, {
    inFlight: { ...inFlight, connects: [...inFlight.connects, request] },
    nextSessionId: nextSessionId + 1,
  });
  publish(context, {
    kind: 'SessionOpenEvent',
    clusterSessionId: nextSessionId,
    correlationId,
    responseChannel: client,
  });
}

const keepAlive = (context: MemberStepContext, { id }: Session): void =>
  updateState(context, {
    sessions: context.state.sessions.map((session) =>
      session.id === id ? { ...session, lastActiveAt: context.clock } : session,
    ),
  });

function closeSession(context: MemberStepContext, { id }: Session, closeReason: CloseReason): void {
  const { inFlight } = context.state;
  if (inFlight.closes.includes(id)) return;
  updateState(context, { inFlight: { ...inFlight, closes: [...inFlight.closes, id] } });
  publish(context, { kind: 'SessionCloseEvent', clusterSessionId: id, closeReason });
}

/** Closes the sessions that have timed out. */
export function expireSessions(context: MemberStepContext): void {
  if (context.state.role !== 'leader') return;
  const { sessionTimeout } = context.options.timings;
  if (isLeading(context.state))
    for (const session of context.state.sessions)
      if (session.lastActiveAt + sessionTimeout <= context.clock) closeSession(context, session, 'TIMEOUT');
  startTimer(context, 'sessions', sessionTimeout >> 1);
}

/**
 * Announces a new leader to the clients, and restarts the timeouts of their sessions. A leader whose own process has
 * just started closes the sessions instead.
 */
export function startServingClients(context: MemberStepContext): void {
  if (context.state.isStartup)
    for (const session of context.state.sessions) closeSession(context, session, 'TIMEOUT');
  else announceNewLeader(context);
  updateState(context, { isStartup: false });
  scheduleNextTimer(context);
  publishPendingMessages(context);
}

function announceNewLeader(context: MemberStepContext): void {
  updateState(context, {
    sessions: context.state.sessions.map((session) => ({ ...session, lastActiveAt: context.clock })),
  });
  const { leadershipTermId, memberId, sessions } = context.state;
  for (const { id, responseChannel } of sessions)
    sendTo(context, responseChannel, {
      kind: 'NewLeaderEvent',
      clusterSessionId: id,
      leadershipTermId,
      leaderMemberId: memberId,
    });
}

/**
 * Sets a timeout for the earliest service timer. Every member stores the timers, but only the leader tracks
 * their deadlines and appends an event to the log when one expires.
 */
export function scheduleNextTimer(context: MemberStepContext): void {
  const { timers, inFlight } = context.state;
  if (!isLeading(context.state)) return;
  const scheduled = timers.filter(({ correlationId }) => !inFlight.timers.includes(correlationId));
  if (scheduled.length === 0) {
    cancelTimers(context, 'timers');
    return;
  }
  const next = Math.min(...scheduled.map(({ deadline }) => deadline));
  startTimer(context, 'timers', Math.max(0, Math.ceil(next - context.clock)));
}

export function expireServiceTimers(context: MemberStepContext): void {
  if (!isLeading(context.state)) return;
  const now = clusterTime(context);
  for (const { correlationId, deadline } of context.state.timers) {
    const { inFlight } = context.state;
    if (deadline > now || inFlight.timers.includes(correlationId)) continue;
    updateState(context, { inFlight: { ...inFlight, timers: [...inFlight.timers, correlationId] } });
    publish(context, { kind: 'TimerEvent', correlationId });
  }
  scheduleNextTimer(context);
}

/**
 * Appends the messages that the service has offered, and close events for the sessions that it closed. If the
 * leader fails first, the next leader appends them.
 */
export function publishPendingMessages(context: MemberStepContext): void {
  if (!isLeading(context.state)) return;
  for (const { id, payload } of context.state.serviceMessages) {
    const { inFlight } = context.state;
    if (id <= inFlight.serviceMessageId) continue;
    updateState(context, { inFlight: { ...inFlight, serviceMessageId: id } });
    publish(context, { kind: 'ServiceMessage', serviceMessageId: id, payload });
  }
  for (const session of context.state.sessions)
    if (session.isClosing) closeSession(context, session, 'SERVICE_ACTION');
}

type Event = ClusterMessageOf<'SessionEvent'>;

function sendSessionEvent(
  context: MemberStepContext,
  client: NodeId,
  code: Event['code'],
  details: Partial<Event>,
): void {
  const { leadershipTermId, leaderMemberId } = context.state;
  sendTo(context, client, {
    kind: 'SessionEvent',
    code,
    clusterSessionId: -1,
    correlationId: -1,
    detail: '',
    ...details,
    leadershipTermId,
    leaderMemberId: leaderMemberId ?? -1,
  });
}

type OpenedSession = Pick<Session, 'responseChannel' | 'correlationId'> & {
  readonly clusterSessionId: number;
};

export function confirmSessionOpened(
  context: MemberStepContext,
  { clusterSessionId, responseChannel, correlationId }: OpenedSession,
): void {
  const { inFlight } = context.state;
  const request = `${responseChannel} ${correlationId}`;
  updateState(context, {
    inFlight: { ...inFlight, connects: inFlight.connects.filter((other) => other !== request) },
  });
  if (isLeading(context.state))
    sendSessionEvent(context, responseChannel, 'OK', { clusterSessionId, correlationId });
}

export function confirmSessionClosed(
  context: MemberStepContext,
  { id, responseChannel }: Session,
  reason: CloseReason,
): void {
  const { inFlight } = context.state;
  updateState(context, {
    inFlight: { ...inFlight, closes: inFlight.closes.filter((other) => other !== id) },
  });
  if (isLeading(context.state))
    sendSessionEvent(context, responseChannel, 'CLOSED', { clusterSessionId: id, detail: reason });
}

/** Sends a service's message to a session's client. Does nothing on a follower. */
export function sendEgress(
  context: MemberStepContext,
  clusterSessionId: number,
  timestamp: Time,
  payload: Payload,
): void {
  const session = context.state.sessions.find(({ id }) => id === clusterSessionId);
  if (session && isLeading(context.state))
    sendTo(context, session.responseChannel, { kind: 'SessionEgress', clusterSessionId, timestamp, payload });
}
