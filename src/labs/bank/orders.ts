import { inMoney } from '../../systems/bank/line.ts';
import type { Random } from '../../sim/index.ts';
import { randomStream } from '../../sim/random-streams.ts';

/** A line for the bank, and the device or clock that sends it. */
export interface Sent {
  readonly client: string;
  readonly text: string;
}

const customers = ['Ana', 'Ben', 'Cleo', 'Dora', 'Emil', 'Finn', 'Gina', 'Hugo'] as const;

/** So many commands can overtake one that waits for a new leader. */
const recent = 100;

/** The bank copies the receipts of four days for each order, so they must be few. */
const perDay = 150;

/**
 * The business of some days, in every run the same: orders of several customers, some of them sent again from another device, new days, and
 * a new fee rule half-way.
 */
export function businessOf(commands: number): readonly Sent[] {
  const random = randomStream(commands, 'business of the bank');
  const dayAt = (nth: number) => 1 + Math.max(0, Math.floor(nth / perDay));
  const lines: Sent[] = [];
  const orders: Sent[] = [];

  const order = (nth: number, name: string, what: string): Sent => {
    const text = `${name[0]!.toLowerCase()}${nth} on day ${dayAt(nth - recent)}: ${what}`;
    const sent = { client: `${name}-phone`, text };
    orders.push(sent);
    return sent;
  };
  const again = (): Sent => {
    const { client, text } = random.pick(orders.slice(-recent));
    return { client: client.replace('phone', 'laptop'), text };
  };
  const lineAt = (nth: number): Sent => {
    const name = customers[nth % customers.length]!;
    if (nth < customers.length) return order(nth, name, `open ${name}`);
    if (nth < 2 * customers.length) return order(nth, name, `deposit 500.00 to ${name}`);
    if (nth % perDay === 0) return { client: 'clock', text: `day ${dayAt(nth)}` };
    if (nth === Math.floor(commands / 2) + 1) return { client: 'office', text: 'fee rule 2' };
    return random.chance(0.1) ? again() : order(nth, name, wish(random, name));
  };
  for (let nth = 0; nth < commands; nth++) lines.push(lineAt(nth));
  return lines;
}

function wish(random: Random, name: string): string {
  const amount = inMoney(100 + random.integer(8_000));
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
