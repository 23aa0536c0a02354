import { applyText, createBank, type Bank, type BankComponents } from '../../systems/bank/index.ts';
import { feeRules, formatMoney } from '../../systems/bank/fees.ts';
import type { CommandResult } from '../sandboxed-state-machine.ts';
import type { SolutionInsideSandbox, RpcHandlers } from '../sandboxed-solution.ts';
import { auditBank } from './audit.ts';
import type { BankRequest } from './requests.ts';

/**
 * The sandbox's RPC handlers for the capstone bank: `apply` applies a batch of commands, and `audit` checks a
 * whole log.
 */
export function createBankRpcHandlers({ exports, guarded }: SolutionInsideSandbox): RpcHandlers {
  const { applyCommand, components } = exports as unknown as Pick<BankComponents, 'applyCommand'> & {
    readonly components: Pick<BankComponents, 'StatementReadModel'>;
  };
  const solution = { ...components, applyCommand };
  const bank = createBank();
  const applyOne = (text: string): CommandResult =>
    guarded(
      () => ({ outcome: String(applyText(solution, bank, text, feeRules)), state: summarizeBank(bank) }),
      () => ` The command was “${text}”.`,
    );
  return {
    apply: (texts: readonly string[]) => texts.map(applyOne),
    audit: (log: readonly BankRequest[]) => auditBank(solution, guarded, log),
  };
}

/** The balances and the last audit trail entry. The whole state would be a megabyte per command. */
const summarizeBank = ({ accounts, today, feeRule, trail }: Bank): string =>
  [
    ...[...accounts].map(
      ([name, account]) =>
        `${name} ${account.status === 'open' ? formatMoney(account.balance) : account.status}`,
    ),
    `day ${today}`,
    `fee rule ${feeRule}`,
    trail.length === 0 ? 'no entry' : `entry ${JSON.stringify(trail.at(-1))}`,
  ].join(', ');
