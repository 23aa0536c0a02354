import type { Disk, Effect, Input, NodeId } from '../program.ts';
import type {
  FaultBudget,
  ModelAction,
  NodeLocalState,
  Packet,
  ModelSpec,
  GlobalState,
} from './global-state.ts';

/**
 * A transition system: an initial state, the enabled actions, their successors (`after`) and an
 * invariant (`violation`).
 */
export interface StateSpace<State = GlobalState, Action = ModelAction> {
  readonly start: State;
  /**
   * The enabled actions. Their order depends only on the packets, so it's the same for two programs that send
   * the same messages.
   */
  actions(at: State): readonly Action[];
  after(at: State, action: Action): State;
  /** A key that's equal for equal states. */
  keyOf(at: State): string;
  violation(at: State): string | null;
}

interface NodeTransition {
  readonly node: NodeLocalState;
  readonly sent: readonly Packet[];
}

/** More timeouts than any node needs before it sends something. */
const maxAutomaticTimeouts = 100;

/**
 * Builds a model's state space from ordinary simulator programs. What the simulator decides at random (which
 * packet arrives next, which is lost, which node crashes) becomes an action that a search or a player
 * chooses.
 */
export function createStateSpace<States, Message>(
  spec: ModelSpec<States, Message>,
): StateSpace<GlobalState<States, Message>, ModelAction<Message>> {
  return explore(spec as unknown as ModelSpec) as unknown as StateSpace<
    GlobalState<States, Message>,
    ModelAction<Message>
  >;
}

function explore(spec: ModelSpec): StateSpace {
  const names = Object.keys(spec.nodes);
  const numbers = createInterner();
  const outcomes = new Map<string, NodeTransition>();

  /** Applies an input to a node. Memoized. */
  function outcomeOf(
    name: NodeId,
    node: NodeLocalState,
    input: Input<unknown>,
    effects = Infinity,
  ): NodeTransition {
    const key = `${name} ${numbers.of(node)} ${numbers.of(input)} ${effects}`;
    let outcome = outcomes.get(key);
    if (!outcome) outcomes.set(key, (outcome = runStep(name, node, input, effects)));
    return outcome;
  }

  function runStep(
    name: NodeId,
    node: NodeLocalState,
    input: Input<unknown>,
    maxEffects: number,
  ): NodeTransition {
    const { state, effects } = spec.nodes[name]!.step(node.state, input);
    const done = effects
      .slice(0, maxEffects)
      .reduce<NodeTransition>((before, effect) => applyEffect(name, before, effect), {
        node: { ...node, state },
        sent: [],
      });
    return maxEffects < effects.length ? restart(name, done) : done;
  }

  /** A crash erases the node's memory. It restarts immediately from its disk. */
  function restart(name: NodeId, { node: { disk }, sent }: NodeTransition): NodeTransition {
    const state = spec.nodes[name]!.init(name, names);
    const fresh = { state, disk, unsynced: [], timers: [] };
    const started = runStep(name, fresh, { kind: 'start', clock: 0, disk }, Infinity);
    return { ...started, sent: [...sent, ...started.sent] };
  }

  function withOutcome(at: GlobalState, name: NodeId, { node, sent }: NodeTransition): GlobalState {
    const nodes = { ...at.nodes, [name]: node };
    const packets = spec.isIgnored ? sent.filter((packet) => !spec.isIgnored!(packet)) : sent;
    const history = spec.history ? spec.history.add(at.history, nodes) : at.history;
    return { ...at, nodes, history, packets: [...at.packets, ...packets] };
  }

  const handleInput = (at: GlobalState, name: NodeId, input: Input<unknown>, effects?: number): GlobalState =>
    withOutcome(at, name, outcomeOf(name, at.nodes[name]!, input, effects));

  const fire = (at: GlobalState, name: NodeId, timer: string): GlobalState => {
    const node = at.nodes[name]!;
    const timers = node.timers.filter((each) => each !== timer);
    return withOutcome(at, name, outcomeOf(name, { ...node, timers }, { kind: 'timer', clock: 0, timer }));
  };

  /** While no packet is in flight, fires the timers of the `idleTimeoutNodes`. */
  function fireIdleTimers(at: GlobalState): GlobalState {
    for (let fired = 0; fired < maxAutomaticTimeouts && at.packets.length === 0; fired++) {
      const name = spec.idleTimeoutNodes?.find((name) => at.nodes[name]!.timers.length > 0);
      if (name === undefined) break;
      at = fire(at, name, at.nodes[name]!.timers[0]!);
    }
    return at;
  }

  function initialState(): GlobalState {
    const faultBudget = { copies: 0, crashes: {}, timeouts: {}, ...spec.faults };
    const unstarted = (name: NodeId): NodeLocalState => ({
      state: spec.nodes[name]!.init(name, names),
      disk: {},
      unsynced: [],
      timers: [],
    });
    const nodes = Object.fromEntries(names.map((name) => [name, unstarted(name)]));
    const before: GlobalState = { nodes, packets: [], faultBudget, history: spec.history?.start ?? null };
    const start = (at: GlobalState, name: NodeId) =>
      withOutcome(at, name, restart(name, { node: at.nodes[name]!, sent: [] }));
    return fireIdleTimers(names.reduce(start, before));
  }

  /** The actions on packets in flight. Equal packets count once. */
  function packetActions({ nodes, packets, faultBudget }: GlobalState): ModelAction[] {
    const texts = new Map(packets.map((packet) => [numbers.textOf(packet), packet]));
    const sorted = [...texts].sort(([one], [other]) => (one < other ? -1 : 1)).map(([, packet]) => packet);
    const all = (kind: 'deliver' | 'copy' | 'lose') =>
      sorted.map((packet): ModelAction => ({ kind, packet }));
    return [
      ...all('deliver'),
      ...(faultBudget.copies > 0 ? all('copy') : []),
      ...(spec.isLossy ? all('lose') : []),
      ...(spec.canCrashMidStep ? sorted.flatMap((packet) => midStepCrashes(packet, nodes, faultBudget)) : []),
    ];
  }

  function midStepCrashes(
    packet: Packet,
    nodes: GlobalState['nodes'],
    { crashes }: FaultBudget,
  ): ModelAction[] {
    if (!crashes[packet.to]) return [];
    const { effects } = spec.nodes[packet.to]!.step(nodes[packet.to]!.state, arrival(packet));
    return effects.slice(1).map((_, index) => ({ kind: 'deliver', packet, effects: index + 1 }));
  }

  function actions(at: GlobalState): ModelAction[] {
    const { crashes } = at.faultBudget;
    return [
      ...packetActions(at),
      ...Object.keys(crashes).flatMap((node): ModelAction[] =>
        crashes[node]! > 0 ? [{ kind: 'crash', node }] : [],
      ),
      ...enabledTimeouts(at),
    ];
  }

  function after(at: GlobalState, action: ModelAction): GlobalState {
    switch (action.kind) {
      case 'copy': {
        const packets = at.packets.toSpliced(indexOfPacket(at, action.packet) + 1, 0, { ...action.packet });
        return { ...at, packets, faultBudget: { ...at.faultBudget, copies: at.faultBudget.copies - 1 } };
      }
      case 'lose':
        return fireIdleTimers(without(at, action.packet));
      case 'deliver': {
        const { packet, effects } = action;
        const rest = without(at, packet);
        const withBudgetSpent =
          effects === undefined
            ? rest
            : { ...rest, faultBudget: decrement(at.faultBudget, 'crashes', packet.to) };
        return fireIdleTimers(handleInput(withBudgetSpent, packet.to, arrival(packet), effects));
      }
      case 'crash': {
        const outcome = restart(action.node, { node: at.nodes[action.node]!, sent: [] });
        return fireIdleTimers(
          withOutcome(
            { ...at, faultBudget: decrement(at.faultBudget, 'crashes', action.node) },
            action.node,
            outcome,
          ),
        );
      }
      case 'timeout': {
        const faultBudget = decrement(at.faultBudget, 'timeouts', `${action.node} ${action.timer}`);
        return fireIdleTimers(fire({ ...at, faultBudget }, action.node, action.timer));
      }
    }
  }

  function indexOfPacket({ packets }: GlobalState, packet: Packet): number {
    const index = packets.indexOf(packet);
    return index >= 0 ? index : packets.findIndex((each) => numbers.of(each) === numbers.of(packet));
  }
  const without = (at: GlobalState, packet: Packet): GlobalState => ({
    ...at,
    packets: at.packets.toSpliced(indexOfPacket(at, packet), 1),
  });

  return {
    start: (spec.initialActions ?? []).reduce(after, initialState()),
    actions,
    after,
    keyOf: ({ nodes, packets, faultBudget, history }) =>
      [
        names.map((name) => numbers.of(nodes[name])),
        packets.map(numbers.of).sort((one, other) => one - other),
        numbers.of(faultBudget),
        numbers.of(history),
      ].join('|'),
    violation: spec.violation,
  };
}

/** The timers that can fire early. */
export const enabledTimeouts = ({
  nodes,
  faultBudget: { timeouts },
}: Pick<GlobalState, 'faultBudget'> & {
  readonly nodes: Readonly<Record<NodeId, NodeLocalState>>;
}): ModelAction<never>[] =>
  Object.keys(timeouts).flatMap((both): ModelAction<never>[] => {
    const [node, timer] = both.split(' ') as [NodeId, string];
    const isSet = timeouts[both]! > 0 && nodes[node]!.timers.includes(timer);
    return isSet ? [{ kind: 'timeout', node, timer }] : [];
  });

/** Returns the input for a packet. It's cached, so that the interner recognizes it by identity. */
function arrival(packet: Packet): Input<unknown> {
  const { from, message } = packet;
  let input = arrivals.get(packet);
  if (!input) arrivals.set(packet, (input = { kind: 'message', clock: 0, from, message }));
  return input;
}
const arrivals = new WeakMap<Packet, Input<unknown>>();

const decrement = (budget: FaultBudget, of: 'crashes' | 'timeouts', key: string): FaultBudget => ({
  ...budget,
  [of]: { ...budget[of], [key]: budget[of][key]! - 1 },
});

function applyEffect(from: NodeId, { node, sent }: NodeTransition, effect: Effect<unknown>): NodeTransition {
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

const synced = (node: NodeLocalState): NodeLocalState => ({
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

/** Interns data: equal values get the same number, which keeps state keys short. */
function createInterner() {
  const numbers = new Map<string, number>();
  const known = new WeakMap<object, { readonly text: string; readonly number: number }>();
  const numberOfText = (text: string): number => {
    let number = numbers.get(text);
    if (number === undefined) numbers.set(text, (number = numbers.size));
    return number;
  };
  const intern = (data: object) => {
    let found = known.get(data);
    if (found === undefined) {
      const text = JSON.stringify(data);
      known.set(data, (found = { text, number: numberOfText(text) }));
    }
    return found;
  };
  const isObject = (data: unknown): data is object => typeof data === 'object' && data !== null;
  return {
    of: (data: unknown): number =>
      isObject(data) ? intern(data).number : numberOfText(JSON.stringify(data)),
    textOf: (data: object): string => intern(data).text,
  };
}
