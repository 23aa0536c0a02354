import { effectKinds, type EffectKind, type Link } from '../intervention.ts';
import type { Latency } from '../latency.ts';
import type { NodeId } from '../program.ts';
import type { Time } from '../time.ts';

/** The values of the placeholders in a command's pattern, such as `cut {link}`. */
export interface PlaceholderValueTypes {
  readonly node: NodeId;
  readonly client: NodeId;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly groups: readonly (readonly NodeId[])[];
  readonly link: Link;
  readonly time: Time;
  readonly shortest: Time;
  readonly longest: Time;
  readonly until: Time;
  readonly percent: number;
  readonly drift: number;
  readonly latency: Latency;
  readonly count: number;
  readonly effect: EffectKind;
  readonly word: string;
  readonly command: unknown;
}

const name = '[A-Za-z]\\w*(?:-\\w+)*';
export const timePattern = '\\d+ms|\\d+(?:\\.\\d{1,3})?s';
const percent = '\\d+(?:\\.\\d+)?(?:e-\\d+)?%';

/** Milliseconds, as in `120ms`, or seconds, as in `1.5s`. */
export const parseTime = (text: string): Time =>
  text.endsWith('ms') ? Number(text.slice(0, -2)) : Math.round(Number(text.slice(0, -1)) * 1000);

const same = (text: string): string => text;

type Reader<Key extends keyof PlaceholderValueTypes> = readonly [
  pattern: string,
  read: (text: string) => PlaceholderValueTypes[Key],
];

export const placeholderParsers: { readonly [Key in keyof PlaceholderValueTypes]: Reader<Key> } = {
  node: [name, same],
  client: [name, same],
  from: [name, same],
  to: [name, same],
  word: ['\\S+', same],
  groups: [`${name}(?:\\s+${name})*(?:\\s*\\|\\s*${name}(?:\\s+${name})*)+`, readGroups],
  link: [`${name}\\s*<?->\\s*${name}`, readLink],
  time: [timePattern, parseTime],
  shortest: [timePattern, parseTime],
  longest: [timePattern, parseTime],
  until: [timePattern, parseTime],
  percent: [percent, readPercent],
  drift: [percent, (text) => Math.round(Number(text.slice(0, -1)) * 10_000)],
  latency: [`(?:about\\s+)?(?:${timePattern})|(?:${timePattern})\\s+to\\s+(?:${timePattern})`, readLatency],
  count: ['\\d+', Number],
  effect: [effectKinds.join('|'), (text) => text as EffectKind],
  command: ['.+', readCommand],
};

/** Shifts the decimal point in the text, because a division by 100 may be wrong in the last bit. */
function readPercent(text: string): number {
  const percent = text.slice(0, -1);
  return percent.includes('e') ? Number(percent) / 100 : Number(`${percent}e-2`);
}

function readGroups(text: string): NodeId[][] {
  return text.split('|').map((group) => group.trim().split(/\s+/));
}

function readLink(text: string): Link {
  const [from, to] = text.split(/\s*<?->\s*/) as [NodeId, NodeId];
  return { from, to, directions: text.includes('<->') ? 'both' : 'one' };
}

function readLatency(text: string): Latency {
  const [first, second] = text.match(new RegExp(timePattern, 'g'))!.map(parseTime) as [Time, Time?];
  if (second !== undefined) return { kind: 'uniform', from: first, to: second };
  return text.startsWith('about') ? { kind: 'exponential', mean: first } : { kind: 'constant', ms: first };
}

/** The parsed value if the text is JSON, and otherwise the text itself. */
function readCommand(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return text;
  }
}
