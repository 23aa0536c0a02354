import {
  historyOf,
  toCheckResult,
  type CheckResult,
  type NodeId,
  type Time,
  type Trace,
} from '../../sim/index.ts';

/** The results of all requests of a run, as its clients and replicas saw them. Commands are identified by their text. */
export interface ReplicaCheck {
  /** The commands of all requests, in the order in which they were sent. */
  readonly sent: readonly string[];
  /** The commands that were acknowledged by the end of the run. */
  readonly acked: readonly string[];
  /** The commands that were acknowledged, but are missing on at least one replica at the end. */
  readonly lost: readonly string[];
  /** The commands that took effect more than once on at least one replica. */
  readonly duplicated: readonly string[];
  /** Positions at which two replicas hold different commands. */
  readonly divergentAt: readonly number[];
  /** The longest time from a request to its response, in milliseconds. `null` if there was no response. */
  readonly maxLatency: Time | null;
}

/**
 * Summarizes what happened to the requests of a run.
 *
 * @param replicas the nodes whose state machines must agree; a node that's down at the end is left out
 */
export function checkReplicas(trace: Trace, replicas: readonly NodeId[]): ReplicaCheck {
  const requests = historyOf(trace);
  const logs = replicas
    .filter((replica) => isUp(trace, replica))
    .map((replica) => appliedCommands(trace, replica));
  const sent = requests.map(({ command }) => commandText(command));
  const acked = requests.filter(({ response }) => response).map(({ command }) => commandText(command));
  const latencies = requests.flatMap(({ invocation, response }) =>
    response ? response.at - invocation.at : [],
  );
  return {
    sent,
    acked,
    lost: acked.filter((command) => logs.some((log) => countIn(log, command) === 0)),
    duplicated: [...new Set(sent)].filter((command) => logs.some((log) => countIn(log, command) > 1)),
    divergentAt: divergentPositions(logs),
    maxLatency: latencies.length === 0 ? null : Math.max(...latencies),
  };
}

/**
 * Checks total order at the end of a run, as a system's `finalCheck`: no two replicas have different commands
 * at the same position, no command took effect twice, and no acknowledged command is missing.
 */
export const totalOrderCheck =
  (replicas: readonly NodeId[]) =>
  (trace: Trace): CheckResult =>
    toCheckResult(findViolation(trace, replicas));

function findViolation(trace: Trace, replicas: readonly NodeId[]): string | undefined {
  const { divergentAt, duplicated, lost } = checkReplicas(trace, replicas);
  if (divergentAt[0] !== undefined) {
    const commands = replicas.map(
      (replica) => `${replica} “${appliedCommands(trace, replica).get(divergentAt[0]!) ?? '–'}”`,
    );
    return `At position ${divergentAt[0]}, the replicas have different commands: ${commands.join(', ')}.`;
  }
  if (duplicated[0] !== undefined) return `“${duplicated[0]}” took effect twice.`;
  if (lost[0] !== undefined) return `“${lost[0]}” was acknowledged, but is missing at the end of the run.`;
  return undefined;
}

/** Position → command, as the replica applied them. If it applies a position again after a restart, the new command replaces the old one. */
export function appliedCommands({ events }: Trace, replica: NodeId): ReadonlyMap<number, string> {
  const log = new Map<number, string>();
  for (const event of events)
    if (event.kind === 'apply' && event.node === replica) log.set(event.position, commandText(event.command));
  return log;
}

const isUp = ({ events }: Trace, node: NodeId): boolean => {
  const last = events.findLast(
    (event) => 'node' in event && event.node === node && ['start', 'crash', 'stop'].includes(event.kind),
  );
  return last?.kind === 'start';
};

function divergentPositions(logs: readonly ReadonlyMap<number, string>[]): number[] {
  const positions = new Set(logs.flatMap((log) => [...log.keys()]));
  const commands = (position: number) =>
    new Set(logs.flatMap((log) => (log.has(position) ? [log.get(position)!] : [])));
  return [...positions].filter((position) => commands(position).size > 1).sort((a, b) => a - b);
}

const countIn = (log: ReadonlyMap<number, string>, command: string): number =>
  [...log.values()].filter((other) => other === command).length;

/** The text of a command, without its key if it has one. */
const commandText = (command: unknown): string =>
  typeof command === 'object' && command !== null && 'command' in command
    ? String(command.command)
    : String(command);
