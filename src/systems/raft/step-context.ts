import type { Effect, Time } from '../../sim/index.ts';
import type { RaftConfig } from './options.ts';
import type { MutableDraft } from './server.ts';
import type { Message, Reply, Server } from './types.ts';

/**
 * One step of one server. The handlers change `server` in place, as the rules of the paper describe, and add to
 * `effects`. `server` is a copy, so the step as a whole is a pure function.
 */
export interface StepContext<State, Command> {
  readonly raft: RaftConfig<State, Command>;
  readonly server: MutableDraft<Server<State, Command>>;
  readonly effects: Effects<State, Command>;
  /** The time on the server's own clock. */
  readonly clock: Time;
}

export type Effects<State, Command> = Effect<Message<State, Command>, Reply>[];
