import { sealed } from './determinism-guard.ts';

/**
 * A log of commands. Each command is recorded before it is executed. State and effects are computed by executing the
 * commands again. The rules must therefore be deterministic, and every answer from outside must be recorded as a
 * command of its own.
 */
export interface CommandJournal<Command> {
  readonly entries: readonly JournalEntry<Command>[];
}

export interface JournalEntry<Command> {
  /** From 1. */
  readonly position: number;
  readonly command: Command;
  /** The number of the rules under which the command was first executed. */
  readonly rules: number;
}

export interface Rules<State, Command, Effect> {
  initialState(): State;
  execute(state: State, command: Command): Executed<State, Effect>;
}

export type Executed<State, Effect> =
  | { readonly kind: 'done'; readonly state: State; readonly effects: readonly Effect[] }
  /** The command stays in the journal, and every replay under the same rules refuses it again. */
  | { readonly kind: 'refused'; readonly sentence: string };

/** All rules that were ever deployed, in order, because a replay needs them. The first rules have number 1. */
export type RuleBook<State, Command, Effect> = readonly Rules<State, Command, Effect>[];

export const emptyJournal: CommandJournal<never> = { entries: [] };

export const record = <Command>(
  { entries }: CommandJournal<Command>,
  command: Command,
  rules: number,
): CommandJournal<Command> => ({
  entries: [...entries, { position: entries.length + 1, command, rules }],
});

export interface Replayed<State, Command, Effect> {
  readonly state: State;
  readonly outcomes: readonly {
    readonly entry: JournalEntry<Command>;
    readonly outcome: Executed<State, Effect>;
  }[];
}

/**
 * Executes the whole journal again. Effects are listed but not carried out, because they were carried out the first
 * time.
 *
 * @param under `'recorded'` executes each command under the rules that were in force when it was recorded (a version
 * gate). A number executes all commands under those rules, which rewrites history where the rules differ
 * @throws Error when an entry names rules that are not in the book, or when an entry is missing
 */
export function replay<State, Command, Effect>(
  book: RuleBook<State, Command, Effect>,
  { entries }: CommandJournal<Command>,
  under: 'recorded' | number = 'recorded',
): Replayed<State, Command, Effect> {
  const first = rulesFor(book, under === 'recorded' ? (entries[0]?.rules ?? 1) : under);
  let state = sealed('initialState', () => first.initialState());
  const outcomes = entries.map((entry, index) => {
    refuseUnlessNext(entry, index + 1);
    const rules = rulesFor(book, under === 'recorded' ? entry.rules : under, entry.position);
    const outcome = sealed('execute', () => rules.execute(state, entry.command));
    if (outcome.kind === 'done') state = outcome.state;
    return { entry, outcome };
  });
  return { state, outcomes };
}

function refuseUnlessNext({ position }: JournalEntry<unknown>, expected: number): void {
  if (position !== expected)
    throw new Error(
      `Expected position ${expected} next in the journal, but found position ${position}. A replay needs every command, in order.`,
    );
}

function rulesFor<State, Command, Effect>(
  book: RuleBook<State, Command, Effect>,
  number: number,
  position?: number,
): Rules<State, Command, Effect> {
  const rules = book[number - 1];
  if (rules) return rules;
  const where = position === undefined ? 'The replay' : `The command at position ${position}`;
  throw new Error(
    `${where} needs version ${number} of the rules, but the latest version is ${book.length}. Keep every version that was ever used, because replays need them.`,
  );
}
