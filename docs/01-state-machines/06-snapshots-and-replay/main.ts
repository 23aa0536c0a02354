import { vote } from '#course/state-machines';
import { Ledger, log } from './ledger.ts';

const restarted = [1, 2, 3]; // the replicas that restart on Tuesday

let replicas = [new Ledger(), new Ledger(), new Ledger()];
for (const payment of log) {
  for (const ledger of replicas) ledger.apply(payment);
  const balances = replicas.map(({ balance }) => balance);

  const decision = vote(
    replicas.map(({ position, balance }, index) => ({
      replica: index + 1,
      position,
      state: balance,
    })),
  );
  const suspects = decision.outcome === 'majority' ? decision.suspects : [];
  const day = payment.day.padEnd(9);
  if (suspects.length > 0) console.warn(day, balances, 'suspect:', suspects);
  else console.log(day, balances);

  if (payment.day === 'Tuesday') {
    replicas = replicas.map((ledger, index) =>
      restarted.includes(index + 1)
        ? Ledger.restore(ledger.snapshot())
        : ledger,
    );
  }
}
