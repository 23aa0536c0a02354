import { randomStream } from '../../sim/random-streams.ts';
import type { Intervention, NodeId, Random, Scenario, ScriptLine, Time } from '../../sim/index.ts';
import { randomBetween, scriptLine, faultsEndMs, randomTimes } from '../raft/fuzz/schedule.ts';
import { crashesWithinSteps, delayedMessages, environmentFaults, randomFaults } from '../raft/fuzz/faults.ts';
import { healAll } from '../raft/fuzz/fuzz-case.ts';
import { FEES } from './reference.ts';
import { formatMoney } from './fees.ts';
import { statementNodeId } from './statement-node.ts';

/**
 * There are no faults before this time: the cluster elects its first leader, and the customers open their
 * accounts.
 */
const faultsStartAt: Time = 700;
const faultsEndAt: Time = faultsStartAt + faultsEndMs;
/** After the faults end, every customer resends all their requests from the bank's counter. */
const resendAllAt: Time = faultsEndAt + 700;

/** A device creates a request this long before it sends it, so some requests are from an earlier day. */
const offlineMs: Time = 500;

const customers = ['Ana', 'Ben', 'Cleo'] as const;

/**
 * Generates a random scenario for the bank from a seed. Customers send requests, and retry them from another
 * device. Meanwhile the day advances, the fee rule changes, members crash, and messages are lost. With even
 * seeds, the servers take snapshots.
 */
export function generateBankScenario(seed: number): Scenario {
  const random = randomStream(seed, 'bank faults');
  const prefix = seed % 2 === 0 ? 's' : 'n';
  const members = Array.from({ length: random.pick([3, 3, 5]) }, (_, index) => `${prefix}${index + 1}`);
  const generatedFaults = [
    ...environmentFaults(random, members),
    ...randomFaults(random, members),
    ...crashesWithinSteps(random, [...members, statementNodeId]),
    ...delayedMessages(random, [...members, statementNodeId]),
    ...spuriousElections(random, members),
  ];
  const nodes = [...members, statementNodeId];
  const faults = [...generatedFaults, ...healAll(nodes, generatedFaults)].map(afterSetup);
  // Few random crashes come late enough for the snapshot to have a new day and a new fee rule.
  if (prefix === 's')
    faults.push(
      scriptLine(faultsEndAt + 10, { kind: 'crash', node: 's1' }),
      scriptLine(faultsEndAt + 20, { kind: 'restart', node: 's1' }),
    );
  const dayEnds = randomDayEnds(random);
  const requests = customers.flatMap((name) => requestsOf(random, name, members, dayEnds));
  const lastRequestAt = Math.max(...requests.map(({ at }) => at));
  const script = [...faults, ...requests, ...adminRequests(random, members, dayEnds)].sort(
    (one, other) => one.at - other.at,
  );
  return { title: `Seed ${seed}`, system: '', seed, nodes, script, until: lastRequestAt + 800 };
}

/** Shifts a fault to after the setup phase, because Raft's fault generators start at time 0. */
function afterSetup({ at, intervention }: ScriptLine): ScriptLine {
  const shifted: Intervention =
    intervention.kind === 'random-faults'
      ? { ...intervention, until: intervention.until + faultsStartAt }
      : intervention;
  return { at: at + faultsStartAt, intervention: shifted };
}

/** In some runs, servers start elections although they have a live leader. */
const spuriousElections = (random: Random, members: readonly NodeId[]): ScriptLine[] =>
  random.chance(0.5)
    ? randomTimes(random, 150).map((at) =>
        scriptLine(at, { kind: 'fire', node: random.pick(members), timer: 'election' }),
      )
    : [];

type RequestLineBuilder = (at: Time, client: NodeId, command: string) => ScriptLine;

const requestToAnyMember =
  (random: Random, members: readonly NodeId[]): RequestLineBuilder =>
  (at, client, command) =>
    scriptLine(at, { kind: 'request', client, to: random.pick(members), command });

/** Generates all requests of one customer. Their idempotency keys start with the customer's initial: a1, a2, … for Ana. */
function requestsOf(
  random: Random,
  name: string,
  members: readonly NodeId[],
  dayEnds: readonly Time[],
): ScriptLine[] {
  const request = requestToAnyMember(random, members);
  const dayAt = (time: Time) => 1 + dayEnds.filter((dayEnd) => dayEnd <= time).length;
  const prefix = name[0]!.toLowerCase();
  const [phone, laptop] = [`${name}-phone`, `${name}-laptop`];
  const setup = [`open ${name}`, `deposit ${random.pick(['60.00', '100.00', '250.00'])} to ${name}`];
  const lines = [
    request(400, phone, `${prefix}1 on day 1: ${setup[0]}`),
    request(550, phone, `${prefix}2 on day 1: ${setup[1]}`),
  ];
  const commands = lines.map(({ intervention }) => (intervention as { readonly command: string }).command);
  for (const at of randomTimes(random, random.pick([200, 350]))) {
    const command = `${prefix}${commands.length + 1} on day ${dayAt(faultsStartAt + at - offlineMs)}: ${randomCommand(random, name)}`;
    const [first, other] = random.chance(0.5) ? [phone, laptop] : [laptop, phone];
    commands.push(command);
    lines.push(request(faultsStartAt + at, first, command));
    // After a while without a response, the customer retries from another device.
    for (let retryAt = at; random.chance(0.5);)
      lines.push(request(faultsStartAt + (retryAt += randomBetween(random, 60, 500)), other, command));
  }
  return [
    ...lines,
    ...commands.map((command, index) => request(resendAllAt + index * 60, `${name}-counter`, command)),
  ];
}

function randomCommand(random: Random, name: string): string {
  const amount = formatMoney(random.pick([100, 500, 1_999, 4_000, 4_000, 12_050]));
  const others = [...customers.filter((each) => each !== name)];
  const transfer = `${name} pays ${amount} to ${random.pick(others)}`;
  return random.pick([
    transfer,
    transfer,
    transfer,
    `deposit ${amount} to ${name}`,
    `withdraw ${amount} from ${name}`,
    `${name} pays ${amount} to ${random.pick([FEES, name, 'Dora'])}`,
  ]);
}

/** The times at which a day ends. */
const randomDayEnds = (random: Random): readonly Time[] =>
  Array.from({ length: random.pick([1, 2, 2, 5]) }, () =>
    randomBetween(random, faultsStartAt, faultsEndAt),
  ).sort((one, other) => one - other);

/** New days, each announced by two clocks, and a new fee rule. */
function adminRequests(random: Random, members: readonly NodeId[], dayEnds: readonly Time[]): ScriptLine[] {
  const request = requestToAnyMember(random, members);
  return [
    ...dayEnds.flatMap((at, index) => [
      request(at, 'clock', `day ${index + 2}`),
      request(at + randomBetween(random, 0, 300), 'clock-2', `day ${index + 2}`),
    ]),
    request(randomBetween(random, faultsStartAt, faultsEndAt), 'office', 'fee rule 2'),
  ];
}
