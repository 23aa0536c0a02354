import {
  append,
  cancelTimer,
  note,
  persist,
  send,
  setTimer,
  type Effect,
  type NodeId,
  type Duration,
  type Time,
} from '../../../sim/index.ts';
import { frameLength, truncate, type AeronLog, type AeronLogEntry, type LogEvent } from '../log.ts';
import type { ClusterMessage } from '../messages.ts';
import { invalidate, type RecordingLogEntry } from '../recording-log.ts';
import type { ServiceContainer } from '../container.ts';
import type { Timings } from '../timings.ts';
import { appendPosition, type AeronElectionState, type AeronMemberState, type Peer } from './state.ts';

export interface MemberOptions {
  readonly timings: Timings;
}

/** The mutable context of one step of a member: the state and the effects so far. */
export interface MemberStepContext {
  state: AeronMemberState;
  readonly effects: Effect<ClusterMessage, never>[];
  readonly clock: Time;
  readonly options: MemberOptions;
  readonly container: ServiceContainer;
}

export const updateState = (context: MemberStepContext, changes: Partial<AeronMemberState>): void => {
  context.state = { ...context.state, ...changes };
};

export const sendTo = (context: MemberStepContext, to: NodeId, message: ClusterMessage): void => {
  context.effects.push(send(to, message));
};

export const otherMemberIds = ({ state: { members, memberId } }: MemberStepContext): readonly number[] =>
  members.map((_, id) => id).filter((id) => id !== memberId);

export const sendToMember = (context: MemberStepContext, memberId: number, message: ClusterMessage): void =>
  sendTo(context, context.state.members[memberId]!, message);

export const broadcast = (context: MemberStepContext, message: ClusterMessage): void => {
  for (const id of otherMemberIds(context)) sendToMember(context, id, message);
};

/** Sets a timer. `delay` is in milliseconds: a fixed delay, or a range to sample from. */
export const startTimer = (context: MemberStepContext, timer: string, delay: Duration): void => {
  context.effects.push(setTimer(timer, delay));
};

export const cancelTimers = (context: MemberStepContext, ...timers: readonly string[]): void => {
  context.effects.push(...timers.map(cancelTimer));
};

export const addNote = (context: MemberStepContext, text: string): void => {
  context.effects.push(note(text));
};

/** Moves to an election state, and adds a note to the trace. */
export function enterElectionState(
  context: MemberStepContext,
  electionState: AeronElectionState,
  reason = '',
): void {
  updateState(context, { electionState });
  addNote(context, `${electionState}${reason && `: ${reason}`}`);
}

/** Records what a peer has reported about its log or its vote, and when. */
export function updatePeer(context: MemberStepContext, from: number, changes: Partial<Peer>): void {
  updateState(context, {
    peers: context.state.peers.map((peer, id) =>
      id === from ? { ...peer, ...changes, lastSeenAt: context.clock } : peer,
    ),
  });
}

/** Appends entries to the recorded log, which Aeron's archive writes. They're synced, as with a `fileSyncLevel` above 0. */
export function appendEntries(context: MemberStepContext, entries: AeronLog): void {
  context.effects.push(...entries.map((entry) => append('log', entry)));
  updateState(context, { log: [...context.state.log, ...entries] });
}

/**
 * Truncates the log, and invalidates the terms that begin after the position. This member has no entries of them, and the
 * terms before them may have ended at other positions.
 */
export function recordTruncation(context: MemberStepContext, position: number): void {
  context.effects.push(append('log', { truncatedTo: position }));
  context.effects.push(append('recording-log', { termsInvalidAfter: position }));
  const { log, recordingLog } = context.state;
  updateState(context, { log: truncate(log, position), recordingLog: invalidate(recordingLog, position) });
}

export function appendToRecordingLog(
  context: MemberStepContext,
  ...entries: readonly RecordingLogEntry[]
): void {
  context.effects.push(...entries.map((entry) => append('recording-log', entry)));
  updateState(context, { recordingLog: [...context.state.recordingLog, ...entries] });
}

/** Must come before the vote or the request for votes is sent. A member that forgot its vote could vote twice in a term. */
export function recordCandidateTerm(context: MemberStepContext, candidateTermId: number): void {
  context.effects.push(persist('node-state', { candidateTermId }));
  updateState(context, { candidateTermId });
}

/** Cluster time: the leader's clock, but never earlier than the last entry of the log. */
export const clusterTime = ({ state, clock }: MemberStepContext): Time =>
  Math.max(clock, state.log.at(-1)?.timestamp ?? 0);

/** The next entry of the leader's log. */
export const entryFor = (context: MemberStepContext, event: LogEvent): AeronLogEntry => ({
  position: appendPosition(context.state) + frameLength(event),
  leadershipTermId: context.state.leadershipTermId,
  timestamp: clusterTime(context),
  ...event,
});
