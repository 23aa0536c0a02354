import { parseScenario, runScenario } from '#course/sim';
import { banks, type Records, type Payment } from './banks.ts';

const matchBy = 'amount' as 'amount' | 'id'; // Try 'id'
const filesReceived = 1; // Try 2: the next day's file has arrived too

if (!['amount', 'id'].includes(matchBy))
  throw new Error("Set matchBy to 'amount' or 'id'.");

const { world, error } = runScenario(
  banks,
  parseScenario(`
    latency 5ms
    at 10ms client mia sends 50 to ledger
    at 30ms client ana sends 20 to ledger
    at 36ms cut acquirer -> ledger
    at 50ms heal everything
    at 97ms client ben sends 20 to ledger
    until 250ms
  `),
);
if (error) throw error;
const payments = world.state('ledger') as Records['payments'];
const file = (world.state('acquirer') as Records).files
  .slice(0, filesReceived)
  .flat();

const sum = (list: readonly Payment[]) =>
  list.reduce((euros, payment) => euros + payment.euros, 0);
console.log(`Totals: ledger ${sum(payments)}, file ${sum(file)}`);

const unmatched = [...file];
for (const { id, euros } of payments) {
  const index = unmatched.findIndex((line) =>
    matchBy === 'id' ? line.id === id : line.euros === euros,
  );
  const [line] = index === -1 ? [] : unmatched.splice(index, 1);
  if (line) console.log(`${id}: matched with ${line.id}'s line`);
  else console.log(`${id}: only in the ledger`);
}
for (const { id } of unmatched) console.log(`${id}: only in the file`);
