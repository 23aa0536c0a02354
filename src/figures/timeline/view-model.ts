import type { NodeId } from '../../sim/index.ts';
import type { Flight } from '../cluster-state.ts';
import { flightAt, stepOf, type IndexedTrace } from '../trace-index.ts';
import { beatOf, beatsOf, withOthers } from './time-points.ts';
import { headOf } from './node-summaries.ts';
import { commandsIn } from './colors.ts';
import { livesOf } from './node-activity.ts';
import { messagesThatMatter } from './relevant-messages.ts';
import { isOutdated, messageLabel, type MessageLabel } from './message-labels.ts';
import { scenesOf, type Arrow, type Lane, type TimelineModel } from './segments.ts';

/** In a learner’s scenario, this comment stands before the lines to write: it says nothing about the run. */
const task = /^(?:To do|BEGIN SOLUTION)\b/;

interface Telling {
  /** Another run, which is drawn pale behind this one. What matters in it needs room, too. */
  readonly behind?: TimelineModel | undefined;
  /** Nodes and clients without a row. */
  readonly hidden?: readonly NodeId[];
  /** Whether to tell every step, also those that change nothing. */
  readonly isWhole?: boolean;
}

export function buildTimelineModel(
  frames: IndexedTrace,
  { behind, hidden = [], isWhole = false }: Telling = {},
): TimelineModel {
  const { steps, index, trace } = frames;
  const captions = trace.script.flatMap(({ at, says }) =>
    says === undefined || task.test(says) ? [] : [{ at, words: says }],
  );
  const lives = livesOf(frames);
  const strong = isWhole ? new Set(index.flights) : messagesThatMatter(frames, lives.changes);
  const flights = index.flights.filter((flight) => strong.has(flight));
  const ends = ({ end }: Flight) => (end ? stepOf(steps, end.event) : steps.length - 1);
  const all = [
    ...flights.flatMap((flight) => [stepOf(steps, flight.sent), ends(flight)]),
    ...[...lives.turns, ...lives.requests].map(({ step }) => step),
    ...lives.syncs.flatMap(({ from, until }) => [from, ...(until === Infinity ? [] : [until])]),
  ];
  const told = isWhole
    ? steps.map((_, step) => step)
    : [...new Set(all)].filter((step) => step >= 0).toSorted((one, other) => one - other);
  const beats = withOthers(beatsOf(frames, told), behind?.beats ?? [], frames);
  const messages = flights.map((flight): Arrow => {
    const said = saidIn(frames, flight);
    return {
      ...said,
      flight,
      from: beatOf(beats, steps[stepOf(steps, flight.sent)]!),
      to: beatOf(beats, steps[ends(flight)]!),
      isLost: flight.end !== null && flight.end.lost !== null,
      fan: `${flight.from} ${stepOf(steps, flight.sent)} ${said.words}`,
    };
  });
  const busy = new Set([
    ...flights.flatMap(({ from, to }) => [from, to]),
    ...lives.turns.map(({ node }) => node),
  ]);
  const lanes = [
    ...trace.clients.map((name): Lane => ({ name, kind: 'client', rows: 0, cells: 0, isBusy: true })),
    ...trace.nodes.map((name): Lane => ({
      name,
      kind: 'node',
      ...fullest(frames, name),
      isBusy: busy.has(name),
    })),
  ].filter(({ name }) => !hidden.includes(name));
  const commands = commandsIn(lives);
  const story = { ...lives, frames, lanes, messages, steps: told, beats, commands, isWhole };
  return { ...story, scenes: scenesOf(story, captions) };
}

/** A refusal of a message whose term is over says so: the old leader must learn it. */
function saidIn(frames: IndexedTrace, flight: Flight): MessageLabel {
  const said = messageLabel(flight);
  if (said.tone !== 'no') return said;
  const asked = flightAt(frames, frames.steps[stepOf(frames.steps, flight.sent)]!.start);
  if (!asked || !isOutdated(asked, flight)) return said;
  return {
    ...said,
    type: 'staleTerm',
    words: `rejected: term ${(flight.message as { readonly term: number }).term}`,
  };
}

function fullest({ trace }: IndexedTrace, node: NodeId): Pick<Lane, 'rows' | 'cells'> {
  let [rows, cells] = [0, 0];
  for (const event of trace.events) {
    if (!('state' in event) || event.node !== node || event.state === undefined) continue;
    const head = headOf(event.state);
    rows = Math.max(rows, head.rows.length);
    cells = Math.max(
      cells,
      head.rows.reduce((sum, row) => sum + row.cells.length, 0),
    );
  }
  return { rows, cells };
}
