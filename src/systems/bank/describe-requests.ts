import { formatMoney } from './fees.ts';
import type { Command, PaymentRequest } from './types.ts';

/** Describes a command as an action: `Ana paid Ben 40.00`. */
export function describeCommand(command: Command): string {
  switch (command.kind) {
    case 'open':
      return `${command.account} opened an account`;
    case 'close':
      return `${command.account} closed the account`;
    case 'deposit':
      return `${command.account} deposited ${formatMoney(command.cents)}`;
    case 'withdraw':
      return `${command.account} withdrew ${formatMoney(command.cents)}`;
    case 'transfer':
      return `${command.from} paid ${command.to} ${formatMoney(command.cents)}`;
  }
}

/** Describes a request as a noun phrase: `the payment of 40.00 from Ana to Ben`. */
export function describeRequest({ command }: Pick<PaymentRequest, 'command'>): string {
  switch (command.kind) {
    case 'open':
      return `the account of ${command.account}`;
    case 'close':
      return `closing the account of ${command.account}`;
    case 'deposit':
      return `the deposit of ${formatMoney(command.cents)} to ${command.account}`;
    case 'withdraw':
      return `the withdrawal of ${formatMoney(command.cents)} from ${command.account}`;
    case 'transfer':
      return `the payment of ${formatMoney(command.cents)} from ${command.from} to ${command.to}`;
  }
}
