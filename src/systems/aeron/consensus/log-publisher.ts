import { entriesBetween, type LogEvent } from '../log.ts';
import { appendPosition } from './state.ts';
import {
  entryFor,
  otherMemberIds,
  appendEntries,
  sendToMember,
  type MemberStepContext,
} from './step-context.ts';

/** Appends an event to the log, and sends it to the members that have joined the term. */
export function publish(context: MemberStepContext, event: LogEvent): void {
  const entry = entryFor(context, event);
  const from = appendPosition(context.state);
  appendEntries(context, [entry]);
  for (const id of otherMemberIds(context))
    if (context.state.peers[id]!.hasJoined) sendLog(context, id, from);
}

/** Keeps each message short enough to read in a trace. The next heartbeat sends the rest. */
const maxEntriesPerMessage = 100;

/** Sends a member the entries after position `from`, up to `stopPosition`. Positions are in bytes. */
export function sendLog(context: MemberStepContext, to: number, from: number, stopPosition = Infinity): void {
  const { leadershipTermId, log } = context.state;
  const entries = entriesBetween(log, from, stopPosition).slice(0, maxEntriesPerMessage);
  if (entries.length > 0) sendToMember(context, to, { kind: 'Log', leadershipTermId, from, entries });
}
