import type { Effect, Input, NodeId, Program, Span } from '../../sim/index.ts';
import type { Storage } from './storage.ts';

/** What a host needs from the computer. The tests have one without a clock, a disk or a network. */
export interface Surroundings<Message, Reply> {
  readonly storage: Storage;
  readonly network: {
    send(to: NodeId, message: Message): void;
    reply(client: NodeId, request: number, reply: Reply): void;
  };
  readonly clock: {
    /** Milliseconds, from any beginning. They never go back. */
    now(): number;
    /** Calls back once after this time, unless the function that it returns is called first. */
    after(ms: number, call: () => void): () => void;
  };
  /** Draws a whole number between two bounds, and may return either. */
  readonly draw: (from: number, to: number) => number;
}

export interface HostOptions<State> {
  /** Called with the state after each step, once everything that the state depends on survives a crash. */
  readonly onState?: (state: State) => void;
}

export interface Host<Message, Command> {
  /** `from` has sent a message. */
  receive(from: NodeId, message: Message): void;
  /** A client has sent a request. */
  request(client: NodeId, request: number, command: Command): void;
}

/**
 * Runs a program on a real computer. It carries out the same effects as the simulated world, and in the same order as
 * far as anyone else can tell.
 *
 * The program continues while the disk syncs. What others can see waits: no message and no reply leaves before the sync
 * of every write that came before it. Timers do not wait. They promise nothing, and a crash erases them.
 */
export function startHost<State, Message, Command, Reply>(
  program: Program<State, Message, Command, Reply>,
  self: NodeId,
  nodes: readonly NodeId[],
  { storage, network, clock, draw }: Surroundings<Message, Reply>,
  { onState }: HostOptions<State> = {},
): Host<Message, Command> {
  let state = program.init(self, nodes);
  const timers = new Map<string, () => void>();
  /** What waits for each sync that is not complete, the oldest first. */
  const held: (() => void)[][] = [];

  const now = () => Math.floor(clock.now());

  function handle(input: Input<Message, Command>): void {
    const step = program.step(state, input);
    state = step.state;
    for (const effect of step.effects) perform(effect);
    if (onState) inOrder(() => onState(step.state));
  }

  function perform(effect: Effect<Message, Reply>): void {
    switch (effect.kind) {
      case 'persist':
        storage.persist(effect.key, effect.value);
        if (effect.sync !== false) sync();
        return;
      case 'append':
        storage.append(effect.key, effect.record);
        if (effect.sync !== false) sync();
        return;
      case 'sync':
        return sync();
      case 'send':
        return inOrder(() => network.send(effect.to, effect.message));
      case 'reply':
        return inOrder(() => network.reply(effect.client, effect.request, effect.reply));
      case 'setTimer':
        return setTimer(effect.timer, effect.after);
      case 'cancelTimer':
        return cancelTimer(effect.timer);
      case 'apply':
      case 'note':
        // Only the trace of a simulated world shows them.
        return;
      default:
        effect satisfies never;
    }
  }

  function sync(): void {
    const after: (() => void)[] = [];
    held.push(after);
    storage.sync(() => {
      for (const call of after) call();
      held.shift();
    });
  }

  function inOrder(call: () => void): void {
    const last = held.at(-1);
    if (last) last.push(call);
    else call();
  }

  function setTimer(timer: string, after: Span): void {
    cancelTimer(timer);
    const span = typeof after === 'number' ? after : draw(...after);
    const fire = () => {
      timers.delete(timer);
      handle({ kind: 'timer', clock: now(), timer });
    };
    timers.set(timer, clock.after(span, fire));
  }

  function cancelTimer(timer: string): void {
    timers.get(timer)?.();
    timers.delete(timer);
  }

  handle({ kind: 'start', clock: now(), disk: storage.disk });
  return {
    receive: (from, message) => handle({ kind: 'message', clock: now(), from, message }),
    request: (client, request, command) =>
      handle({ kind: 'request', clock: now(), client, request, command }),
  };
}
