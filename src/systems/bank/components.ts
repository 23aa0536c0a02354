import { FEES } from '#solution/capstone/ledger';
import { createPlainDataConverter } from '../../lib/data/to-plain-data.ts';
import type { AnyServer } from '../raft/index.ts';
import { parseCommand } from './parse-command.ts';
import type { Bank, BankCommand, BankMachine, BankSnapshot, Entry, FeeRules, Statement } from './types.ts';

export interface ReadModel {
  apply(entry: Entry): void;
  getStatement(account: string, day: number): Statement;
}

/** The code from the capstone's exercises that a simulated run executes. */
export interface BankComponents {
  /** Applies the next command in the log to `bank`, in place, and returns the response. */
  applyCommand(bank: Bank, command: BankCommand, rules: FeeRules): string;
  /** The audit trail entries after a position, which a member sends to the statement node. */
  entriesAfter(bank: Bank, position: number): readonly Entry[];
  /** Fills a new bank from a snapshot, after a crash. Without it, the snapshot is restored as it is. */
  readonly restoreBank?: ((bank: Bank, snapshot: Bank) => void) | undefined;
  createRaftNode(machine: BankMachine): AnyServer;
  readonly StatementReadModel: new () => ReadModel;
}

type CommandHandler = Pick<BankComponents, 'applyCommand'>;

/** On day 1, the only account is the bank's own. */
export const createBank = (): Bank => ({
  accounts: new Map([[FEES, { status: 'open', balance: 0 }]]),
  today: 1,
  records: new Map(),
  feeRule: 1,
  trail: [],
});

/** Parses a command and applies it. Throwing on invalid text would crash every server at the same log entry. */
export function applyText(
  { applyCommand }: CommandHandler,
  bank: Bank,
  text: string,
  rules: FeeRules,
): string {
  const command = parseCommand(text);
  return command ? applyCommand(bank, command, rules) : 'invalid-command';
}

const copyValues = <Value>(entries: Iterable<[string, Value]>) =>
  Array.from(entries, ([key, value]): [string, Value] => [key, { ...value }]);

export const toSnapshot = (bank: Bank): BankSnapshot => ({
  ...bank,
  accounts: Object.fromEntries(copyValues(bank.accounts)),
  records: Object.fromEntries(copyValues(bank.records)),
});

/** The result shares only the audit trail's entries with the snapshot. */
export const fromSnapshot = (snapshot: BankSnapshot): Bank => ({
  ...snapshot,
  accounts: new Map(copyValues(Object.entries(snapshot.accounts))),
  records: new Map(copyValues(Object.entries(snapshot.records))),
  trail: [...snapshot.trail],
});

const toPlainData = createPlainDataConverter();

/** The bank as a pure state machine, which applies each command to a copy. One release has one set of fee rules. */
export const toBankMachine = (handler: CommandHandler, rules: FeeRules): BankMachine => ({
  initial: toSnapshot(createBank()),
  apply(snapshot, text) {
    const bank = fromSnapshot(snapshot);
    const output = applyText(handler, bank, text, rules);
    // A solution's entries can be instances of its own classes.
    bank.trail.push(...toPlainData(bank.trail.splice(snapshot.trail.length)));
    return { state: toSnapshot(bank), output };
  },
});

/** A new read model that has applied these entries. It gets copies, because it's free to change them. */
export function buildReadModel(
  { StatementReadModel }: Pick<BankComponents, 'StatementReadModel'>,
  entries: readonly Entry[],
): ReadModel {
  const model = new StatementReadModel();
  for (const entry of entries)
    model.apply({ ...entry, postings: entry.postings.map((each) => ({ ...each })) });
  return model;
}
