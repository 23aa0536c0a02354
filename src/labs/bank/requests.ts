import { formatMoney } from '../../systems/bank/fees.ts';
import type { Random } from '../../sim/index.ts';
import { randomStream } from '../../sim/random-streams.ts';

/** A command for the bank, as a line of text, and the client that sends it. */
export interface BankRequest {
  readonly client: string;
  readonly text: string;
}

const customers = ['Ana', 'Ben', 'Cleo', 'Dora', 'Emil', 'Finn', 'Gina', 'Hugo'] as const;

/** How many commands can overtake one that's waiting for a new leader. */
const maxReordering = 100;

/** The audit copies four days of idempotency records for each command, so a day must be short. */
const commandsPerDay = 150;

/**
 * Generates a deterministic workload: requests from several customers, some of them retried from another
 * device, day changes, and a new fee rule halfway through.
 */
export function generateBankRequests(commands: number): readonly BankRequest[] {
  const random = randomStream(commands, 'business of the bank');
  const dayAt = (index: number) => 1 + Math.max(0, Math.floor(index / commandsPerDay));
  const lines: BankRequest[] = [];
  const requests: BankRequest[] = [];

  const newRequest = (index: number, name: string, operation: string): BankRequest => {
    const text = `${name[0]!.toLowerCase()}${index} on day ${dayAt(index - maxReordering)}: ${operation}`;
    const sent = { client: `${name}-phone`, text };
    requests.push(sent);
    return sent;
  };
  const retry = (): BankRequest => {
    const { client, text } = random.pick(requests.slice(-maxReordering));
    return { client: client.replace('phone', 'laptop'), text };
  };
  const lineAt = (index: number): BankRequest => {
    const name = customers[index % customers.length]!;
    if (index < customers.length) return newRequest(index, name, `open ${name}`);
    if (index < 2 * customers.length) return newRequest(index, name, `deposit 500.00 to ${name}`);
    if (index % commandsPerDay === 0) return { client: 'clock', text: `day ${dayAt(index)}` };
    if (index === Math.floor(commands / 2) + 1) return { client: 'office', text: 'fee rule 2' };
    return random.chance(0.1) ? retry() : newRequest(index, name, randomOperation(random, name));
  };
  for (let index = 0; index < commands; index++) lines.push(lineAt(index));
  return lines;
}

function randomOperation(random: Random, name: string): string {
  const amount = formatMoney(100 + random.integer(8_000));
  const other = random.pick(customers.filter((each) => each !== name));
  const transfer = `${name} pays ${amount} to ${other}`;
  return random.pick([
    transfer,
    transfer,
    transfer,
    `deposit ${amount} to ${name}`,
    `withdraw ${amount} from ${name}`,
  ]);
}
