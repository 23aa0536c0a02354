import type { StateMachine } from '../voting/index.ts';
import type { Entry, Reply, RaftClientSession, Sessions } from './types.ts';

/** The state that is the same on all servers that have applied the same entries. */
export interface ReplicatedState<State> {
  readonly machine: State;
  readonly sessions: Sessions;
}

/** The replicated state after a command entry, and the response to its client. */
export interface AppliedRequest<State> extends ReplicatedState<State> {
  readonly reply: Reply;
  /** False if the request was executed before, in which case the state machine doesn't receive it again. */
  readonly isNew: boolean;
}

/**
 * Executes a request once, however often it's in the log (§8). A client that gets no response retries,
 * possibly at another leader, although the first leader can have stored the request before it crashed. The
 * responses are part of the replicated state, so the next leader has them too.
 *
 * The session table is limited to `maxSessions`, and evicts the client whose last request is oldest. All
 * servers see the requests in the same order, so they evict the same client at the same entry, which expiry
 * by local clocks wouldn't guarantee.
 */
export function applyOnce<State, Command>(
  machine: StateMachine<State, Command, unknown>,
  before: ReplicatedState<State>,
  { client, request, command }: Entry<Command> & { readonly kind: 'command' },
  maxSessions: number,
): AppliedRequest<State> {
  const { sessions } = before;
  const slot = sessions.findIndex((session) => session.client === client);
  const cached = slot < 0 ? undefined : cachedReply(sessions[slot]!, request);
  if (cached !== undefined) return { machine: before.machine, sessions, reply: cached, isNew: false };
  const { state, output } = machine.apply(before.machine, command);
  const latest = { client, request, output };
  const updated =
    slot < 0 && sessions.length < maxSessions
      ? sessions.toSpliced(sessions.length, 0, latest)
      : replaceWithLatest(sessions, Math.max(slot, 0), latest);
  return { machine: state, sessions: updated, reply: { kind: 'done', output }, isNew: true };
}

/** Removes the session at `slot` and appends the latest one. Two calls of `toSpliced` would copy the list twice. */
function replaceWithLatest(sessions: Sessions, slot: number, latest: RaftClientSession): Sessions {
  const updated = sessions.slice();
  for (let index = slot + 1; index < updated.length; index++) updated[index - 1] = updated[index]!;
  updated[updated.length - 1] = latest;
  return updated;
}

/** The response to a request that was already executed or superseded, or undefined for a new one. */
function cachedReply(latest: RaftClientSession, request: number): Reply | undefined {
  if (latest.request < request) return undefined;
  if (latest.request === request) return { kind: 'done', output: latest.output };
  return {
    kind: 'refused',
    why: `Request ${request} of ${latest.client} came after its request ${latest.request}, and its result is no longer stored.`,
  };
}
