import { randomStream } from '../../sim/random-streams.ts';
import type { Intervention, NodeId, Random, Scenario, ScriptLine, Time } from '../../sim/index.ts';
import { randomBetween, scriptLine, faultsEndMs, randomTimes } from '../raft/fuzz/schedule.ts';
import { crashesWithinSteps, delayedMessages, environmentFaults, randomFaults } from '../raft/fuzz/faults.ts';
import { healAll } from '../raft/fuzz/storm.ts';
import { feesAccount } from './reference.ts';
import { inMoney } from './line.ts';
import { statementNode } from './statement.ts';

/** Until then, the weather is fine: the cluster elects its first leader, and the customers open their accounts. */
const begins: Time = 700;
const ends: Time = begins + faultsEndMs;
/** When the storm is over, all customers come to the counter, and ask for all their orders again. */
const counter: Time = ends + 700;

const customers = ['Ana', 'Ben', 'Cleo'] as const;

/**
 * A storm over the bank, determined by one seed. Customers send orders, and send them again from another device. Meanwhile days begin, the fee
 * rule changes, members crash, and messages get lost. Servers of every second seed take snapshots.
 */
export function drawBankStorm(seed: number): Scenario {
  const random = randomStream(seed, 'bank storm');
  const letter = seed % 2 === 0 ? 's' : 'n';
  const members = Array.from({ length: random.pick([3, 3, 5]) }, (_, at) => `${letter}${at + 1}`);
  const trouble = [
    ...environmentFaults(random, members),
    ...randomFaults(random, members),
    ...crashesWithinSteps(random, [...members, statementNode]),
    ...delayedMessages(random, [...members, statementNode]),
    ...candidates(random, members),
  ];
  const nodes = [...members, statementNode];
  const faults = [...trouble, ...healAll(nodes, trouble)].map(later);
  const nights = nightsOf(random);
  const orders = customers.flatMap((name) => ordersOf(random, name, members, nights));
  const last = Math.max(...orders.map(({ at }) => at));
  const script = [...faults, ...orders, ...office(random, members, nights)].sort(
    (one, other) => one.at - other.at,
  );
  return { title: `Storm ${seed}`, system: '', seed, nodes, script, until: last + 800 };
}

/** The faults of a storm of Raft begin at 0. */
function later({ at, do: what }: ScriptLine): ScriptLine {
  const moved: Intervention = what.kind === 'storm' ? { ...what, until: what.until + begins } : what;
  return { at: at + begins, do: moved };
}

/** In some storms, servers stand for election although they hear a leader. */
const candidates = (random: Random, members: readonly NodeId[]): ScriptLine[] =>
  random.chance(0.5)
    ? randomTimes(random, 150).map((at) =>
        scriptLine(at, { kind: 'fire', node: random.pick(members), timer: 'election' }),
      )
    : [];

type Ask = (at: Time, client: NodeId, command: string) => ScriptLine;

const askAny =
  (random: Random, members: readonly NodeId[]): Ask =>
  (at, client, command) =>
    scriptLine(at, { kind: 'request', client, to: random.pick(members), command });

/** All orders of one customer: a1, a2 … are those of Ana. */
function ordersOf(
  random: Random,
  name: string,
  members: readonly NodeId[],
  nights: readonly Time[],
): ScriptLine[] {
  const ask = askAny(random, members);
  const dayAt = (time: Time) => 1 + nights.filter((night) => night <= time).length;
  const letter = name[0]!.toLowerCase();
  const [phone, laptop] = [`${name}-phone`, `${name}-laptop`];
  const orders = [`open ${name}`, `deposit ${random.pick(['60.00', '100.00', '250.00'])} to ${name}`];
  const lines = [
    ask(400, phone, `${letter}1 on day 1: ${orders[0]}`),
    ask(550, phone, `${letter}2 on day 1: ${orders[1]}`),
  ];
  const given = lines.map(({ do: what }) => (what as { readonly command: string }).command);
  for (const at of randomTimes(random, random.pick([200, 350]))) {
    const command = `${letter}${given.length + 1} on day ${dayAt(begins + at)}: ${wish(random, name)}`;
    const [first, other] = random.chance(0.5) ? [phone, laptop] : [laptop, phone];
    given.push(command);
    lines.push(ask(begins + at, first, command));
    // After a while without an answer, the customer tries another device.
    for (let again = at; random.chance(0.5);)
      lines.push(ask(begins + (again += randomBetween(random, 60, 500)), other, command));
  }
  return [...lines, ...given.map((command, nth) => ask(counter + nth * 60, `${name}-counter`, command))];
}

function wish(random: Random, name: string): string {
  const amount = inMoney(random.pick([100, 500, 1_999, 4_000, 4_000, 12_050]));
  const others = [...customers.filter((each) => each !== name)];
  const transfer = `${name} pays ${amount} to ${random.pick(others)}`;
  return random.pick([
    transfer,
    transfer,
    transfer,
    `deposit ${amount} to ${name}`,
    `withdraw ${amount} from ${name}`,
    `${name} pays ${amount} to ${random.pick([feesAccount, name, 'Dora'])}`,
  ]);
}

/** The times at which a day ends. */
const nightsOf = (random: Random): readonly Time[] =>
  Array.from({ length: random.pick([1, 2, 2, 5]) }, () => randomBetween(random, begins, ends)).sort(
    (one, other) => one - other,
  );

/** New days, each announced by two clocks, and a new fee rule. */
function office(random: Random, members: readonly NodeId[], nights: readonly Time[]): ScriptLine[] {
  const ask = askAny(random, members);
  return [
    ...nights.flatMap((at, nth) => [
      ask(at, 'clock', `day ${nth + 2}`),
      ask(at + randomBetween(random, 0, 300), 'clock-2', `day ${nth + 2}`),
    ]),
    ask(randomBetween(random, begins, ends), 'office', 'fee rule 2'),
  ];
}
