import type { NodeId, Random, ScriptLine, Time } from '../../../sim/index.ts';
import { scriptLine, randomTimes } from './schedule.ts';

/** The clients' commands, each sent to a random server. */
export function clientRequests(
  random: Random,
  clients: readonly NodeId[],
  servers: readonly NodeId[],
): ScriptLine[] {
  const keys = random.pick([['x'], ['x', 'y'], ['x', 'y', 'z']]);
  const command = () => {
    const key = random.pick(keys);
    const [first, second] = [random.integer(4), random.integer(4)];
    const [get, add] = [`get ${key}`, `add ${key} 1`];
    return random.pick([get, get, add, add, `set ${key} ${first}`, `cas ${key} ${first} ${second}`]);
  };
  return clients.flatMap((client) =>
    randomTimes(random, random.pick([80, 150, 300])).map((at) =>
      scriptLine(at, { kind: 'request', client, to: random.pick(servers), command: command() }),
    ),
  );
}

/** Forced elections, snapshots, leadership transfers and membership changes. */
export function adminActions(
  random: Random,
  servers: readonly NodeId[],
  changesMembers: boolean,
): ScriptLine[] {
  const adminRequest = (at: Time, text: string) =>
    scriptLine(at, { kind: 'request', client: 'admin', to: random.pick(servers), command: text });
  /** Adds lines at random times, but only in some fuzz cases. */
  const maybeLines = (
    chance: number,
    meanGaps: readonly Time[],
    lineAt: (at: Time) => ScriptLine,
  ): ScriptLine[] => (random.chance(chance) ? randomTimes(random, random.pick(meanGaps)).map(lineAt) : []);
  return [
    ...maybeLines(0.4, [100, 300], (at) =>
      scriptLine(at, { kind: 'fire', node: random.pick(servers), timer: 'election' }),
    ),
    ...maybeLines(0.5, [50, 200], (at) => adminRequest(at, 'snapshot')),
    ...maybeLines(0.3, [200, 500], (at) => adminRequest(at, `transfer to ${random.pick(servers)}`)),
    ...maybeLines(changesMembers ? 1 : 0, [60, 120, 250], (at) =>
      adminRequest(at, randomMembershipChange(random, servers)),
    ),
  ];
}

/** The text of an admin command that adds or removes a random server. */
export const randomMembershipChange = (random: Random, servers: readonly NodeId[]): string =>
  `${random.pick(['add', 'remove'])} ${random.pick(servers)}`;
