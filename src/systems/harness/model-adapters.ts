/** Adapters that make simulator programs small enough to model check. */
import type { GlobalState } from '../../sim/model-check/global-state.ts';
import {
  persist,
  send,
  type Disk,
  type Input,
  type NodeId,
  type Program,
  type Trace,
  type World,
} from '../../sim/index.ts';

/**
 * Wraps a program so that it sends only the messages that pass `shouldSend`, which keeps the state space small.
 */
export const withMessageFilter = <State, Message, Command, Reply>(
  { init, step }: Program<State, Message, Command, Reply>,
  shouldSend: (message: Message, to: NodeId) => boolean,
): Program<State, Message, Command, Reply> => ({
  init,
  step(before, input) {
    const { state, effects } = step(before, input);
    return {
      state,
      effects: effects.filter((effect) => effect.kind !== 'send' || shouldSend(effect.message, effect.to)),
    };
  },
});

/** A client request as an ordinary message, because the model checker has no built-in clients. */
export interface RequestMessage<Command = unknown> {
  readonly kind: 'request';
  readonly id: number;
  readonly command: Command;
}

/** Sends all its requests when it starts. */
export const requestSenderProgram = <Command>(
  to: NodeId,
  ...commands: readonly Command[]
): Program<null, RequestMessage<Command>> => ({
  init: () => null,
  step: (state, input) => ({
    state,
    effects:
      input.kind === 'start'
        ? commands.map((command, index) => send(to, { kind: 'request', id: index + 1, command }))
        : [],
  }),
});

/**
 * Wraps a program so that it handles each `RequestMessage` as a client request. Its replies are dropped.
 *
 * @param nodes all nodes except the clients
 */
export const withRequestMessages = <State, Message, Command, Reply>(
  { init, step }: Program<State, Message, Command, Reply>,
  nodes: readonly NodeId[],
): Program<State, Message | RequestMessage<Command>, never, never> => ({
  init: (self) => init(self, nodes),
  step(before, input) {
    const { state, effects } = step(before, asInput<Message, Command>(input));
    return { state, effects: effects.filter((effect) => effect.kind !== 'reply') };
  },
});

function asInput<Message, Command>(
  input: Input<Message | RequestMessage<Command>, never>,
): Input<Message, Command> {
  if (input.kind !== 'message') return input;
  const { clock, from, message } = input;
  const request = message as Partial<RequestMessage<Command>>;
  return request.kind === 'request'
    ? { kind: 'request', clock, client: from, request: request.id!, command: request.command! }
    : { ...input, message: message as Message };
}

/** Turns each `RequestMessage` of a trace back into a request, and its sender into a client. */
export function withClients(trace: Trace): Trace {
  const clients = new Set<NodeId>();
  const events = trace.events.map((event) => {
    if (event.kind !== 'send') return event;
    const request = event.message as RequestMessage | null;
    if (request?.kind !== 'request') return event;
    clients.add(event.node);
    return { ...event, role: 'request', request: request.id, message: request.command } as const;
  });
  return { ...trace, events, clients: [...clients], nodes: trace.nodes.filter((node) => !clients.has(node)) };
}

/** Wraps a program so that its first start finds these contents on disk. */
export const withInitialDisk = <State, Message, Command, Reply>(
  disk: Disk,
  { init, step }: Program<State, Message, Command, Reply>,
): Program<State, Message, Command, Reply> => ({
  init,
  step(before, input) {
    if (input.kind !== 'start' || Object.keys(input.disk).length > 0) return step(before, input);
    const { state, effects } = step(before, { ...input, disk });
    return {
      state,
      effects: [...Object.entries(disk).map(([key, value]) => persist(key, value)), ...effects],
    };
  },
});

/** Adapts a global state for a system's invariants. The result supports only `state`. */
export const globalStateAsWorld = ({ nodes }: GlobalState): World =>
  ({ state: (name: NodeId) => nodes[name]!.state }) as World;
