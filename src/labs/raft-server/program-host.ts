import type { Effect, Input, NodeId, Program, Duration } from '../../sim/index.ts';
import type { DurableStorage } from './storage.ts';

/** The storage, network, clock and randomness that a host uses. Tests substitute simulated ones. */
export interface HostEnvironment<Message, Reply> {
  readonly storage: DurableStorage;
  readonly network: {
    send(to: NodeId, message: Message): void;
    reply(client: NodeId, request: number, reply: Reply): void;
  };
  readonly clock: {
    /** A monotonic time in milliseconds. */
    now(): number;
    /** Calls back once after `ms` milliseconds. Returns a function that cancels the timer. */
    after(ms: number, call: () => void): () => void;
  };
  /** A random integer from `from` to `to`, inclusive. */
  readonly randomInteger: (from: number, to: number) => number;
}

export interface ProgramHost<Message, Command> {
  /** Delivers a message from another server. */
  receive(from: NodeId, message: Message): void;
  /** Delivers a client's request. */
  request(client: NodeId, request: number, command: Command): void;
}

/**
 * Runs a simulator program on a real machine. It performs the same effects as the simulator, in the same
 * externally observable order.
 *
 * The program keeps running while the disk syncs, but its messages and replies are held back until all
 * earlier writes are durable. Timers aren't held back, because no other node can observe them and a crash
 * erases them.
 *
 * @param onState is called with the state after each step, once everything that the state depends on is durable
 */
export function startProgramHost<State, Message, Command, Reply>(
  program: Program<State, Message, Command, Reply>,
  self: NodeId,
  nodes: readonly NodeId[],
  { storage, network, clock, randomInteger }: HostEnvironment<Message, Reply>,
  onState: (state: State) => void,
): ProgramHost<Message, Command> {
  let state = program.init(self, nodes);
  const timers = new Map<string, () => void>();
  /** The outputs that are waiting for each pending sync, oldest first. */
  const held: (() => void)[][] = [];

  const now = () => Math.floor(clock.now());

  function handle(input: Input<Message, Command>): void {
    const step = program.step(state, input);
    state = step.state;
    for (const effect of step.effects) perform(effect);
    afterPendingSyncs(() => onState(step.state));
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
        return afterPendingSyncs(() => network.send(effect.to, effect.message));
      case 'reply':
        return afterPendingSyncs(() => network.reply(effect.client, effect.request, effect.reply));
      case 'setTimer':
        return setTimer(effect.timer, effect.after);
      case 'cancelTimer':
        return cancelTimer(effect.timer);
      case 'apply':
      case 'note':
        // These effects exist only for the simulator's trace.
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

  function afterPendingSyncs(call: () => void): void {
    const last = held.at(-1);
    if (last) last.push(call);
    else call();
  }

  function setTimer(timer: string, after: Duration): void {
    cancelTimer(timer);
    const span = typeof after === 'number' ? after : randomInteger(...after);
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
