import type { IndexedTrace } from '../trace-index.ts';
import { stepOf } from '../trace-index.ts';
import type { Flight } from '../cluster-state.ts';
import { isOutdated, isRefusal, isVote, messageLabel } from './message-labels.ts';

/** Which messages a reader must see to understand the run. The others are folded. */
export function messagesThatMatter(
  { index, steps, trace }: IndexedTrace,
  changes: ReadonlySet<number>,
): ReadonlySet<Flight> {
  const { flights } = index;
  const causedBy = new Map<number, Flight[]>();
  for (const flight of flights) {
    const step = stepOf(steps, flight.sent);
    causedBy.set(step, [...(causedBy.get(step) ?? []), flight]);
  }
  /** The steps in which a message was handled: several, if one waited for the disk. */
  const handledIn = ({ end }: Flight): readonly number[] => {
    const handled: number[] = [];
    let step = end && end.lost === null ? stepOf(steps, end.event) : undefined;
    for (; step !== undefined; step = index.goesOn.get(step)) handled.push(step);
    return handled;
  };
  const answersTo = (flight: Flight): readonly Flight[] =>
    handledIn(flight).flatMap((step) => causedBy.get(step) ?? []);

  // A message matters if something visible comes of it: at its receiver, or by a message that it causes.
  const found = new Set<Flight>();
  for (const flight of flights.toReversed()) {
    const hasEffect = handledIn(flight).some((step) => changes.has(step));
    if (flight.role !== 'message' || hasEffect || answersTo(flight).some((next) => found.has(next)))
      found.add(flight);
  }
  // Readers also ask what a request set off, and what those said who refused or came too late.
  for (const flight of flights) {
    if (!found.has(flight) || flight.role === 'reply') continue;
    for (const next of answersTo(flight))
      if (flight.role === 'request' || (next.to === flight.from && (isRefusal(next) || isVote(next))))
        found.add(next);
  }
  // Two led at once: the old leader may have stepped down before it hears that its term is over.
  for (const flight of flights)
    for (const next of answersTo(flight))
      if (next.to === flight.from && isOutdated(flight, next)) found.add(flight).add(next);
  for (const flight of lostOnes(index, found, steps)) found.add(flight);
  // Whatever the scenario or the reader took away belongs to the story.
  const taken = new Set(trace.script.flatMap(({ do: what }) => (what.kind === 'lose' ? [linkOf(what)] : [])));
  for (const flight of index.lost) if (taken.has(linkOf(flight))) found.add(flight);
  return found;
}

const linkOf = ({ from, to, nth }: Pick<Flight, 'from' | 'to' | 'nth'>): string => `${from} ${to} ${nth}`;

/**
 * Lost messages whose like mattered elsewhere: what did not happen can be the point. They are those that were sent together with one that matters,
 * and once for each receiver those that say the same.
 */
function lostOnes(
  { lost }: IndexedTrace['index'],
  found: ReadonlySet<Flight>,
  steps: IndexedTrace['steps'],
): readonly Flight[] {
  const together = ({ from, sent, message, role }: Flight) =>
    `${from} ${stepOf(steps, sent)} ${messageLabel({ message, role }).words}`;
  const sent = new Set([...found].map(together));
  const said = new Set(
    [...found].flatMap((flight) =>
      flight.role === 'message' ? [messageLabel(flight).words.split(' ')[0]] : [],
    ),
  );
  const seen = new Set<string>();
  return lost.filter((flight) => {
    if (sent.has(together(flight))) return true;
    const { words, tone } = messageLabel(flight);
    const key = `${flight.to} ${words}`;
    if (
      flight.role !== 'message' ||
      tone === 'yes' ||
      tone === 'no' ||
      seen.has(key) ||
      !said.has(words.split(' ')[0])
    )
      return false;
    seen.add(key);
    return !/heartbeat|^I lead/.test(words);
  });
}
