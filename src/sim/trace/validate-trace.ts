import type { Intervention } from '../intervention.ts';
import { describeIntervention } from '../scenario/describe-intervention.ts';
import { isTime } from '../time.ts';
import { createSizeEstimator } from '../../lib/data/estimate-size.ts';
import { maxParticipants, traceVersion, type Trace, type TraceEvent } from './trace.ts';

/** Limits on what a page can copy and draw without freezing. */
export interface TraceSizeLimits {
  readonly events: number;
  /** The values in the data of all events. What several events share counts once. */
  readonly values: number;
  /** The same count with shared values counted every time, because a diagram reads every state. */
  readonly reads: number;
}

export const defaultTraceSizeLimits: TraceSizeLimits = { events: 20_000, values: 400_000, reads: 5_000_000 };

/** The most values in one event. The page prints and compares a state once for each level of its nesting. */
const maxEventValues = 100_000;

const maxNameLength = 100;

/**
 * Validates an untrusted trace: every event must have the fields of its kind, and contain only plain data.
 *
 * @returns the same trace, or a prefix if it exceeds the bounds. `omitted` counts the rest
 * @throws TypeError that says what's wrong, and where
 */
export function readTrace(data: unknown, bounds = defaultTraceSizeLimits): Trace {
  const { version, seed, nodes, clients, script, events, omitted, ...others } = (data ??
    {}) as Untrusted<Trace>;
  if (typeof version !== 'number' || events === undefined)
    throw new TypeError('This is not a trace: a trace is an object with a version and a list of events.');
  if (version !== traceVersion)
    throw new TypeError(
      `This trace has version ${version}, but only version ${traceVersion} is supported. Regenerate it from its seed and script.`,
    );
  if (!Array.isArray(nodes) || !Array.isArray(clients))
    throw new TypeError('This trace does not name its nodes and clients.');
  const names = nodes.length + clients.length;
  if (names > maxParticipants)
    throw new TypeError(
      `This trace has ${names} nodes and clients, but a diagram can show at most ${maxParticipants}.`,
    );
  if (!isListOf([...nodes, ...clients], isName))
    throw new TypeError(`A name in this trace is not a string of 1 to ${maxNameLength} characters.`);
  if (!Array.isArray(events)) throw new TypeError('The events of this trace are not a list.');
  if (!isNumber(seed) || !isTime(omitted) || !isListOf(script, isScriptLine))
    throw new TypeError('This trace is missing its seed or its script.');

  const estimateSize = createSizeEstimator(bounds.values);
  let budget = bounds.reads - estimateSize(script) - estimateSize(others);
  if (!(budget >= 0))
    throw new TypeError('This trace is too large, or contains values that aren’t plain data.');
  let end = 0;
  for (let now = 0; end < events.length && end < bounds.events; end++) {
    const size = measureEvent(events[end], now, estimateSize);
    if (typeof size === 'string') throw new TypeError(`Event ${end} of this trace ${size}.`);
    budget -= size;
    if (budget < 0 || size > maxEventValues) break;
    now = (events[end] as TraceEvent).at;
  }
  if (end === events.length) return data as Trace;
  return { ...(data as Trace), events: events.slice(0, end), omitted: omitted + events.length - end };
}

/** Whether this is a trace, of any version. */
export const isTrace = (data: unknown): boolean =>
  typeof data === 'object' &&
  data !== null &&
  'version' in data &&
  'events' in data &&
  'nodes' in data &&
  'seed' in data;

type Fields = Readonly<Record<string, unknown>>;
type Untrusted<Data> = { readonly [Field in keyof Data]?: unknown };
type Check = (value: unknown) => boolean;

const isNumber = (value: unknown): value is number => Number.isFinite(value);
const isText = (value: unknown): value is string => typeof value === 'string';
const isName = (value: unknown) => isText(value) && value.length > 0 && value.length <= maxNameLength;
const isFlag = (value: unknown) => typeof value === 'boolean';
const isFields = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
const isData = () => true;
const isListOf = (value: unknown, isItem: Check) => Array.isArray(value) && value.every(isItem);

/** An intervention that can be described has all its required fields. */
function isIntervention(value: unknown): boolean {
  try {
    return isText(describeIntervention(value as Intervention));
  } catch {
    return false;
  }
}

function isScriptLine(value: unknown): boolean {
  const { at, intervention, caption } = (value ?? {}) as Untrusted<Trace['script'][number]>;
  return isTime(at) && isIntervention(intervention) && (caption === undefined || isText(caption));
}

/** Each kind of event as a type of its own. */
type EventOf<Kind, Event = TraceEvent> = Event extends { readonly kind: infer Kinds }
  ? Kind extends Kinds
    ? Event
    : never
  : never;

const location = { node: isName };
const changed = { ...location, state: isData };
const message = { ...location, to: isName, id: isNumber };

/** The fields of each kind of event, besides its kind and its time. */
const kinds: {
  readonly [Kind in TraceEvent['kind']]: Readonly<Record<Exclude<keyof EventOf<Kind>, 'kind' | 'at'>, Check>>;
} = {
  start: { ...changed, disk: isFields },
  deliver: { ...changed, from: isName, id: isNumber },
  timer: { ...changed, timer: isText },
  synced: changed,
  send: {
    ...message,
    nth: isNumber,
    role: (value) => value === 'message' || value === 'request' || value === 'reply',
    message: isData,
    request: isNumber,
  },
  write: { ...location, key: isText, value: isData, append: isFlag, synced: isFlag },
  sync: location,
  syncing: { ...location, until: isTime },
  apply: { ...location, position: isNumber, command: isData },
  'set-timer': { ...location, timer: isText, due: isTime },
  'cancel-timer': { ...location, timer: isText },
  note: { ...location, text: isText },
  lose: { ...message, reason: (value) => value === 'loss' || value === 'cut' || value === 'down' },
  duplicate: { ...message, after: isTime },
  delay: { ...message, by: isTime },
  invoke: { ...location, request: isNumber, to: isName, command: isData },
  return: { ...location, request: isNumber, from: isName, reply: isData },
  retry: { ...location, request: isNumber, to: isName },
  crash: {
    ...location,
    effects: (value) => value === null || isFields(value),
    lost: (value) => isListOf(value, isText),
  },
  stop: location,
  pause: location,
  resume: location,
  cut: { ...location, to: isName },
  heal: { ...location, to: isName },
  settings: { change: isIntervention },
  error: { ...location, message: isText, isUnfinished: (value) => value === undefined || value === true },
};

/**
 * Validates an event.
 *
 * @param now the time of the previous event
 * @returns the number of values in it, or the end of an error message
 */
function measureEvent(
  event: unknown,
  now: number,
  estimateSize: (value: unknown) => number,
): number | string {
  if (!isFields(event) || !isText(event['kind']) || !isNumber(event['at'])) return 'has no kind or no time';
  const { kind, at } = event;
  if (!Object.hasOwn(kinds, kind))
    return `is a “${kind.slice(0, maxNameLength)}”, which is not a known kind of event`;
  if (!isTime(at) || at < now) return `happens at ${at} ms, after an event at ${now} ms`;
  const checks: Readonly<Record<string, Check>> = kinds[kind as TraceEvent['kind']];
  for (const name in checks)
    if (!checks[name]!(event[name])) return `is a “${kind}” with a wrong or missing “${name}”`;
  let size = 1;
  for (const name in event) {
    if (name === 'kind' || name === 'at') continue;
    if (!Object.hasOwn(checks, name)) return `is a “${kind}”, which has no “${name.slice(0, maxNameLength)}”`;
    size += estimateSize(event[name]);
  }
  return Number.isNaN(size) ? 'contains values that aren’t plain data' : size;
}
