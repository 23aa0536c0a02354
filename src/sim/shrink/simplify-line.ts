import type { Intervention, ScriptLine } from '../intervention.ts';
import type { Latency } from '../latency.ts';
import type { Time } from '../time.ts';

/** Simpler versions of a script line, the simplest first. None is earlier than the line above, at `previousTime`. */
export function simplerScriptLineCandidates(line: ScriptLine, previousTime: Time): ScriptLine[] {
  return [
    ...simplerInterventions(line.intervention).map((intervention) => ({ ...line, intervention })),
    ...(line.event === undefined ? earlier(line.at, previousTime).map((at) => ({ ...line, at })) : []),
  ];
}

/** Earlier times: first the earliest, then one halfway, then rounded ones. */
const earlier = (time: Time, lowest: Time): Time[] =>
  smaller(time, [
    lowest,
    round((time + lowest) / 2, 10),
    ...[1000, 100, 10].map((step) => round(time, step)),
  ]).filter((at) => at >= lowest);

const shorter = (span: Time): Time[] =>
  smaller(span, [0, 1, round(span / 2, 10), round(span, 100), round(span, 10)]);

const smaller = (value: number, candidates: readonly number[]): number[] =>
  candidates.filter((candidate) => candidate < value);

const round = (time: number, step: Time): Time => Math.floor(time / step) * step;

function simplerInterventions(intervention: Intervention): Intervention[] {
  switch (intervention.kind) {
    case 'cut':
    case 'heal':
      return intervention.directions === 'both'
        ? [
            { ...intervention, directions: 'one' },
            { ...intervention, from: intervention.to, to: intervention.from, directions: 'one' },
          ]
        : [];
    case 'crash':
      return intervention.point ? [{ kind: 'crash', node: intervention.node }] : [];
    case 'duplicate':
      return shorter(intervention.after).map((after) => ({ ...intervention, after }));
    case 'delay':
      return shorter(intervention.by)
        .filter((by) => by > 0)
        .map((by) => ({ ...intervention, by }));
    case 'request':
      return simplerCommands(intervention.command).map((command) => ({ ...intervention, command }));
    case 'network': {
      const { latency } = intervention.faults;
      if (!latency || latency.kind === 'constant') return [];
      return [
        {
          ...intervention,
          faults: { ...intervention.faults, latency: { kind: 'constant', ms: middle(latency) } },
        },
      ];
    }
    default:
      return [];
  }
}

const middle = (latency: Exclude<Latency, { readonly kind: 'constant' }>): Time =>
  latency.kind === 'uniform' ? Math.round((latency.from + latency.to) / 2) : latency.mean;

/** Versions of a command in which one of its numbers is replaced by 1. */
function simplerCommands(command: unknown): unknown[] {
  if (typeof command === 'number') return Number.isInteger(command) && command > 1 ? [1] : [];
  if (typeof command === 'string') {
    return [...command.matchAll(/\b\d+\b/g)]
      .filter(([digits]) => Number(digits) > 1)
      .map(({ 0: digits, index }) => `${command.slice(0, index)}1${command.slice(index + digits.length)}`);
  }
  if (typeof command !== 'object' || command === null) return [];
  return Object.entries(command).flatMap(([key, value]) =>
    simplerCommands(value).map((simpler) =>
      Array.isArray(command)
        ? command.map((each: unknown, index) => (index === Number(key) ? simpler : each))
        : { ...command, [key]: simpler },
    ),
  );
}
