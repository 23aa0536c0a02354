import { createRetryingClient, type AcknowledgedCommand } from './retrying-client.ts';
import { serverNumbers, type LogEngine } from './engine-interface.ts';
import type { ReplicaHistory } from './replica.ts';
import type { KillTarget } from './report.ts';
import { preciseUnixTimeMs, sleep, pollUntil } from './wait.ts';
import { formatList } from '../lib/text/format-list.ts';

export interface FaultPlan {
  readonly commands: number;
  readonly kill: KillTarget;
  /** How many times the servers are killed. */
  readonly times: number;
}

/** Waits until every replica has applied the command with this ID, and returns their histories up to it. */
export type ReplicaHistoryReader = (id: number) => Promise<readonly ReplicaHistory[]>;

/**
 * A kill, a restart (`start`), a finished catch-up or a new leader. `at` is in fractional Unix
 * milliseconds.
 */
export type ServerEvent =
  | {
      readonly kind: 'kill' | 'start' | 'caught-up';
      readonly servers: readonly number[];
      readonly at: number;
    }
  | { readonly kind: 'lead'; readonly server: number; readonly at: number };

export interface LabRunHistory {
  readonly acknowledged: readonly AcknowledgedCommand[];
  readonly histories: readonly ReplicaHistory[];
  readonly serverEvents: readonly ServerEvent[];
}

/**
 * Sends all the commands, and kills servers along the way. The last command is sent after everything else has
 * finished, so a replica that has applied it has applied them all.
 */
export async function runWithFaults(
  engine: LogEngine,
  historiesUpTo: ReplicaHistoryReader,
  commandOf: (id: number) => unknown,
  { commands, kill, times }: FaultPlan,
  print: (line: string) => void,
  /** How long the servers stay down when there's no majority left. */
  outageMs = 5_000,
): Promise<LabRunHistory> {
  const serverEvents: ServerEvent[] = [];
  const client = createRetryingClient(engine, commandOf);
  const leader = () => pollUntil('a leader', () => engine.leader());
  const record = (event: ServerEvent) => void serverEvents.push(event);

  record({ kind: 'lead', server: await leader(), at: preciseUnixTimeMs() });
  await client.send(0, 1);
  await Promise.all([client.send(1, commands - 1), injectFaults()]);
  await client.send(commands - 1, commands);
  return { acknowledged: client.acknowledged, histories: await historiesUpTo(commands - 1), serverEvents };

  /** The number of commands before this round's kill. A single kill comes halfway through. */
  function commandsBeforeKill(round: number): number {
    return Math.max(1, Math.floor((commands * round) / (times + 1)));
  }

  async function injectFaults(): Promise<void> {
    for (let round = 1; round <= times; round++) {
      await client.reached(commandsBeforeKill(round));
      await killAndRestart(round);
    }
  }

  async function killAndRestart(round: number): Promise<void> {
    const leading = await leader();
    const victims = serversToKill(kill, leading);
    record({ kind: 'kill', servers: victims, at: preciseUnixTimeMs() });
    const before = client.acknowledged.length;
    await Promise.all(victims.map(engine.kill));
    print(`${before} commands acknowledged so far. Killed ${formatServers(victims, leading)}.`);
    if (victims.length > 1) await watchOutage(victims);
    else
      await Promise.all([
        watchElection(leading, victims),
        client.reached(Math.min(commandsBeforeKill(round + 0.5), commands - 1)),
      ]);
    record({ kind: 'start', servers: victims, at: preciseUnixTimeMs() });
    await Promise.all(victims.map(engine.start));
    record({ kind: 'caught-up', servers: victims, at: preciseUnixTimeMs() });
    // Servers can agree with each other and still have lost data, which only the final check shows.
    print(`Restarted ${formatServers(victims)}.`);
    if (victims.length > 1) record({ kind: 'lead', server: await leader(), at: preciseUnixTimeMs() });
  }

  async function watchElection(old: number, victims: readonly number[]): Promise<void> {
    if (!victims.includes(old)) return;
    const killed = preciseUnixTimeMs();
    const server = await pollUntil('a new leader', async () => {
      const found = await engine.leader();
      return found !== old && found;
    });
    record({ kind: 'lead', server, at: preciseUnixTimeMs() });
    print(`n${server} became leader after ${formatSeconds(preciseUnixTimeMs() - killed)}.`);
  }

  async function watchOutage(victims: readonly number[]): Promise<void> {
    // Acknowledgments that were already in flight can still arrive.
    await sleep(100);
    const before = client.acknowledged.length;
    await sleep(outageMs);
    const count = client.acknowledged.length - before;
    const left = serverNumbers.length - victims.length;
    print(
      `${count === 0 ? 'Nothing was' : `${count} commands were`} acknowledged for ${formatSeconds(outageMs)}: ${left === 0 ? 'no server is' : 'only 1 of 3 servers is'} running, and a majority is 2.`,
    );
  }
}

export function serversToKill(kill: KillTarget, leader: number): readonly number[] {
  const followers = serverNumbers.filter((server) => server !== leader);
  switch (kill) {
    case 'leader':
      return [leader];
    case 'follower':
      return followers.slice(0, 1);
    case 'majority':
      return [leader, followers[0]!];
    case 'all':
      return serverNumbers;
  }
}

/** Such as `n1, n2 (the leader) and n3`. */
export const formatServers = (victims: readonly number[], leader?: number): string =>
  formatList(victims.map((server) => `n${server}${server === leader ? ' (the leader)' : ''}`));

export const formatSeconds = (ms: number): string => `${(ms / 1000).toFixed(1)} s`;
