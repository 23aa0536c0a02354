import type { Effect, Input, Program } from '../program.ts';

/**
 * The state of `inputLoggingProgram`, a test program that records its inputs and reacts with the effects that a test
 * specifies.
 */
export type InputLog = readonly string[];

export const inputLoggingProgram = <Message = string>(
  react: (input: Input<Message>, log: InputLog) => readonly Effect<Message>[] = () => [],
): Program<InputLog, Message> => ({
  init: () => [],
  step: (log, input) => ({ state: [...log, entry(input)], effects: react(input, log) }),
});

/** `start`, `timer election`, `a: hello`, `c1 #2: put` */
function entry(input: Input<unknown>): string {
  switch (input.kind) {
    case 'start':
      return Object.keys(input.disk).length === 0 ? 'start' : `start ${JSON.stringify(input.disk)}`;
    case 'timer':
      return `timer ${input.timer}`;
    case 'message':
      return `${input.from}: ${typeof input.message === 'string' ? input.message : JSON.stringify(input.message)}`;
    case 'request':
      return `${input.client} #${input.request}: ${String(input.command)}`;
  }
}

/** Reacts only to its start. */
export const emitEffectsOnStart =
  <Message>(...effects: readonly Effect<Message>[]) =>
  (input: Input<Message>): readonly Effect<Message>[] =>
    input.kind === 'start' ? effects : [];

export const tenMsLatency = { network: { latency: { kind: 'constant', ms: 10 } } } as const;
