import { append, apply, reply, setTimer, type Program, type Request, type System } from '../sim/index.ts';
import { replay, type JournalEntry, type Rules } from './events/command-journal.ts';
import { tryDecide, fold, CommandRejected, type Decider } from './events/decider.ts';
import type { DomainEvent } from './events/event.ts';

// One bank account, stored as a log of events or as a log of commands. Unlike the shop, it applies one log entry at a
// time, so that a diagram can show a replay step by step.

export interface AccountCommand {
  readonly kind: 'Deposit' | 'Withdraw';
  readonly amount: number;
}
type AccountEvent = DomainEvent<'Deposited' | 'Withdrawn', { readonly amount: number }>;
export type AccountReply = 'OK' | 'Rejected';

/** The lowest balance that each version of the rules allows. */
export const minimumBalance = { 1: 0, 2: -50 } as const;
type Version = keyof typeof minimumBalance;

const account = (version: Version): Decider<number, AccountCommand, AccountEvent> => ({
  initialState: () => 0,
  decide(balance, { kind, amount }) {
    if (kind === 'Withdraw' && balance - amount < minimumBalance[version])
      throw new CommandRejected('Insufficient funds.');
    return [{ type: kind === 'Deposit' ? 'Deposited' : 'Withdrawn', data: { amount } }];
  },
  evolve: (balance, { type, data }) => balance + (type === 'Deposited' ? data.amount : -data.amount),
});

/** `id` identifies the client's request, so that a retry isn't logged twice. */
export type AccountLogEntry = { readonly id: string } & (EventEntry | JournalEntry<AccountCommand>);
interface EventEntry {
  readonly event: AccountEvent;
}

/** The two ways to store the account differ only in these functions. */
export interface SourcingStrategy<Entry> {
  /** What to log for a command, or null to reject it without logging anything. */
  entryFor(command: AccountCommand, state: AccountState): Entry | null;
  /** The balance after the entries, and the reply to each. `'recorded'` uses the rules that each entry was logged under. */
  replay(
    log: readonly Entry[],
    rules: Version | 'recorded',
  ): { balance: number; replies: readonly AccountReply[] };
}

export const eventSourcing: SourcingStrategy<EventEntry> = {
  entryFor(command, { balance, rules }) {
    const decision = tryDecide(account(rules), balance, command);
    return decision.kind === 'rejected' ? null : { event: decision.events[0]! };
  },
  replay: (log) => ({
    balance: fold(
      account(1),
      log.map(({ event }) => event),
    ),
    replies: log.map(() => 'OK'),
  }),
};

const rulesOf = (decider: ReturnType<typeof account>): Rules<number, AccountCommand, never> => ({
  initialState: decider.initialState,
  execute(balance, command) {
    const decision = tryDecide(decider, balance, command);
    if (decision.kind === 'rejected') return decision;
    return { kind: 'done', state: fold(decider, decision.events, balance), effects: [] };
  },
});

export const commandSourcing: SourcingStrategy<JournalEntry<AccountCommand>> = {
  entryFor: (command, { log, rules }) => ({ position: log.length + 1, command, rules }),
  replay(entries, rules) {
    const { state, outcomes } = replay([account(1), account(2)].map(rulesOf), { entries }, rules);
    return {
      balance: state,
      replies: outcomes.map(({ outcome }) => (outcome.kind === 'done' ? 'OK' : 'Rejected')),
    };
  },
};

export interface AccountState {
  readonly rules: Version;
  readonly log: readonly AccountLogEntry[];
  readonly balance: number;
  /** One for each entry that has been applied. */
  readonly replies: readonly AccountReply[];
  /** The request whose entry is being applied. */
  readonly waiting: Pick<Request<unknown>, 'client' | 'request'> | null;
}

/** In milliseconds. */
const applyDurationMs = 10;

/**
 * One node, `account`, that accepts commands such as `Withdraw 30`.
 *
 * @param rulesAfterRestart 2 models a deployment: the node starts with version 1, and restarts with the new rules
 */
export function accountService(sourcing: SourcingStrategy<object>, rulesAfterRestart: Version = 1): System {
  const applyNext = ({ log, replies: { length } }: AccountState) =>
    length < log.length ? [apply(length + 1, log[length]), setTimer('applied', applyDurationMs)] : [];
  const program: Program<AccountState, never, AccountCommand, AccountReply> = {
    init: () => ({ rules: 1, log: [], balance: 0, replies: [], waiting: null }),
    step(state, input) {
      const { log, replies, rules, waiting } = state;
      if (input.kind === 'start') {
        const stored = (input.disk['log'] ?? []) as readonly AccountLogEntry[];
        const isRestart = input.clock > 0;
        const next = { ...state, log: stored, rules: isRestart ? rulesAfterRestart : rules };
        return { state: next, effects: applyNext(next) };
      }
      if (input.kind === 'timer' && input.timer === 'logged') return { state, effects: applyNext(state) };
      if (input.kind === 'timer') {
        const next = { ...state, ...sourcing.replay(log.slice(0, replies.length + 1), rules), waiting: null };
        return { state: next, effects: waiting ? [reply(waiting, next.replies.at(-1)!)] : applyNext(next) };
      }
      // A request is ignored until the state has caught up with the log. The client retries.
      if (input.kind !== 'request' || replies.length < log.length) return { state, effects: [] };
      const { client, request, command } = input;
      const id = `${client}/${request}`;
      const cached = replies[log.findIndex((entry) => entry.id === id)];
      if (cached) return { state, effects: [reply(input, cached)] };
      const content = sourcing.entryFor(command, state);
      if (!content) return { state, effects: [reply(input, 'Rejected' as const)] };
      const entry = { id, ...content } as AccountLogEntry;
      const next = { ...state, log: [...log, entry], waiting: { client, request } };
      // A node receives no input during a sync, so this timer fires once the entry is on disk.
      return { state: next, effects: [append('log', entry), setTimer('logged', 1)] };
    },
  };
  return {
    nodes: ['account'],
    program: () => program,
    clients: { retryAfter: 150, retriesSameNode: true, maxAttempts: 100 },
    readCommand(text) {
      const [kind, amount] = text.split(' ');
      return { kind, amount: Number(amount) };
    },
  };
}
