const useSequenceNumbers = false;

type Command = { sequence: number; amount: number };
const deposit: Command = { sequence: 1, amount: 50 };
const withdrawal: Command = { sequence: 2, amount: -120 };

// A withdrawal that would overdraw the account is rejected.
const apply = (balance: number, { amount }: Command) =>
  balance + amount < 0 ? balance : balance + amount;

function replica(arrivals: Command[]) {
  let balance = 100;
  if (!useSequenceNumbers) {
    for (const command of arrivals) balance = apply(balance, command);
    return balance;
  }
  const buffer = new Map<number, Command>();
  let next = 1;
  for (const command of arrivals) {
    buffer.set(command.sequence, command);
    // Never skip a number: stop at the first gap.
    while (buffer.has(next)) balance = apply(balance, buffer.get(next++)!);
  }
  return balance;
}

console.log(`replica 1: €${replica([deposit, withdrawal])}`);
console.log(`replica 2: €${replica([withdrawal, deposit])}`);
