import inspect from 'object-inspect';
import type { CommandResult } from './sandboxed-state-machine.ts';
import type { SolutionInsideSandbox, RpcHandlers } from './sandboxed-solution.ts';

/** The exports of the learner's `bank-account.ts` that the labs use. */
interface BankAccount {
  readonly newAccount: unknown;
  apply(account: unknown, command: unknown): { readonly account: unknown; readonly outcome: unknown };
}

/** The sandbox's RPC handlers for the bank account. `apply` applies a batch of commands in order. */
export function createAccountRpcHandlers({ exports, guarded }: SolutionInsideSandbox): RpcHandlers {
  const { apply, newAccount } = exports as unknown as BankAccount;
  let account = newAccount;
  const applyOne = (command: unknown): CommandResult =>
    guarded(
      () => {
        const transition = apply(account, command);
        account = transition.account;
        return { outcome: String(transition.outcome), state: formatValue(account) };
      },
      () => ` The command was ${formatValue(command)}, and the account ${formatValue(account)}.`,
    );
  return { apply: (commands: readonly unknown[]) => commands.map(applyOne) };
}

const formatValue = (state: unknown): string => inspect(state, { depth: Infinity });
