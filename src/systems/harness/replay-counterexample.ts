/** Replays a path from the model checker in the simulator, to get a trace that can be drawn. */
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
import { blameLastResult, explainAbortedRun } from './reference-fallback.ts';
import { withClients } from './model-adapters.ts';

/** Simulated time between two actions. */
const actionIntervalMs = 10;
const latencyMs = 5;
/** How long a node stays down after a crash within a step. */
const downtimeMs = 5;
const neverMs = 1_000_000;

interface MessageInFlight {
  readonly packet: string;
  /** How the simulator identifies this message. A duplicate has the same identity. */
  readonly name: { readonly from: NodeId; readonly to: NodeId; readonly nth: number };
  readonly sent: Time;
  arrivesAt: Time;
}

export interface PathReplay {
  readonly trace: Trace;
  /** The error that ended the run early: a program threw, or returned something that isn't plain data. */
  readonly error?: string;
}

/** Runs a path through a state space in the simulator, and returns its trace. */
export const replayStateSpacePath = (
  nodes: ModelSpec['nodes'],
  space: StateSpace,
  moves: readonly ModelAction[],
): PathReplay =>
  replayScript(nodes, pathToScript(nodes, space, moves), (moves.length + 1) * actionIntervalMs - 1);

/**
 * Runs a script made from a path. If the programs send different messages than the original ones, some lines
 * have no effect.
 */
export function replayScript(nodes: ModelSpec['nodes'], script: Script, until: Time): PathReplay {
  const world = createWorld({
    seed: 1,
    nodes: Object.fromEntries(
      Object.entries(nodes).map(([name, program]) => [name, withFrozenTime(program)]),
    ),
    faults: { network: { latency: { kind: 'constant', ms: latencyMs } } },
    script,
  });
  let aborted: ReturnType<typeof explainAbortedRun> | undefined;
  try {
    world.run({ until });
  } catch (error) {
    if (!(error instanceof WorldError)) throw error;
    aborted = explainAbortedRun(world.trace(), error);
  }
  const trace = aborted?.trace ?? world.trace();
  // Delays only schedule the deliveries. They aren't faults, so hide them.
  const events = trace.events.filter(({ kind }) => kind !== 'delay');
  return { trace: withClients({ ...trace, events }), ...(aborted && { error: aborted.sentence }) };
}

/** A state space has no time, so the clock stays at 0 and timers fire only when the script says so. */
const withFrozenTime = ({ init, step }: Program<unknown, unknown>): Program<unknown, unknown> => ({
  init,
  step(before, input) {
    const { state, effects } = blameLastResult(step)(before, { ...input, clock: 0 });
    return {
      state,
      effects: Array.isArray(effects)
        ? effects.map((effect) => (effect.kind === 'setTimer' ? { ...effect, after: neverMs } : effect))
        : effects,
    };
  },
});

/** Translates actions into a script that fixes every delivery time, crash and timeout. */
function pathToScript(nodes: ModelSpec['nodes'], space: StateSpace, moves: readonly ModelAction[]): Script {
  const lines: { readonly at: Time; readonly intervention: Intervention }[] = [];
  const sentOn = new Map<string, number>();
  const all: MessageInFlight[] = [];
  const copies: { readonly at: Time; readonly from: MessageInFlight; readonly to: MessageInFlight }[] = [];
  let inFlight: MessageInFlight[] = [];

  function send(packets: readonly Packet[], sent: Time): void {
    for (const packet of packets) {
      const { from, to } = packet;
      const nth = (sentOn.get(`${from} ${to}`) ?? 0) + 1;
      sentOn.set(`${from} ${to}`, nth);
      const flight = { packet: JSON.stringify(packet), name: { from, to, nth }, sent, arrivesAt: neverMs };
      all.push(flight);
      inFlight.push(flight);
    }
  }

  function take(packet: Packet): MessageInFlight {
    const text = JSON.stringify(packet);
    const flight = inFlight.find((each) => each.packet === text)!;
    inFlight = inFlight.filter((each) => each !== flight);
    return flight;
  }

  let before = space.start;
  send(before.packets, 0);
  for (const [nth, move] of moves.entries()) {
    // A solution that mutates its state can send other messages than it did during the search.
    if ('packet' in move && !inFlight.some(({ packet }) => packet === JSON.stringify(move.packet))) break;
    const at = (nth + 1) * actionIntervalMs;
    const after = space.after(before, move);
    const script = (what: Intervention, later = 0) => lines.push({ at: at + later, intervention: what });
    const restart = { kind: 'restart', node: 'node' in move ? move.node : move.packet.to } as const;
    const stayed = before.packets.length - (move.kind === 'deliver' || move.kind === 'lose' ? 1 : 0);
    const sent = after.packets.slice(stayed);
    switch (move.kind) {
      case 'deliver': {
        take(move.packet).arrivesAt = at;
        if (move.effects === undefined) {
          send(sent, at);
          break;
        }
        script({ kind: 'crash', node: move.packet.to, point: { after: move.effects } });
        script(restart, downtimeMs);
        const first = countSentBeforeCrash(nodes, before, move.packet, move.effects);
        send(sent.slice(0, first), at);
        send(sent.slice(first), at + downtimeMs);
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
  }

  for (const { name, sent, arrivesAt } of all) {
    const by = arrivesAt - sent - latencyMs;
    // A message from a node to itself arrives immediately.
    if (by > 0 && name.from !== name.to) lines.push({ at: 0, intervention: { kind: 'delay', ...name, by } });
  }
  for (const { at, from, to } of copies)
    lines.push({
      at,
      intervention: { kind: 'duplicate', ...from.name, after: to.arrivesAt - from.arrivesAt },
    });
  return lines;
}

/** Counts the messages that a node sends in a step before it crashes. */
function countSentBeforeCrash(
  nodes: ModelSpec['nodes'],
  { nodes: now }: GlobalState,
  { from, to, message }: Packet,
  effects: number,
): number {
  const step = nodes[to]!.step(now[to]!.state, { kind: 'message', clock: 0, from, message });
  return step.effects.slice(0, effects).filter(({ kind }) => kind === 'send').length;
}
