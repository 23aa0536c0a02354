import type { Faults, LinkFaults } from '../faults.ts';
import type { Link, MessageRef } from '../intervention.ts';
import { sampleLatency } from '../latency.ts';
import type { NodeId } from '../program.ts';
import { randomStream } from '../random-streams.ts';
import type { LossReason, MessageRole } from '../trace/trace.ts';
import type { SharedWorldState, ScheduledMessage, LinkState, MessageFault } from './internal-types.ts';

export type Network = ReturnType<typeof createNetwork>;

export function createNetwork(
  world: SharedWorldState,
  initial: Faults['network'],
  isNode: (name: NodeId) => boolean,
  retainsMessages = false,
) {
  const { queue, recorder } = world;
  const links = new Map<NodeId, Map<NodeId, LinkState>>();
  let defaultFaults = initial;
  let messages = 0;

  function link(from: NodeId, to: NodeId): LinkState {
    let found = links.get(from)?.get(to);
    if (!found) {
      found = {
        from,
        to,
        role: roleOf(isNode(from), isNode(to)),
        faults: from === to ? loopback : defaultFaults,
        cut: false,
        sent: 0,
        retained: [],
        latest: 0,
        latencies: randomStream(world.seed, `latency ${from} ${to}`),
        faultRandom: randomStream(world.seed, `fate ${from} ${to}`),
        scriptedFaults: new Map(),
      };
      if (!links.has(from)) links.set(from, new Map());
      links.get(from)!.set(to, found);
    }
    return found;
  }

  /** Sends a message. Whether and when it arrives is decided here. */
  function transmit(on: LinkState, message: unknown, request: number): void {
    const { faults, faultRandom } = on;
    const id = ++messages;
    const nth = ++on.sent;
    if (retainsMessages) on.retained.push(envelope(on, id, nth, message, request));
    recorder?.push({
      at: world.now,
      kind: 'send',
      node: on.from,
      to: on.to,
      id,
      nth,
      role: on.role,
      message,
      request,
    });
    const latency = sampleLatency(faults.latency, on.latencies);
    const fault = on.scriptedFaults.size > 0 ? on.scriptedFaults.get(nth) : undefined;
    if (on.cut) return recordLoss(on, id, 'cut');
    if ((faults.loss > 0 && faultRandom.chance(faults.loss)) || fault?.lose)
      return recordLoss(on, id, 'loss');

    let arrival = world.now + latency;
    let extraDelay = fault?.delay ?? 0;
    if (faults.reordering > 0 && faultRandom.chance(faults.reordering))
      extraDelay += 1 + sampleLatency(faults.latency, faultRandom);
    if (extraDelay > 0) {
      arrival += extraDelay;
      recorder?.push({ at: world.now, kind: 'delay', node: on.from, to: on.to, id, by: extraDelay });
    } else {
      if (arrival < on.latest) arrival = on.latest;
      on.latest = arrival;
    }
    queue.push(envelope(on, id, nth, message, request), arrival);

    let copy = fault?.duplicate;
    if (faults.duplication > 0 && faultRandom.chance(faults.duplication))
      copy ??= sampleLatency(faults.latency, faultRandom);
    if (copy !== undefined) {
      recordDuplicate(on, id, copy);
      queue.push(envelope(on, id, nth, message, request), arrival + copy);
    }
  }

  function recordLoss(on: LinkState, id: number, reason: LossReason): void {
    recorder?.push({ at: world.now, kind: 'lose', node: on.from, to: on.to, id, reason });
  }

  function recordDuplicate(on: LinkState, id: number, after: number): void {
    recorder?.push({ at: world.now, kind: 'duplicate', node: on.from, to: on.to, id, after });
  }

  const linksOf = ({ from, to, directions }: Link): LinkState[] =>
    directions === 'both' ? [link(from, to), link(to, from)] : [link(from, to)];

  function setCut(on: LinkState, cut: boolean): void {
    if (on.cut === cut) return;
    on.cut = cut;
    recorder?.push({ at: world.now, kind: cut ? 'cut' : 'heal', node: on.from, to: on.to });
  }

  return {
    link,
    transmit,
    lost: recordLoss,
    cut: (pair: Link) => linksOf(pair).forEach((on) => setCut(on, true)),
    heal: (pair: Link) => linksOf(pair).forEach((on) => setCut(on, false)),
    healAll: () => links.forEach((from) => from.forEach((on) => setCut(on, false))),

    change(faults: Partial<LinkFaults>, pair?: Link): void {
      const changed = pair ? linksOf(pair) : [...links.values()].flatMap((from) => [...from.values()]);
      for (const on of changed) if (on.from !== on.to) on.faults = { ...on.faults, ...faults };
      if (!pair) defaultFaults = { ...defaultFaults, ...faults };
    },

    /** Applies a scripted fault to one message: now if it's in flight, or later when it's sent. */
    injectFault({ from, to, nth }: MessageRef, fault: MessageFault): void {
      const on = link(from, to);
      if (nth > on.sent) on.scriptedFaults.set(nth, { ...on.scriptedFaults.get(nth), ...fault });
      const copies =
        nth > on.sent ? [] : messagesInFlight(world).filter((each) => each.link === on && each.nth === nth);
      const old = on.retained[nth - 1];
      if (old && fault.duplicate !== undefined) {
        recordDuplicate(on, old.id, fault.duplicate);
        return queue.push({ ...old, link: { ...on, cut: false } }, world.now + fault.duplicate);
      }
      for (const each of copies) {
        if (fault.duplicate === undefined) each.isDropped = true;
        if (fault.lose) recordLoss(on, each.id, 'loss');
        const after = fault.delay ?? fault.duplicate;
        if (after === undefined) continue;
        const copy = envelope(on, each.id, nth, each.message, each.request);
        if (fault.delay === undefined) recordDuplicate(on, each.id, after);
        else recorder?.push({ at: world.now, kind: 'delay', node: from, to, id: each.id, by: after });
        queue.push(copy, each.at + after);
      }
    },
  };
}

const messagesInFlight = ({ queue }: SharedWorldState): ScheduledMessage[] =>
  queue.items().filter((item): item is ScheduledMessage => item.kind === 'message' && !item.isDropped);

const envelope = (
  link: LinkState,
  id: number,
  nth: number,
  message: unknown,
  request: number,
): ScheduledMessage => ({
  at: 0,
  sequence: 0,
  kind: 'message',
  link,
  id,
  nth,
  message,
  request,
  isDropped: false,
});

/** The link from a node to itself: messages arrive immediately. */
const loopback: LinkFaults = {
  latency: { kind: 'constant', ms: 0 },
  loss: 0,
  duplication: 0,
  reordering: 0,
};

const roleOf = (fromNode: boolean, toNode: boolean): MessageRole =>
  !fromNode ? 'request' : !toNode ? 'reply' : 'message';
