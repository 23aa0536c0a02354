/**
 * Implement a gate that provides read-your-writes consistency in front of a
 * lagging read model (the view). After a write, a client knows the new version
 * of its stream, and its next query asks for at least that version. The gate
 * holds the query until the view has reached the version or the query times
 * out.
 *
 * - Each stream has its own versions: 1 after its first event, then 2, and so
 *   on. One stream's version says nothing about another's. The view is at
 *   version 0 for a stream that the gate hasn't seen.
 * - Answer a query as soon as the view is at its version or a newer one. If it
 *   already is, answer immediately. If several queries become ready at the same
 *   time, answer them in arrival order.
 * - No query waits longer than its timeout, or longer than `longest`. The
 *   timeout is the query's `patience` field, in milliseconds from its arrival.
 *   Reply `not-yet` exactly at the deadline, or immediately if the timeout is
 *   0.
 * - Each query gets one reply: either `answer` or `not-yet`. Both include the
 *   view's version of the stream. A client can resend a waiting query with the
 *   same ID. It's still the same query, and it keeps its original deadline.
 * - The gate has no clock. `tick` tells it the time, no later than `wakeAt`.
 *   Ignore a time that is earlier than the previous one.
 * - The view never goes back to an older version. Calls to `advanced` can be
 *   late or duplicated.
 * - Don't mutate the gate that you're given: return a new one.
 */

/** In milliseconds. */
export type Time = number;

export interface Query {
  /** Any string. */
  readonly id: string;
  readonly stream: string;
  /** The version that the view must show at least; 0 for any. */
  readonly version: number;
  /** Its timeout. */
  readonly patience: Time;
}

export interface Waiting {
  readonly id: string;
  readonly stream: string;
  readonly version: number;
  /** Its deadline. */
  readonly until: Time;
}

export interface Gate {
  readonly now: Time;
  /** By stream, the version that the view shows. Other streams are at 0. */
  readonly versions: Readonly<Record<string, number>>;
  /** In arrival order. */
  readonly waiting: readonly Waiting[];
}

export interface Reply {
  /** `answer`: the view shows what the query needs. `not-yet`: it does not. */
  readonly kind: 'answer' | 'not-yet';
  readonly id: string;
  /** Which version the view shows of the query’s stream. */
  readonly version: number;
}

export interface Step {
  readonly gate: Gate;
  readonly replies: readonly Reply[];
}

/** No query waits longer than this. */
export const longest: Time = 2000;

export const newGate: Gate = { now: 0, versions: {}, waiting: [] };

/** Replies to all queries that can be answered or have waited long enough. */
function release(gate: Gate): Step {
  // BEGIN SOLUTION: for each waiting query, reply `answer` or `not-yet`, or let it wait
  const replies: Reply[] = [];
  const waiting = gate.waiting.filter(({ id, stream, version, until }) => {
    const shown = gate.versions[stream] ?? 0;
    const isThere = shown >= version;
    if (!isThere && until > gate.now) return true;
    replies.push({ kind: isThere ? 'answer' : 'not-yet', id, version: shown });
    return false;
  });
  return { gate: { ...gate, waiting }, replies };
  // END SOLUTION
}

/** A client sends a query, for the first time or again. */
export function ask(gate: Gate, query: Query): Step {
  // BEGIN SOLUTION: add it to `waiting`, unless it is there already, and release
  const { id, stream, version, patience } = query;
  if (gate.waiting.some((each) => each.id === id)) return { gate, replies: [] };
  const until = gate.now + Math.min(patience, longest);
  const waiting = [...gate.waiting, { id, stream, version, until }];
  return release({ ...gate, waiting });
  // END SOLUTION
}

/** The view now shows this version of the stream. */
export function advanced(gate: Gate, stream: string, version: number): Step {
  // BEGIN SOLUTION: store the version if it is newer, and release
  const shown = Math.max(version, gate.versions[stream] ?? 0);
  const versions = { ...gate.versions, [stream]: shown };
  return release({ ...gate, versions });
  // END SOLUTION
}

/** It is now this time. */
export function tick(gate: Gate, now: Time): Step {
  // BEGIN SOLUTION: store the time if it is later, and release
  return release({ ...gate, now: Math.max(now, gate.now) });
  // END SOLUTION
}

/** When the gate needs the next `tick`, or null if no query waits. */
export function wakeAt(gate: Gate): Time | null {
  // BEGIN SOLUTION: find the earliest deadline
  if (gate.waiting.length === 0) return null;
  return Math.min(...gate.waiting.map(({ until }) => until));
  // END SOLUTION
}
