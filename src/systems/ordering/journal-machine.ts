import type { StateMachine } from '../voting/index.ts';

/** The smallest state machine that shows an order: it keeps a list of its commands. Its output is the length of the list. */
export const journal: StateMachine<readonly string[], string, number> = {
  initial: [],
  apply: (commands, command) => ({ state: [...commands, command], output: commands.length + 1 }),
};
