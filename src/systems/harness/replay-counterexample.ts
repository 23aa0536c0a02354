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
import { withLastResultContext, explainAbortedRun } from './reference-fallback.ts';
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
  readonly id: { readonly from: NodeId; readonly to: NodeId; readonly nth: number };
  readonly sentAt: Time;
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
  actions: readonly ModelAction[],
): PathReplay =>
  replayScript(nodes, pathToScript(nodes, space, actions), (actions.length + 1) * actionIntervalMs - 1);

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
  return { trace: withClients({ ...trace, events }), ...(aborted && { error: aborted.message }) };
}

/** A state space has no time, so the clock stays at 0 and timers fire only when the script says so. */
const withFrozenTime = ({ init, step }: Program<unknown, unknown>): Program<unknown, unknown> => ({
  init,
  step(before, input) {
    const { state, effects } = withLastResultContext(step)(before, { ...input, clock: 0 });
    return {
      state,
      effects: Array.isArray(effects)
        ? effects.map((effect) => (effect.kind === 'setTimer' ? { ...effect, after: neverMs } : effect))
        : effects,
    };
  },
});

/** Translates actions into a script that fixes every delivery time, crash and timeout. */
function pathToScript(nodes: ModelSpec['nodes'], space: StateSpace, actions: readonly ModelAction[]): Script {
  const lines: { readonly at: Time; readonly intervention: Intervention }[] = [];
  const sentPerLink = new Map<string, number>();
  const messages: MessageInFlight[] = [];
  const duplicates: { readonly at: Time; readonly from: MessageInFlight; readonly to: MessageInFlight }[] =
    [];
  let inFlight: MessageInFlight[] = [];

  function send(packets: readonly Packet[], sentAt: Time): void {
    for (const packet of packets) {
      const { from, to } = packet;
      const nth = (sentPerLink.get(`${from} ${to}`) ?? 0) + 1;
      sentPerLink.set(`${from} ${to}`, nth);
      const message = { packet: JSON.stringify(packet), id: { from, to, nth }, sentAt, arrivesAt: neverMs };
      messages.push(message);
      inFlight.push(message);
    }
  }

  function take(packet: Packet): MessageInFlight {
    const text = JSON.stringify(packet);
    const message = inFlight.find((each) => each.packet === text)!;
    inFlight = inFlight.filter((each) => each !== message);
    return message;
  }

  let before = space.start;
  send(before.packets, 0);
  for (const [index, action] of actions.entries()) {
    // A solution that mutates its state can send other messages than it did during the search.
    if ('packet' in action && !inFlight.some(({ packet }) => packet === JSON.stringify(action.packet))) break;
    const at = (index + 1) * actionIntervalMs;
    const after = space.after(before, action);
    const schedule = (intervention: Intervention, delay = 0) => lines.push({ at: at + delay, intervention });
    const restart = { kind: 'restart', node: 'node' in action ? action.node : action.packet.to } as const;
    const remaining = before.packets.length - (action.kind === 'deliver' || action.kind === 'lose' ? 1 : 0);
    const sent = after.packets.slice(remaining);
    switch (action.kind) {
      case 'deliver': {
        take(action.packet).arrivesAt = at;
        if (action.effects === undefined) {
          send(sent, at);
          break;
        }
        schedule({ kind: 'crash', node: action.packet.to, point: { after: action.effects } });
        schedule(restart, downtimeMs);
        const sentBeforeCrash = countSentBeforeCrash(nodes, before, action.packet, action.effects);
        send(sent.slice(0, sentBeforeCrash), at);
        send(sent.slice(sentBeforeCrash), at + downtimeMs);
        break;
      }
      case 'lose':
        schedule({ kind: 'lose', ...take(action.packet).id });
        break;
      case 'copy': {
        const message = take(action.packet);
        const copy = { ...message };
        duplicates.push({ at, from: message, to: copy });
        inFlight.push(message, copy);
        break;
      }
      case 'crash':
        schedule({ kind: 'crash', node: action.node });
        schedule(restart);
        send(sent, at);
        break;
      case 'timeout':
        schedule({ kind: 'fire', node: action.node, timer: action.timer });
        send(sent, at);
    }
    before = after;
  }

  for (const { id, sentAt, arrivesAt } of messages) {
    const by = arrivesAt - sentAt - latencyMs;
    // A message from a node to itself arrives immediately.
    if (by > 0 && id.from !== id.to) lines.push({ at: 0, intervention: { kind: 'delay', ...id, by } });
  }
  for (const { at, from, to } of duplicates)
    lines.push({
      at,
      intervention: { kind: 'duplicate', ...from.id, after: to.arrivesAt - from.arrivesAt },
    });
  return lines;
}

/** Counts the messages that a node sends in a step before it crashes. */
function countSentBeforeCrash(
  nodes: ModelSpec['nodes'],
  { nodes: nodeStates }: GlobalState,
  { from, to, message }: Packet,
  effects: number,
): number {
  const step = nodes[to]!.step(nodeStates[to]!.state, { kind: 'message', clock: 0, from, message });
  return step.effects.slice(0, effects).filter(({ kind }) => kind === 'send').length;
}
