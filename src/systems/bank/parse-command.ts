import { CASH } from '#solution/capstone/audit-trail';
import type { BankCommand, Command } from './types.ts';

/** Parses `a17 on day 1: Ana pays 40.00 to Ben`, `day 2` or `fee rule 2`. Returns null for any other text. */
export function parseCommand(text: string): BankCommand | null {
  const [, setting, number] = /^(day|fee rule) (\d+)$/.exec(text) ?? [];
  if (setting === 'day') return { kind: 'day', day: Number(number) };
  if (setting) return { kind: 'fee-rule', rule: Number(number) };
  const [, key, day, commandText = ''] = /^(\S+) on day (\d+): (.+)$/.exec(text) ?? [];
  const command = parseLedgerCommand(commandText);
  return command && { kind: 'request', request: { key: key!, day: Number(day), command } };
}

/** Parses `open Ana`, `withdraw 5.00 from Ana`, `Ana pays 40.00 to Ben` and so on. */
function parseLedgerCommand(commandText: string): Command | null {
  // In the audit trail, this name stands for the money outside the bank.
  if (commandText.split(' ').includes(CASH)) return null;
  const [, verb, name] = /^(open|close) (\S+)$/.exec(commandText) ?? [];
  if (name) return { kind: verb as 'open' | 'close', account: name };
  const [, kind, sum, account] = /^(deposit|withdraw) (\d+\.\d\d) (?:to|from) (\S+)$/.exec(commandText) ?? [];
  if (account) return { kind: kind as 'deposit' | 'withdraw', account, cents: parseCents(sum!) };
  const [, from, amount, to] = /^(\S+) pays (\d+\.\d\d) to (\S+)$/.exec(commandText) ?? [];
  return to ? { kind: 'transfer', from: from!, to, cents: parseCents(amount!) } : null;
}

/** Avoids multiplying, because 19.99 * 100 is 1998.9999999999998. */
const parseCents = (amount: string): number => Number(amount.replace('.', ''));
