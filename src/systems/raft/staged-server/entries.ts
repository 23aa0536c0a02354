/**
 * The exercises' entries hold an opaque string, so that a solution that copies only `term` and `command` loses
 * nothing. The invariants and the cluster lab read the client and the command, so entries are converted whenever they
 * cross between the two.
 */
import type { Entry as AnyEntry } from '../types.ts';
import type { ClientRequest, Entry } from './types.ts';

/** A no-op's `text` is the `command` that its leader chose for it. */
export type SimulatedEntry =
  | Extract<AnyEntry<string>, { kind: 'command' }>
  | { readonly term: number; readonly kind: 'no-op'; readonly text: string };

/** Whether an entry with this `command` is a no-op. */
export type IsNoOp = (text: string) => boolean;

/** Turns a client's request into the `command` of a log entry. */
export const serialize = ({ clientId, seq, command }: ClientRequest): string =>
  JSON.stringify([clientId, seq, command]);

const isSerialized = (text: string): boolean => String(text).startsWith('["');

/**
 * The client's request in the `command` of a log entry. Other text, such as a no-op's, gives a request with an empty
 * `clientId`, which `io.execute` and `io.respond` ignore.
 *
 * @throws TypeError if it's given an object, such as the whole entry
 */
export function deserialize(text: string): ClientRequest {
  if (typeof text === 'object' && text !== null)
    throw new TypeError('deserialize received an object. Pass it the entry’s command.');
  if (!isSerialized(text)) return { clientId: '', seq: 0, command: text };
  const [clientId, seq, command] = JSON.parse(text) as [string, number, string];
  return { clientId, seq, command };
}

// Each entry is converted once, and keeps its identity, by which the invariants recognize an unchanged log.
const exerciseEntries = new WeakMap<SimulatedEntry, Entry>();
const simulatedEntries = new WeakMap<Entry, SimulatedEntry>();

export function toExerciseEntry(simulated: SimulatedEntry): Entry {
  let entry = exerciseEntries.get(simulated);
  if (!entry) {
    const command =
      simulated.kind === 'no-op'
        ? simulated.text
        : serialize({ clientId: simulated.client, seq: simulated.request, command: simulated.command });
    entry = Object.freeze({ term: simulated.term, command });
    exerciseEntries.set(simulated, entry);
    simulatedEntries.set(entry, simulated);
  }
  return entry;
}

/** @throws Error if an entry is neither a no-op nor a serialized request */
export const toSimulatedEntries = (entries: readonly Entry[], isNoOp: IsNoOp): SimulatedEntry[] =>
  entries.map((entry) => {
    let simulated = simulatedEntries.get(entry);
    if (!simulated) {
      simulated = convert(entry, isNoOp);
      simulatedEntries.set(entry, simulated);
    }
    return simulated;
  });

function convert({ term, command: text }: Entry, isNoOp: IsNoOp): SimulatedEntry {
  if (isNoOp(text)) return { term, kind: 'no-op', text: text ?? '' };
  if (!isSerialized(text))
    throw new Error(`A log entry’s command is “${text}”, which names no client. Store serialize(request).`);
  const { clientId: client, seq: request, command } = deserialize(text);
  return { term, kind: 'command', client, request, command };
}
