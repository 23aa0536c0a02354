import type { ModelAction, Packet, ModelSpec, GlobalState } from '../../sim/model-check/global-state.ts';
import type { StateSpace } from '../../sim/model-check/state-space.ts';
import {
  createWorld,
  WorldError,
  type Intervention,
  type NodeId,
  type Program,
  type Script,
  type Time,
  type Trace,
} from '../../sim/index.ts';
import { stumbling } from './reference-fallback.ts';

/** From one move to the next. */
const pace = 10;
const latency = 5;
/** How long a node is down after it crashed within a step. */
const down = 5;
const never = 1_000_000;

interface Flight {
  readonly packet: string;
  /** How the simulated world names this message. A copy has the same name. */
  readonly name: { readonly from: NodeId; readonly to: NodeId; readonly nth: number };
  readonly sent: Time;
  arrives: Time;
}

export interface Replayed {
  readonly trace: Trace;
  /** Why the run ended before its last move: a program threw an error, or returned what is not data. */
  readonly broke?: string;
}

/** Lets the simulated world make the moves of a way through a space, and records them. */
export const replay = (
  nodes: ModelSpec['nodes'],
  space: StateSpace,
  moves: readonly ModelAction[],
): Replayed => repeat(nodes, scriptOf(nodes, space, moves), (moves.length + 1) * pace - 1);

/** Does the same to other programs. If they send something else, a move may find nothing to do. */
export function repeat(nodes: ModelSpec['nodes'], script: Script, until: Time): Replayed {
  const world = createWorld({
    seed: 1,
    nodes: Object.fromEntries(Object.entries(nodes).map(([name, program]) => [name, stilled(program)])),
    faults: { network: { latency: { kind: 'constant', ms: latency } } },
    script,
  });
  let broke: string | undefined;
  try {
    world.run({ until });
  } catch (error) {
    if (!(error instanceof WorldError)) throw error;
    broke = error.message;
  }
  const trace = world.trace();
  // A delay is only the means to choose when a message arrives.
  const events = trace.events.filter(({ kind }) => kind !== 'delay');
  return { trace: { ...trace, events }, ...(broke !== undefined && { broke }) };
}

/** Time stands still in a space: nothing happens by itself. */
const stilled = ({ init, step }: Program<unknown, unknown>): Program<unknown, unknown> => ({
  init,
  step(before, input) {
    const { state, effects } = stumbling(step)(before, { ...input, clock: 0 });
    return {
      state,
      effects: Array.isArray(effects)
        ? effects.map((effect) => (effect.kind === 'setTimer' ? { ...effect, after: never } : effect))
        : effects,
    };
  },
});

/** Says for each message when it arrives, and for each node when it crashes and when its timers fire. */
function scriptOf(nodes: ModelSpec['nodes'], space: StateSpace, moves: readonly ModelAction[]): Script {
  const lines: { readonly at: Time; readonly do: Intervention }[] = [];
  const sentOn = new Map<string, number>();
  const all: Flight[] = [];
  const copies: { readonly at: Time; readonly from: Flight; readonly to: Flight }[] = [];
  let inFlight: Flight[] = [];

  function send(packets: readonly Packet[], sent: Time): void {
    for (const packet of packets) {
      const { from, to } = packet;
      const nth = (sentOn.get(`${from} ${to}`) ?? 0) + 1;
      sentOn.set(`${from} ${to}`, nth);
      const flight = { packet: JSON.stringify(packet), name: { from, to, nth }, sent, arrives: never };
      all.push(flight);
      inFlight.push(flight);
    }
  }

  function take(packet: Packet): Flight {
    const text = JSON.stringify(packet);
    const flight = inFlight.find((each) => each.packet === text)!;
    inFlight = inFlight.filter((each) => each !== flight);
    return flight;
  }

  let before = space.start;
  send(before.packets, 0);
  moves.forEach((move, nth) => {
    const at = (nth + 1) * pace;
    const after = space.after(before, move);
    const script = (what: Intervention, later = 0) => lines.push({ at: at + later, do: what });
    const restart = { kind: 'restart', node: 'node' in move ? move.node : move.packet.to } as const;
    const stayed = before.packets.length - (move.kind === 'deliver' || move.kind === 'lose' ? 1 : 0);
    const sent = after.packets.slice(stayed);
    switch (move.kind) {
      case 'deliver': {
        take(move.packet).arrives = at;
        if (move.effects === undefined) {
          send(sent, at);
          break;
        }
        script({ kind: 'crash', node: move.packet.to, point: { after: move.effects } });
        script(restart, down);
        const first = sentBefore(nodes, before, move.packet, move.effects);
        send(sent.slice(0, first), at);
        send(sent.slice(first), at + down);
        break;
      }
      case 'lose':
        script({ kind: 'lose', ...take(move.packet).name });
        break;
      case 'copy': {
        const flight = take(move.packet);
        const copy = { ...flight };
        copies.push({ at, from: flight, to: copy });
        inFlight.push(flight, copy);
        break;
      }
      case 'crash':
        script({ kind: 'crash', node: move.node });
        script(restart);
        send(sent, at);
        break;
      case 'timeout':
        script({ kind: 'fire', node: move.node, timer: move.timer });
        send(sent, at);
    }
    before = after;
  });

  for (const { name, sent, arrives } of all) {
    const by = arrives - sent - latency;
    // What a node tells itself arrives at once.
    if (by > 0 && name.from !== name.to) lines.push({ at: 0, do: { kind: 'delay', ...name, by } });
  }
  for (const { at, from, to } of copies)
    lines.push({ at, do: { kind: 'duplicate', ...from.name, after: to.arrives - from.arrives } });
  return lines;
}

/** How many messages a node sends in a step before it crashes. */
function sentBefore(
  nodes: ModelSpec['nodes'],
  { nodes: now }: GlobalState,
  { from, to, message }: Packet,
  effects: number,
): number {
  const step = nodes[to]!.step(now[to]!.state, { kind: 'message', clock: 0, from, message });
  return step.effects.slice(0, effects).filter(({ kind }) => kind === 'send').length;
}
