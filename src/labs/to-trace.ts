import { traceVersion, type Trace, type TraceEvent } from '../sim/trace/trace.ts';
import type { Acknowledged } from './client.ts';
import { servers } from './engine.ts';
import type { Step } from './replica.ts';
import type { Happening, Run } from './run.ts';

/** How many commands the picture shows at each place that matters. */
const few = 4;

const client = 'client';
const nameOf = (server: number) => `n${server}`;

/** An input of a node and its immediate effects. */
interface Scene {
  readonly at: number;
  readonly events: readonly TraceEvent[];
}

/** An acknowledged command, and what the replicas did with it. */
interface Command extends Acknowledged {
  /** One for each replica; undefined where the command is lost. */
  readonly steps: readonly (Step | undefined)[];
  /** The earliest sign that the leader had stored it. */
  readonly stored: number;
}

/** The time in which a server led the log. */
interface Reign {
  readonly server: number;
  readonly from: number;
  readonly until: number;
}

/**
 * The run as a trace, for its picture. All its times were measured at the client, at the replicas, and when
 * the lab killed or started a server. Nobody saw when the leader stored a command: the trace shows the earliest sign.
 */
export function traceOf({ acknowledged, happenings, histories }: Run): Trace {
  const begun = happenings[0]!.at;
  const time = (at: number) => Math.max(0, Math.round(at - begun));
  const applied = histories.map(({ steps }) => new Map(steps.map((step) => [step.id, step])));
  const commands = acknowledged.map((command): Command => {
    const steps = applied.map((byId) => byId.get(command.id));
    return { ...command, steps, stored: Math.min(command.at, ...steps.flatMap((step) => step?.at ?? [])) };
  });
  const reigns = reignsOf(happenings, commands);
  const replicas = histories.map((_, index) => `r${index + 1}`);
  let messages = 0;

  const scenes: Scene[] = [
    ...servers.map((server) =>
      start(nameOf(server), 0, server === reigns[0]!.server ? 'leader' : 'follower'),
    ),
    ...replicas.map((node) => start(node, 0)),
    ...happenings.flatMap((happening) => scenesOf(happening, time(happening.at))),
    ...reigns.slice(1).map(({ server, from }) => elected(nameOf(server), time(from))),
    ...chosenFrom(commands, happenings).flatMap(wayOf),
  ];
  return {
    version: traceVersion,
    seed: 0,
    nodes: [...servers.map(nameOf), ...replicas],
    clients: [client],
    script: [],
    events: scenes.toSorted((one, other) => one.at - other.at).flatMap(({ events }) => events),
    omitted: 0,
  };

  /** The way of a command: from the client to the leader, from there to the replicas, and the answer back. */
  function wayOf({ id, command, sent, at, steps, stored }: Command): Scene[] {
    const reign = reigns.findLast(({ from }) => from <= stored) ?? reigns[0]!;
    const leader = nameOf(reign.server);
    const [request, reply] = [id + 1, steps.find((step) => step)?.outcome];
    const [asked, known, answered] = [time(sent), time(Math.min(stored, reign.until)), time(at)];
    const ask = message(client, leader, asked, known, { role: 'request', message: command, request });
    const answer = message(leader, client, known, answered, { role: 'reply', message: reply, request });
    const copies = steps.flatMap((step, index) => {
      if (!step) return [];
      const node = replicas[index]!;
      const came = time(step.at);
      const copy = message(leader, node, known, came, { role: 'message', message: command, request: 0 });
      const apply: TraceEvent = { kind: 'apply', node, at: came, position: step.position, command };
      return [{ ...copy, scene: { at: came, events: [copy.deliver, apply] } }];
    });
    return [
      {
        at: asked,
        events: [{ kind: 'invoke', node: client, to: leader, at: asked, request, command }, ask.send],
      },
      { at: known, events: [ask.deliver, answer.send, ...copies.map(({ send }) => send)] },
      {
        at: answered,
        events: [
          answer.deliver,
          { kind: 'return', node: client, from: leader, at: answered, request, reply },
        ],
      },
      ...copies.map(({ scene }) => scene),
    ];
  }

  function message(
    from: string,
    to: string,
    sent: number,
    came: number,
    content: Pick<Extract<TraceEvent, { kind: 'send' }>, 'role' | 'message' | 'request'>,
  ): Record<'send' | 'deliver', TraceEvent> {
    const id = (messages += 1);
    return {
      send: { kind: 'send', node: from, to, at: sent, id, nth: id, ...content },
      deliver: { kind: 'deliver', node: to, from, at: came, id },
    };
  }
}

const start = (node: string, at: number, role?: 'leader' | 'follower'): Scene => ({
  at,
  events: [{ kind: 'start', node, at, disk: {}, state: role ? { role } : {} }],
});

const elected = (node: string, at: number): Scene => ({
  at,
  events: [{ kind: 'timer', timer: 'election', node, at, state: { role: 'leader' } }],
});

function scenesOf(happening: Happening, at: number): readonly Scene[] {
  if (happening.kind === 'lead') return [];
  return happening.servers.map(nameOf).map((node) => {
    switch (happening.kind) {
      case 'kill':
        return { at, events: [{ kind: 'crash', node, at, effects: null, lost: [] }] };
      case 'start':
        return start(node, at, 'follower');
      case 'level':
        return { at, events: [{ kind: 'note', node, at, text: 'it has caught up' }] };
    }
  });
}

/**
 * The lab asks for the leader only now and then. A new one has led since the first command that was stored after the
 * silence, so the longest silence since the kill ends with it.
 */
function reignsOf(happenings: readonly Happening[], commands: readonly Command[]): readonly Reign[] {
  const stored = commands.map((command) => command.stored).sort((a, b) => a - b);
  const reigns: Reign[] = [];
  let killed = -Infinity;
  for (const happening of happenings) {
    if (happening.kind === 'kill') killed = happening.at;
    if (happening.kind !== 'lead') continue;
    const { server, at } = happening;
    const before = reigns.pop();
    if (before) reigns.push({ ...before, until: killed });
    const signs = [killed, ...stored.filter((each) => each > killed && each < at), at];
    reigns.push({ server, from: before ? afterLongestGap(signs) : at, until: Infinity });
  }
  return reigns;
}

function afterLongestGap(times: readonly number[]): number {
  const gaps = times.slice(1).map((at, nth) => at - times[nth]!);
  return times[1 + gaps.indexOf(Math.max(...gaps))]!;
}

/** The first and the last commands, and those around everything that happened. */
function chosenFrom(commands: readonly Command[], happenings: readonly Happening[]): readonly Command[] {
  const places = happenings.slice(1).map((happening) => {
    const next = commands.findIndex(({ at }) => at > happening.at);
    return (next < 0 ? commands.length : next) - few / 2;
  });
  const chosen = new Set(
    [0, commands.length - few, ...places].flatMap((place) =>
      Array.from({ length: few }, (_, nth) => place + nth),
    ),
  );
  return commands.filter((_, place) => chosen.has(place));
}
