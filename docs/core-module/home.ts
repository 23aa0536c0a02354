const sortBySequence = false;
const deposit = { sequence: 1, amount: 50 };
const withdrawal = { sequence: 2, amount: -120 };

function replica(commands: (typeof deposit)[]) {
  if (sortBySequence) commands.sort((a, b) => a.sequence - b.sequence);
  let balance = 100;
  for (const { amount } of commands)
    if (balance + amount >= 0) balance += amount;
  return `€${balance}`;
}

console.log('replica 1:', replica([deposit, withdrawal]));
console.log('replica 2:', replica([withdrawal, deposit]));
