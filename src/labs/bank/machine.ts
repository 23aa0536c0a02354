import type { Bank, BankMachine, BankParts } from '../../systems/bank/index.ts';
import { inMoney } from '../../systems/bank/line.ts';
import type { Applied } from '../machine.ts';
import type { LoadedAnswer, RpcHandlers } from '../sandboxed-solution.ts';
import { auditBank } from './audit.ts';
import type { Sent } from './orders.ts';

/** A bank that applies one line after the other, and can be audited. */
export function bankOrders({ exports, guarded }: LoadedAnswer): RpcHandlers {
  const { bank, parts } = exports as unknown as { readonly bank: BankMachine; readonly parts: BankParts };
  let state = bank.initial;
  const applyOne = (line: string): Applied =>
    guarded(
      () => {
        const transition = bank.apply(state, line);
        state = transition.state;
        return { outcome: String(transition.output), state: inWords(state) };
      },
      () => ` The line was “${line}”.`,
    );
  return {
    apply: (lines: readonly string[]) => lines.map(applyOne),
    audit: (log: readonly Sent[]) => auditBank({ bank, statements: parts, guarded }, log),
  };
}

/** The balances and the last entry of the trail. The whole bank would be a megabyte after each line. */
const inWords = ({ book, rule, trail }: Bank): string =>
  [
    ...Object.entries(book.accounts).map(
      ([name, account]) => `${name} ${account.status === 'open' ? inMoney(account.balance) : account.status}`,
    ),
    `day ${book.today}`,
    `fee rule ${rule}`,
    trail.length === 0 ? 'no entry' : `entry ${JSON.stringify(trail.at(-1))}`,
  ].join(', ');
