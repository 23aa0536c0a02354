/**
 * The exercises' entries hold an opaque string, so that a solution that copies only `term` and `command` loses
 * nothing. The invariants and the cluster lab read the client and the command, so entries are converted whenever they
 * cross between the two.
 */
import type { Entry as AnyEntry } from '../types.ts';
import type { ClientRequest, Entry } from './types.ts';

export type SimulatedEntry = AnyEntry<string> & { readonly kind: 'command' };

/** Turns a client's request into the `command` of a log entry. */
export const serialize = ({ clientId, seq, command }: ClientRequest): string =>
  JSON.stringify([clientId, seq, command]);

/**
 * The client's request in the `command` of a log entry.
 *
 * @throws Error if `serialize` didn't produce the text
 */
export function deserialize(text: string): ClientRequest {
  if (!String(text).startsWith('["'))
    throw new Error(`A log entry’s command is “${text}”, which names no client. Store serialize(request).`);
  const [clientId, seq, command] = JSON.parse(text) as [string, number, string];
  return { clientId, seq, command };
}

// Each entry is converted once, and keeps its identity, by which the invariants recognize an unchanged log.
const exerciseEntries = new WeakMap<SimulatedEntry, Entry>();
const simulatedEntries = new WeakMap<Entry, SimulatedEntry>();

export function toExerciseEntry(simulated: SimulatedEntry): Entry {
  let entry = exerciseEntries.get(simulated);
  if (!entry) {
    const { term, client: clientId, request: seq, command } = simulated;
    entry = Object.freeze({ term, command: serialize({ clientId, seq, command }) });
    exerciseEntries.set(simulated, entry);
    simulatedEntries.set(entry, simulated);
  }
  return entry;
}

export function toSimulatedEntry(entry: Entry): SimulatedEntry {
  let simulated = simulatedEntries.get(entry);
  if (!simulated) {
    const { clientId: client, seq: request, command } = deserialize(entry.command);
    simulated = { term: entry.term, kind: 'command', client, request, command };
    simulatedEntries.set(entry, simulated);
  }
  return simulated;
}
