/** The transition function: (current state, input) → next state. */
export function apply(balance: number, command: Command): number {
  switch (command.kind) {
    case 'deposit':
      return balance + command.cents;
    case 'withdraw':
      return balance - command.cents;
  }
}

export interface Command {
  readonly kind: 'deposit' | 'withdraw';
  readonly cents: number;
}
