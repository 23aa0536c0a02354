import type { ClockFaults, DiskFaults, LinkFaults } from '../faults.ts';
import type { CrashPoint, Intervention, Link, ScriptLine } from '../intervention.ts';
import type { Latency } from '../latency.ts';
import type { Time } from '../time.ts';
import type { Scenario } from './scenario.ts';

/** The text of a scenario. `parseScenario` reads it back as the same scenario. */
export function printScenario({ title, system, seed, nodes, script, until }: Scenario): string {
  const head = [
    title && `scenario ${title}`,
    system && `system ${system}`,
    `seed ${seed}`,
    nodes.length > 0 && `nodes ${nodes.join(' ')}`,
  ].filter(Boolean);
  const end = until === null ? [] : [`until ${printTime(until)}`];
  return `${[...head, '', ...printScript(script), ...end].join('\n').replace(/\n{2,}$/, '\n')}\n`;
}

/** The lines of a script. Those at the beginning have no time if it is 0. */
export function printScript(script: readonly ScriptLine[]): string[] {
  let previousTime = 0;
  return script.flatMap((line) => {
    const when =
      line.event !== undefined
        ? `at ${printTime(line.at)} after event ${line.event} `
        : line.at === 0 && previousTime === 0
          ? ''
          : `at ${printTime(line.at)} `;
    previousTime = line.at;
    const comment = line.caption === undefined ? [] : [`# ${line.caption}`];
    return [...comment, ...printIntervention(line.intervention).map((command) => when + command)];
  });
}

export const printTime = (time: Time): string => `${time}ms`;

/** One command, or several if the intervention changes several settings. */
export function printIntervention(intervention: Intervention): string[] {
  switch (intervention.kind) {
    case 'cut':
    case 'heal':
      return [`${intervention.kind} ${printLink(intervention)}`];
    case 'partition':
      return [`partition ${intervention.groups.map((group) => group.join(' ')).join(' | ')}`];
    case 'heal-all':
      return ['heal everything'];
    case 'crash':
      return [`crash ${intervention.node}${intervention.point ? ` ${printPoint(intervention.point)}` : ''}`];
    case 'stop':
    case 'restart':
    case 'pause':
    case 'resume':
      return [`${intervention.kind} ${intervention.node}`];
    case 'fire':
      return [`fire ${intervention.timer} of ${intervention.node}`];
    case 'request':
      return [
        `client ${intervention.client} sends ${printCommand(intervention.command)} to ${intervention.to}`,
      ];
    case 'network':
      return printLinkFaults(intervention.faults).map((line) =>
        intervention.link ? `${line} on ${printLink(intervention.link)}` : line,
      );
    case 'disk':
      return printDiskFaults(intervention.faults).map((line) =>
        intervention.node ? `${line} on ${intervention.node}` : line,
      );
    case 'clock':
      return printClockFaults(intervention.faults).map((line) => `clock of ${intervention.node} ${line}`);
    case 'lose':
      return [`lose message ${intervention.nth} from ${intervention.from} to ${intervention.to}`];
    case 'duplicate':
      return [
        `duplicate message ${intervention.nth} from ${intervention.from} to ${intervention.to} after ${printTime(intervention.after)}`,
      ];
    case 'delay':
      return [
        `delay message ${intervention.nth} from ${intervention.from} to ${intervention.to} by ${printTime(intervention.by)}`,
      ];
    case 'random-faults': {
      const [shortest, longest] = intervention.duration.map(printTime);
      return [
        `${intervention.of} every ${printTime(intervention.every)} for ${shortest} to ${longest} until ${printTime(intervention.until)}`,
      ];
    }
  }
}

const printLink = ({ from, to, directions }: Link): string =>
  `${from} ${directions === 'both' ? '<->' : '->'} ${to}`;

const printPoint = (point: CrashPoint): string =>
  'before' in point
    ? `before ${point.before}${point.nth ? ` ${point.nth}` : ''}`
    : typeof point.after === 'number'
      ? `after effect ${point.after}`
      : `after ${point.after}`;

/** Text that would be read back as a number or other data is put in quotes. */
function printCommand(command: unknown): string {
  if (typeof command !== 'string') return JSON.stringify(command);
  try {
    JSON.parse(command);
  } catch {
    if (/^\S+( \S+)*$/.test(command)) return command;
  }
  return JSON.stringify(command);
}

const printLinkFaults = ({ latency, loss, duplication, reordering }: Partial<LinkFaults>): string[] => [
  ...(latency ? [`latency ${printLatency(latency)}`] : []),
  ...(loss === undefined ? [] : [`loss ${printPercent(loss)}`]),
  ...(duplication === undefined ? [] : [`duplication ${printPercent(duplication)}`]),
  ...(reordering === undefined ? [] : [`reordering ${printPercent(reordering)}`]),
];

const printDiskFaults = ({ unsynced, torn, syncLatency }: Partial<DiskFaults>): string[] => [
  ...(unsynced === undefined ? [] : [`unsynced writes are ${unsynced}`]),
  ...(torn === undefined ? [] : [`torn writes ${printPercent(torn)}`]),
  ...(syncLatency === undefined ? [] : [`syncs take ${printTime(syncLatency)}`]),
];

const printClockFaults = ({ offset, drift }: Partial<ClockFaults>): string[] => [
  ...(offset === undefined
    ? []
    : [offset === 0 ? 'is right' : `is ${printTime(Math.abs(offset))} ${offset > 0 ? 'ahead' : 'behind'}`]),
  ...(drift === undefined
    ? []
    : [drift === 0 ? 'runs true' : `runs ${Math.abs(drift) / 10_000}% ${drift > 0 ? 'fast' : 'slow'}`]),
];

function printLatency(latency: Latency): string {
  switch (latency.kind) {
    case 'constant':
      return printTime(latency.ms);
    case 'uniform':
      return `${printTime(latency.from)} to ${printTime(latency.to)}`;
    case 'exponential':
      return `about ${printTime(latency.mean)}`;
  }
}

/** Shifts the decimal point in the text, because 0.07 * 100 is 7.000000000000001. */
const printPercent = (chance: number): string =>
  `${/e/.test(`${chance}`) ? chance * 100 : Number(`${chance}e2`)}%`;
