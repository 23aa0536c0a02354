import { traceVersion, type Trace, type TraceEvent } from '../sim/trace/trace.ts';
import type { AcknowledgedCommand } from './retrying-client.ts';
import { serverNumbers } from './engine-interface.ts';
import type { AppliedEntry } from './replica.ts';
import type { ServerEvent, LabRunHistory } from './run-with-faults.ts';

/** How many commands the diagram shows around each point of interest. */
const commandsPerSample = 4;

const client = 'client';
const nameOf = (server: number) => `n${server}`;

/** One input to a node, and its immediate effects, which have the same time. */
type EventGroup = readonly TraceEvent[];

/** An acknowledged command, and what the replicas did with it. */
interface Command extends AcknowledgedCommand {
  /** One for each replica; undefined where the command is lost. */
  readonly steps: readonly (AppliedEntry | undefined)[];
  /** The earliest evidence that the leader had stored it. */
  readonly stored: number;
}

/** The period during which a server was the leader. */
interface LeaderPeriod {
  readonly server: number;
  readonly from: number;
  readonly until: number;
}

/**
 * Converts a run to a simulator trace, for the diagram. Times were measured at the client, at the replicas,
 * and when the lab killed or started a server. The lab can't observe when the leader stored a command, so the
 * trace uses the earliest evidence.
 */
export function labRunToTrace({ acknowledged, serverEvents, histories }: LabRunHistory): Trace {
  const startedAt = serverEvents[0]!.at;
  const time = (at: number) => Math.max(0, Math.round(at - startedAt));
  const applied = histories.map(({ steps }) => new Map(steps.map((step) => [step.id, step])));
  const commands = acknowledged.map((command): Command => {
    const steps = applied.map((byId) => byId.get(command.id));
    return { ...command, steps, stored: Math.min(command.at, ...steps.flatMap((step) => step?.at ?? [])) };
  });
  const leaderPeriods = leaderPeriodsOf(serverEvents, commands);
  const replicas = histories.map((_, index) => `r${index + 1}`);
  let messages = 0;

  const groups: EventGroup[] = [
    ...serverNumbers.map((server) =>
      start(nameOf(server), 0, server === leaderPeriods[0]!.server ? 'leader' : 'follower'),
    ),
    ...replicas.map((node) => start(node, 0)),
    ...serverEvents.flatMap((event) => eventGroupsOf(event, time(event.at))),
    ...leaderPeriods.slice(1).map(({ server, from }) => elected(nameOf(server), time(from))),
    ...sampleCommands(commands, serverEvents).flatMap(commandEvents),
  ];
  return {
    version: traceVersion,
    seed: 0,
    nodes: [...serverNumbers.map(nameOf), ...replicas],
    clients: [client],
    script: [],
    events: groups.toSorted((one, other) => one[0]!.at - other[0]!.at).flat(),
    omitted: 0,
  };

  /**
   * A command's path: from the client to the leader, on to the replicas, and the reply back to the client.
   */
  function commandEvents({ id, command, sent, at, steps, stored }: Command): EventGroup[] {
    const period = leaderPeriods.findLast(({ from }) => from <= stored) ?? leaderPeriods[0]!;
    const leader = nameOf(period.server);
    const [request, reply] = [id + 1, steps.find((step) => step)?.outcome];
    const [sentAt, storedAt, repliedAt] = [time(sent), time(Math.min(stored, period.until)), time(at)];
    const requestMessage = message(client, leader, sentAt, storedAt, {
      role: 'request',
      message: command,
      request,
    });
    const replyMessage = message(leader, client, storedAt, repliedAt, {
      role: 'reply',
      message: reply,
      request,
    });
    const copies = steps.flatMap((step, index) => {
      if (!step) return [];
      const node = replicas[index]!;
      const arrivedAt = time(step.at);
      const copy = message(leader, node, storedAt, arrivedAt, {
        role: 'message',
        message: command,
        request: 0,
      });
      const apply: TraceEvent = { kind: 'apply', node, at: arrivedAt, position: step.position, command };
      return [{ ...copy, apply }];
    });
    return [
      [{ kind: 'invoke', node: client, to: leader, at: sentAt, request, command }, requestMessage.send],
      [requestMessage.deliver, replyMessage.send, ...copies.map(({ send }) => send)],
      [replyMessage.deliver, { kind: 'return', node: client, from: leader, at: repliedAt, request, reply }],
      ...copies.map(({ deliver, apply }) => [deliver, apply]),
    ];
  }

  function message(
    from: string,
    to: string,
    sent: number,
    arrivedAt: number,
    content: Pick<Extract<TraceEvent, { kind: 'send' }>, 'role' | 'message' | 'request'>,
  ): Record<'send' | 'deliver', TraceEvent> {
    const id = (messages += 1);
    return {
      send: { kind: 'send', node: from, to, at: sent, id, nth: id, ...content },
      deliver: { kind: 'deliver', node: to, from, at: arrivedAt, id },
    };
  }
}

const start = (node: string, at: number, role?: 'leader' | 'follower'): EventGroup => [
  { kind: 'start', node, at, disk: {}, state: role ? { role } : {} },
];

const elected = (node: string, at: number): EventGroup => [
  { kind: 'timer', timer: 'election', node, at, state: { role: 'leader' } },
];

function eventGroupsOf(event: ServerEvent, at: number): readonly EventGroup[] {
  if (event.kind === 'lead') return [];
  return event.servers.map(nameOf).map((node) => {
    switch (event.kind) {
      case 'kill':
        return [{ kind: 'crash', node, at, effects: null, lost: [] }];
      case 'start':
        return start(node, at, 'follower');
      case 'caught-up':
        return [{ kind: 'note', node, at, text: 'has rejoined' }];
    }
  });
}

/**
 * The lab only polls for the leader, so it learns of a new one late. This dates the change to the end of the
 * longest gap between stored commands after the kill.
 */
function leaderPeriodsOf(
  serverEvents: readonly ServerEvent[],
  commands: readonly Command[],
): readonly LeaderPeriod[] {
  const stored = commands.map((command) => command.stored).sort((a, b) => a - b);
  const leaderPeriods: LeaderPeriod[] = [];
  let killed = -Infinity;
  for (const event of serverEvents) {
    if (event.kind === 'kill') killed = event.at;
    if (event.kind !== 'lead') continue;
    const { server, at } = event;
    const before = leaderPeriods.pop();
    if (before) leaderPeriods.push({ ...before, until: killed });
    const evidence = [killed, ...stored.filter((each) => each > killed && each < at), at];
    leaderPeriods.push({ server, from: before ? afterLongestGap(evidence) : at, until: Infinity });
  }
  return leaderPeriods;
}

function afterLongestGap(times: readonly number[]): number {
  const gaps = times.slice(1).map((at, index) => at - times[index]!);
  return times[1 + gaps.indexOf(Math.max(...gaps))]!;
}

/** The first and last commands, and those around each server event. */
function sampleCommands(
  commands: readonly Command[],
  serverEvents: readonly ServerEvent[],
): readonly Command[] {
  const starts = serverEvents.slice(1).map((event) => {
    const next = commands.findIndex(({ at }) => at > event.at);
    return (next < 0 ? commands.length : next) - commandsPerSample / 2;
  });
  const chosen = new Set(
    [0, commands.length - commandsPerSample, ...starts].flatMap((start) =>
      Array.from({ length: commandsPerSample }, (_, index) => start + index),
    ),
  );
  return commands.filter((_, start) => chosen.has(start));
}
