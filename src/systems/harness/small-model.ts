import type { GlobalState } from '../../sim/model-check/global-state.ts';
import {
  persist,
  send,
  type Disk,
  type Input,
  type NodeId,
  type Program,
  type World,
} from '../../sim/index.ts';

/** The same program, of whose messages only some are sent. So a space is small enough to try every order in it. */
export const muted = <State, Message, Command, Reply>(
  { init, step }: Program<State, Message, Command, Reply>,
  sends: (message: Message, to: NodeId) => boolean,
): Program<State, Message, Command, Reply> => ({
  init,
  step(before, input) {
    const { state, effects } = step(before, input);
    return {
      state,
      effects: effects.filter((effect) => effect.kind !== 'send' || sends(effect.message, effect.to)),
    };
  },
});

/** A request as a message, because a small world has no clients: all that happens in it is a move. */
export interface Asked<Command = unknown> {
  readonly kind: 'request';
  readonly id: number;
  readonly command: Command;
}

/** Sends all its requests when it starts. */
export const client = <Command>(
  to: NodeId,
  ...commands: readonly Command[]
): Program<null, Asked<Command>> => ({
  init: () => null,
  step: (state, input) => ({
    state,
    effects:
      input.kind === 'start'
        ? commands.map((command, at) => send(to, { kind: 'request', id: at + 1, command }))
        : [],
  }),
});

/**
 * The same program for the requests of such clients. They do not wait for replies.
 *
 * @param nodes all nodes but the clients
 */
export const served = <State, Message, Command, Reply>(
  { init, step }: Program<State, Message, Command, Reply>,
  nodes: readonly NodeId[],
): Program<State, Message | Asked<Command>, never, never> => ({
  init: (self) => init(self, nodes),
  step(before, input) {
    const { state, effects } = step(before, asInput<Message, Command>(input));
    return { state, effects: effects.filter((effect) => effect.kind !== 'reply') };
  },
});

function asInput<Message, Command>(input: Input<Message | Asked<Command>, never>): Input<Message, Command> {
  if (input.kind !== 'message') return input;
  const { clock, from, message } = input;
  const asked = message as Partial<Asked<Command>>;
  return asked.kind === 'request'
    ? { kind: 'request', clock, client: from, request: asked.id!, command: asked.command! }
    : { ...input, message: message as Message };
}

/** The same program, which finds this on its disk when it starts for the first time. */
export const startingFrom = <State, Message, Command, Reply>(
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

/** Looks at a system in one situation, for what it promises. */
export const worldIn = ({ nodes }: GlobalState): World =>
  ({ state: (name: NodeId) => nodes[name]!.state }) as World;
