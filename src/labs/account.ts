import inspect from 'object-inspect';
import type { Applied } from './machine.ts';
import type { LoadedAnswer, RpcHandlers } from './sandboxed-solution.ts';

/** The exports of the learner's file that the labs use. */
interface BankAccount {
  readonly newAccount: unknown;
  apply(account: unknown, command: unknown): { readonly account: unknown; readonly outcome: unknown };
}

/** A bank account that applies one command after the other. */
export function accountOrders({ exports, guarded }: LoadedAnswer): RpcHandlers {
  const { apply, newAccount } = exports as unknown as BankAccount;
  let account = newAccount;
  const applyOne = (command: unknown): Applied =>
    guarded(
      () => {
        const transition = apply(account, command);
        account = transition.account;
        return { outcome: String(transition.outcome), state: inText(account) };
      },
      () => ` The command was ${inText(command)}, and the account ${inText(account)}.`,
    );
  return { apply: (commands: readonly unknown[]) => commands.map(applyOne) };
}

const inText = (state: unknown): string => inspect(state, { depth: Infinity });
