import { inMoney } from './line.ts';
import type { Command, Order } from './types.ts';

/** `Ana paid Ben 40.00` */
export function deed(command: Command): string {
  switch (command.kind) {
    case 'open':
      return `${command.account} opened an account`;
    case 'close':
      return `${command.account} closed the account`;
    case 'deposit':
      return `${command.account} deposited ${inMoney(command.cents)}`;
    case 'withdraw':
      return `${command.account} withdrew ${inMoney(command.cents)}`;
    case 'transfer':
      return `${command.from} paid ${command.to} ${inMoney(command.cents)}`;
  }
}

/** What happened the second time: `was charged twice`. */
export function twice(command: Command): string {
  if (command.kind === 'deposit') return 'was credited twice';
  return command.kind === 'open' || command.kind === 'close' ? 'was debited twice' : 'was charged twice';
}

/** `the payment of 40.00 from Ana to Ben` */
export function matter({ command }: Pick<Order, 'command'>): string {
  switch (command.kind) {
    case 'open':
      return `the account of ${command.account}`;
    case 'close':
      return `closing the account of ${command.account}`;
    case 'deposit':
      return `the deposit of ${inMoney(command.cents)} to ${command.account}`;
    case 'withdraw':
      return `the withdrawal of ${inMoney(command.cents)} from ${command.account}`;
    case 'transfer':
      return `the payment of ${inMoney(command.cents)} from ${command.from} to ${command.to}`;
  }
}
