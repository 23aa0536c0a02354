import type { Disk, Effect, Input, NodeId } from '../program.ts';
import type { Faults, ModelAction, LocalState, Packet, ModelSpec, GlobalState } from './global-state.ts';

/** All situations that a world can be in, and the moves between them. */
export interface StateSpace<At = GlobalState, By = ModelAction> {
  readonly start: At;
  /** In an order that depends only on who tells whom what, so it is the same for two programs that send the same. */
  moves(at: At): readonly By[];
  after(at: At, move: By): At;
  /** The same text for equal situations. */
  keyOf(at: At): string;
  broken(at: At): string | null;
}

interface Outcome {
  readonly node: LocalState;
  readonly sent: readonly Packet[];
}

/** More timers than any node sets without sending something. */
const patience = 100;

/**
 * Lets a search, or a player, decide what usually chance decides: which packet arrives next, which is lost, who
 * crashes. The programs are those of the simulated world.
 */
export function createStateSpace<States, Message>(
  rules: ModelSpec<States, Message>,
): StateSpace<GlobalState<States, Message>, ModelAction<Message>> {
  return explore(rules as unknown as ModelSpec) as unknown as StateSpace<
    GlobalState<States, Message>,
    ModelAction<Message>
  >;
}

function explore(rules: ModelSpec): StateSpace {
  const names = Object.keys(rules.nodes);
  const numbers = createNumbers();
  const outcomes = new Map<string, Outcome>();

  /** What an input does to a node. Equal steps are computed once. */
  function outcomeOf(name: NodeId, node: LocalState, input: Input<unknown>, effects = Infinity): Outcome {
    const key = `${name} ${numbers.of(node)} ${numbers.of(input)} ${effects}`;
    let outcome = outcomes.get(key);
    if (!outcome) outcomes.set(key, (outcome = take(name, node, input, effects)));
    return outcome;
  }

  function take(name: NodeId, node: LocalState, input: Input<unknown>, most: number): Outcome {
    const { state, effects } = rules.nodes[name]!.step(node.state, input);
    const done = effects.slice(0, most).reduce<Outcome>((before, effect) => carryOut(name, before, effect), {
      node: { ...node, state },
      sent: [],
    });
    return most < effects.length ? restart(name, done) : done;
  }

  /** A crash erases the memory. The node starts again at once, with what is on its disk. */
  function restart(name: NodeId, { node: { disk }, sent }: Outcome): Outcome {
    const state = rules.nodes[name]!.init(name, names);
    const fresh = { state, disk, unsynced: [], timers: [] };
    const started = take(name, fresh, { kind: 'start', clock: 0, disk }, Infinity);
    return { ...started, sent: [...sent, ...started.sent] };
  }

  function withOutcome(at: GlobalState, name: NodeId, { node, sent }: Outcome): GlobalState {
    const nodes = { ...at.nodes, [name]: node };
    const heard = rules.isSilent ? sent.filter((packet) => !rules.isSilent!(packet)) : sent;
    const past = rules.past ? rules.past.add(at.past, nodes) : at.past;
    return { ...at, nodes, past, packets: [...at.packets, ...heard] };
  }

  const feed = (at: GlobalState, name: NodeId, input: Input<unknown>, effects?: number): GlobalState =>
    withOutcome(at, name, outcomeOf(name, at.nodes[name]!, input, effects));

  const fire = (at: GlobalState, name: NodeId, timer: string): GlobalState => {
    const node = at.nodes[name]!;
    const timers = node.timers.filter((each) => each !== timer);
    return withOutcome(at, name, outcomeOf(name, { ...node, timers }, { kind: 'timer', clock: 0, timer }));
  };

  /** When nothing is under way, those who wait lose patience. */
  function settled(at: GlobalState): GlobalState {
    for (let fired = 0; fired < patience && at.packets.length === 0; fired++) {
      const name = rules.impatient?.find((name) => at.nodes[name]!.timers.length > 0);
      if (name === undefined) break;
      at = fire(at, name, at.nodes[name]!.timers[0]!);
    }
    return at;
  }

  function begin(): GlobalState {
    const left = { copies: 0, crashes: {}, timeouts: {}, ...rules.faults };
    const off = (name: NodeId): LocalState => ({
      state: rules.nodes[name]!.init(name, names),
      disk: {},
      unsynced: [],
      timers: [],
    });
    const nodes = Object.fromEntries(names.map((name) => [name, off(name)]));
    const before: GlobalState = { nodes, packets: [], left, past: rules.past?.start ?? null };
    const start = (at: GlobalState, name: NodeId) =>
      withOutcome(at, name, restart(name, { node: at.nodes[name]!, sent: [] }));
    return settled(names.reduce(start, before));
  }

  /** One for each packet that differs from the others. */
  function packetMoves({ nodes, packets, left }: GlobalState): ModelAction[] {
    const texts = new Map(packets.map((packet) => [numbers.textOf(packet), packet]));
    const sorted = [...texts].sort(([one], [other]) => (one < other ? -1 : 1)).map(([, packet]) => packet);
    const all = (kind: 'deliver' | 'copy' | 'lose') =>
      sorted.map((packet): ModelAction => ({ kind, packet }));
    return [
      ...all('deliver'),
      ...(left.copies > 0 ? all('copy') : []),
      ...(rules.isLossy ? all('lose') : []),
      ...(rules.isTorn ? sorted.flatMap((packet) => tornBy(packet, nodes, left)) : []),
    ];
  }

  function tornBy(packet: Packet, nodes: GlobalState['nodes'], { crashes }: Faults): ModelAction[] {
    if (!crashes[packet.to]) return [];
    const { effects } = rules.nodes[packet.to]!.step(nodes[packet.to]!.state, arrival(packet));
    return effects.slice(1).map((_, nth) => ({ kind: 'deliver', packet, effects: nth + 1 }));
  }

  function moves(at: GlobalState): ModelAction[] {
    const { crashes } = at.left;
    return [
      ...packetMoves(at),
      ...Object.keys(crashes).flatMap((node): ModelAction[] =>
        crashes[node]! > 0 ? [{ kind: 'crash', node }] : [],
      ),
      ...timeoutsOf(at),
    ];
  }

  function after(at: GlobalState, move: ModelAction): GlobalState {
    switch (move.kind) {
      case 'copy': {
        const packets = at.packets.toSpliced(placeOf(at, move.packet) + 1, 0, { ...move.packet });
        return { ...at, packets, left: { ...at.left, copies: at.left.copies - 1 } };
      }
      case 'lose':
        return settled(without(at, move.packet));
      case 'deliver': {
        const { packet, effects } = move;
        const rest = without(at, packet);
        const paid = effects === undefined ? rest : { ...rest, left: less(at.left, 'crashes', packet.to) };
        return settled(feed(paid, packet.to, arrival(packet), effects));
      }
      case 'crash': {
        const outcome = restart(move.node, { node: at.nodes[move.node]!, sent: [] });
        return settled(withOutcome({ ...at, left: less(at.left, 'crashes', move.node) }, move.node, outcome));
      }
      case 'timeout': {
        const left = less(at.left, 'timeouts', `${move.node} ${move.timer}`);
        return settled(fire({ ...at, left }, move.node, move.timer));
      }
    }
  }

  function placeOf({ packets }: GlobalState, packet: Packet): number {
    const place = packets.indexOf(packet);
    return place >= 0 ? place : packets.findIndex((each) => numbers.of(each) === numbers.of(packet));
  }
  const without = (at: GlobalState, packet: Packet): GlobalState => ({
    ...at,
    packets: at.packets.toSpliced(placeOf(at, packet), 1),
  });

  return {
    start: (rules.opening ?? []).reduce(after, begin()),
    moves,
    after,
    keyOf: ({ nodes, packets, left, past }) =>
      [
        names.map((name) => numbers.of(nodes[name])),
        packets.map(numbers.of).sort((one, other) => one - other),
        numbers.of(left),
        numbers.of(past),
      ].join('|'),
    broken: rules.broken,
  };
}

/** The timers that can fire early. */
export const timeoutsOf = ({
  nodes,
  left: { timeouts },
}: Pick<GlobalState, 'left'> & {
  readonly nodes: Readonly<Record<NodeId, LocalState>>;
}): ModelAction<never>[] =>
  Object.keys(timeouts).flatMap((both): ModelAction<never>[] => {
    const [node, timer] = both.split(' ') as [NodeId, string];
    const isSet = timeouts[both]! > 0 && nodes[node]!.timers.includes(timer);
    return isSet ? [{ kind: 'timeout', node, timer }] : [];
  });

/** The same object each time, so that its number is known. */
function arrival(packet: Packet): Input<unknown> {
  const { from, message } = packet;
  let input = arrivals.get(packet);
  if (!input) arrivals.set(packet, (input = { kind: 'message', clock: 0, from, message }));
  return input;
}
const arrivals = new WeakMap<Packet, Input<unknown>>();

const less = (left: Faults, of: 'crashes' | 'timeouts', key: string): Faults => ({
  ...left,
  [of]: { ...left[of], [key]: left[of][key]! - 1 },
});

function carryOut(from: NodeId, { node, sent }: Outcome, effect: Effect<unknown>): Outcome {
  switch (effect.kind) {
    case 'send':
      return { node, sent: [...sent, { from, to: effect.to, message: effect.message }] };
    case 'persist':
    case 'append': {
      const written = { ...node, unsynced: [...node.unsynced, effect] };
      return { node: effect.sync === false ? written : synced(written), sent };
    }
    case 'sync':
      return { node: synced(node), sent };
    case 'setTimer':
    case 'cancelTimer': {
      const others = node.timers.filter((timer) => timer !== effect.timer);
      const timers = effect.kind === 'setTimer' ? [...others, effect.timer].sort() : others;
      return { node: { ...node, timers }, sent };
    }
    default:
      return { node, sent };
  }
}

const synced = (node: LocalState): LocalState => ({
  ...node,
  disk: node.unsynced.reduce(
    (disk: Disk, write) => ({
      ...disk,
      [write.key]:
        write.kind === 'persist'
          ? write.value
          : [...((disk[write.key] as readonly unknown[] | undefined) ?? []), write.record],
    }),
    node.disk,
  ),
  unsynced: [],
});

/** Gives equal data one number, so that a situation is a short text. */
function createNumbers() {
  const numbers = new Map<string, number>();
  const known = new WeakMap<object, { readonly text: string; readonly number: number }>();
  const numbered = (text: string): number => {
    let number = numbers.get(text);
    if (number === undefined) numbers.set(text, (number = numbers.size));
    return number;
  };
  const look = (data: object) => {
    let found = known.get(data);
    if (found === undefined) {
      const text = JSON.stringify(data);
      known.set(data, (found = { text, number: numbered(text) }));
    }
    return found;
  };
  const isObject = (data: unknown): data is object => typeof data === 'object' && data !== null;
  return {
    of: (data: unknown): number => (isObject(data) ? look(data).number : numbered(JSON.stringify(data))),
    textOf: (data: object): string => look(data).text,
  };
}
