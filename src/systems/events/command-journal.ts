import { runDeterministic } from './determinism-guard.ts';

/**
 * A log of commands (command sourcing). Each command is recorded before it's executed, and state and effects
 * are recovered by executing the commands again. The rules must therefore be deterministic, and every
 * response from another system must be recorded as a command of its own.
 */
export interface CommandJournal<Command> {
  readonly entries: readonly JournalEntry<Command>[];
}

export interface JournalEntry<Command> {
  /** Starts at 1. */
  readonly position: number;
  readonly command: Command;
  /** The version of the rules under which the command was first executed. */
  readonly rules: number;
}

/** One version of the business logic that executes commands. It must be deterministic. */
export interface Rules<State, Command, Effect> {
  initialState(): State;
  execute(state: State, command: Command): ExecutionResult<State, Effect>;
}

export type ExecutionResult<State, Effect> =
  | { readonly kind: 'done'; readonly state: State; readonly effects: readonly Effect[] }
  /** The command stays in the journal, and every replay under the same rules rejects it again. */
  | { readonly kind: 'rejected'; readonly reason: string };

/**
 * Every version of the rules that was ever deployed, in order, because a replay needs them. Versions start at
 * 1.
 */
export type RuleVersions<State, Command, Effect> = readonly Rules<State, Command, Effect>[];

export const emptyJournal: CommandJournal<never> = { entries: [] };

/** Returns the journal with the command appended. `rules` is the version of the rules in force. */
export const appendCommand = <Command>(
  { entries }: CommandJournal<Command>,
  command: Command,
  rules: number,
): CommandJournal<Command> => ({
  entries: [...entries, { position: entries.length + 1, command, rules }],
});

export interface JournalReplay<State, Command, Effect> {
  readonly state: State;
  readonly outcomes: readonly {
    readonly entry: JournalEntry<Command>;
    readonly outcome: ExecutionResult<State, Effect>;
  }[];
}

/**
 * Executes the whole journal again. Effects are listed but not executed, because that happened the first
 * time.
 *
 * @param version `'recorded'` executes each command under the rules that were in force when it was recorded (a
 * version gate). A number executes all commands under that version, which rewrites history where the rules
 * differ
 * @throws Error if an entry needs a version that isn't in `versions`, or if an entry is missing
 */
export function replay<State, Command, Effect>(
  versions: RuleVersions<State, Command, Effect>,
  { entries }: CommandJournal<Command>,
  version: 'recorded' | number = 'recorded',
): JournalReplay<State, Command, Effect> {
  const first = rulesFor(versions, version === 'recorded' ? (entries[0]?.rules ?? 1) : version);
  let state = runDeterministic('initialState', () => first.initialState());
  const outcomes = entries.map((entry, index) => {
    assertNextPosition(entry, index + 1);
    const rules = rulesFor(versions, version === 'recorded' ? entry.rules : version, entry.position);
    const outcome = runDeterministic('execute', () => rules.execute(state, entry.command));
    if (outcome.kind === 'done') state = outcome.state;
    return { entry, outcome };
  });
  return { state, outcomes };
}

function assertNextPosition({ position }: JournalEntry<unknown>, expected: number): void {
  if (position !== expected)
    throw new Error(
      `Expected position ${expected} next in the journal, but found position ${position}. A replay needs every command, in order.`,
    );
}

function rulesFor<State, Command, Effect>(
  versions: RuleVersions<State, Command, Effect>,
  version: number,
  position?: number,
): Rules<State, Command, Effect> {
  const rules = versions[version - 1];
  if (rules) return rules;
  const where = position === undefined ? 'The replay' : `The command at position ${position}`;
  throw new Error(
    `${where} needs version ${version} of the rules, but the latest version is ${versions.length}. Keep every version that was ever used, because replays need them.`,
  );
}
