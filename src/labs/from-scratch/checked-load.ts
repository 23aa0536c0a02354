import { escapeControlCharacters } from '../../lib/text/escape-control.ts';
import { checkLinearizable, type Operation } from '../../sim/index.ts';
import { isRead, type KeyValueCommand, type KeyValueOutput } from '../../systems/raft/key-value.ts';
import { keyValueModel } from '../../systems/raft/linearizable.ts';
import { serverNumbers } from '../engine-interface.ts';
import type { RaftServers } from '../raft-server/servers.ts';
import type { KillTarget } from '../report.ts';
import { formatServers, serversToKill } from '../run-with-faults.ts';
import { serverName } from '../server-group.ts';
import { sleep } from '../wait.ts';
import { describeServers, startServers } from './cluster.ts';
import { snapshotEvery } from './sandbox-handlers.ts';

const clientCount = 8;
/** Every write adds 1, so a key's value must equal the number of its acknowledged writes. */
const keys = ['a', 'b', 'c', 'd', 'e'];

/** The servers to kill and restart, or a network partition that isolates the leader. */
export type LoadFault = KillTarget | 'isolate';

type Completed = Operation<KeyValueCommand, KeyValueOutput> & { readonly response: object };

/**
 * Sends about `commands` reads and writes from concurrent clients, injects each of `faults` in turn, and prints the
 * results.
 *
 * @param stallMs how long the cluster can go without progress. Starting a process doesn't count.
 * @throws Error with a message for the learner, after a stall, a lost write or a history that isn't linearizable
 */
export async function runCheckedLoad(
  cluster: RaftServers,
  faults: readonly LoadFault[],
  commands: number,
  print: (line: string) => void,
  stallMs = 25_000,
): Promise<void> {
  const clients = Array.from({ length: clientCount }, (_, at) =>
    cluster.openClient({ name: `c${at + 1}`, batches: false }),
  );
  const marker = cluster.openClient({ name: 'lab', batches: false });
  const history: Completed[] = [];
  /** Filled only while the cluster recovers from a kill of all servers. */
  const appliedAtKill = new Map<number, number>();
  const latencies: number[] = [];
  const perPhase = Math.ceil(commands / (2 * faults.length + 1));
  const startedAt = performance.now();
  let [order, sent, activeClients, isLoading] = [0, 0, 0, false];
  /** The index of a server that receives every read first. */
  let firstForReads: number | undefined;
  const steady = { writes: 0, ms: 0 };
  const timestamp = () => ({ at: Math.round(performance.now() - startedAt), order: order++ });
  const writes = () => history.filter(({ command }) => !isRead(command));

  print(
    `${clientCount} clients read and write, and each server takes a snapshot every ${snapshotEvery} entries.`,
  );
  await checkServers();
  for (const fault of faults) {
    await startLoad();
    await (fault === 'isolate' ? isolateLeader() : killAndRestart(fault));
  }
  await startLoad();
  const stores = await checkServers();
  if (faults.includes('all')) {
    await recoverFromOneDisk('leader');
    await recoverFromOneDisk('follower');
  }
  const result = checkLinearizable(
    keyValueModel,
    history.toSorted((a, b) => a.invocation.order - b.invocation.order),
  );
  if (result.kind !== 'ok')
    throw new Error(
      `The clients’ history failed the linearizability check. ${escapeControlCharacters(result.message)}`,
    );
  if (stores.every(({ restored }) => restored === 0))
    throw new Error(
      `No server restored a snapshot, even after a restart, in ${stores[0]!.applied} entries. Finish milestone 4: npm test -- raft/from-scratch`,
    );
  latencies.sort((a, b) => a - b);
  const latency = (share: number) => `${latencies[Math.floor(share * latencies.length)]!.toFixed(1)} ms`;
  print(
    `\nThroughput with all servers up: ${Math.round((1000 * steady.writes) / steady.ms)} commits per second, not counting reads.`,
  );
  print(`Latency over the whole run: median ${latency(0.5)}, 99th percentile ${latency(0.99)}.`);
  print(
    `raft: ${writes().length} writes, ${history.length - writes().length} reads, 0 lost, linearizable, replicas equal`,
  );

  /** Polls until `find` returns something. The time limit starts over whenever `progress` changes. */
  async function waitFor<Found>(
    what: string,
    find: () => Promise<Found | null | undefined | false> | Found | undefined | false,
    progress = () => 0,
  ): Promise<Found> {
    for (let last = progress(), idleMs = 0; idleMs < stallMs;) {
      const before = performance.now();
      const found = await find();
      if (found) return found;
      await sleep(20);
      // A long gap means that the machine was suspended or overloaded, which isn't the servers' fault.
      idleMs = progress() === last ? idleMs + Math.min(performance.now() - before, 200) : 0;
      last = progress();
    }
    const losses = (await cluster.statuses()).flatMap(({ server, store }) => {
      const before = appliedAtKill.get(server) ?? 0;
      return store!.applied < before
        ? `${serverName(server)} has not recovered entries ${store!.applied + 1} to ${before}, which it had applied before it was killed.\n`
        : [];
    });
    throw new Error(
      `The cluster stalled after ${writes().length} acknowledged writes: the lab waited ${stallMs / 1000} seconds for ${what}.\n${await describeServers(cluster)}\n${losses.join('')}Read the servers’ log files, or look for a run that you can replay: npm test -- raft/from-scratch`,
    );
  }

  async function waitForResponses(count: number): Promise<void> {
    const end = history.length + count;
    await waitFor(
      'a response to any client',
      () => history.length >= end,
      () => history.length,
    );
  }

  function waitForNewWrite(after = timestamp()): Promise<Completed> {
    return waitFor('a write to commit', () =>
      writes().find(({ invocation }) => invocation.order > after.order),
    );
  }

  /** Sends a command from the client at this index, and records it in the history once it has a response. */
  async function submit(at: number, command: KeyValueCommand, first?: number): Promise<void> {
    const [invocation, invokedAt] = [timestamp(), performance.now()];
    const reply = (await clients[at]!.submit(command, { first, timeoutMs: Infinity })) as KeyValueOutput;
    latencies.push(performance.now() - invokedAt);
    // A write's result gives its order among those of its key, which saves the checker a search.
    const logIndex = isRead(command) ? undefined : Number(reply);
    history.push({
      client: `c${at + 1}`,
      command,
      invocation,
      response: { ...timestamp(), reply },
      logIndex,
    });
  }

  /** Starts the clients, and measures their first responses. They continue until `checkServers`. */
  async function startLoad(): Promise<void> {
    const [before, start] = [writes().length, performance.now()];
    [isLoading, activeClients] = [true, clientCount];
    clients.forEach(async (_, at) => {
      while (isLoading) {
        const key = keys[++sent % keys.length]!;
        const command: KeyValueCommand = sent % 3 === 0 ? `get ${key}` : `add ${key} 1`;
        // Some reads reach a follower first, which must not serve a stale value.
        const first = sent % 12 === 0 ? at % serverNumbers.length : undefined;
        await submit(at, command, isRead(command) ? (firstForReads ?? first) : undefined);
      }
      activeClients--;
    });
    await waitForResponses(perPhase);
    steady.writes += writes().length - before;
    steady.ms += performance.now() - start;
  }

  async function killAndRestart(kill: KillTarget): Promise<void> {
    const leader = await waitFor('a leader', cluster.leader);
    const victims = serversToKill(kill, leader);
    for (const { server, store } of await cluster.statuses())
      if (kill === 'all') appliedAtKill.set(server, store!.applied);
    const killedAt = timestamp().at;
    await Promise.all(victims.map(cluster.kill));
    const exited = timestamp();
    print(`Killed ${formatServers(victims, leader)} after ${writes().length} acknowledged writes.`);
    const hasMajority = victims.length === 1;
    if (!hasMajority) await startServers(cluster, victims);
    const { response } = await waitForNewWrite(exited);
    if (victims.includes(leader))
      print(
        `  ${hasMajority ? 'Failover' : 'Restart and election'}: ${response.at - killedAt} ms until a new write committed.`,
      );
    const missed = Math.max(...(await cluster.statuses()).map(({ store }) => store!.applied));
    // A leader can keep some entries that its snapshot covers.
    await waitForResponses(Math.max(perPhase, 20 * snapshotEvery));
    if (hasMajority) await startServers(cluster, victims);
    const { restored } = (await checkServers())[victims[0]! - 1]!;
    if (hasMajority)
      print(
        `  Restarted ${formatServers(victims)}. It caught up ${restored >= missed ? 'from' : 'without'} the leader’s snapshot.`,
      );
    print(`  Every server has all ${writes().length} acknowledged writes.`);
  }

  async function isolateLeader(): Promise<void> {
    const leader = await waitFor('a leader', cluster.leader);
    await cluster.setIsolated(leader, true);
    print(`Isolated ${formatServers([leader], leader)} from the other servers. Clients can still reach it.`);
    await waitForNewWrite();
    await waitForResponses(perPhase);
    // Its values are stale by now, so it must not serve these reads.
    firstForReads = leader - 1;
    await waitForResponses(3 * clientCount);
    firstForReads = undefined;
    const { isLeader } = (await cluster.statuses()).find(({ server }) => server === leader) ?? {};
    print(
      `  The cluster went on committing writes, and ${serverName(leader)} ${isLeader ? 'still claims to be the leader' : 'has stepped down'}.`,
    );
    await cluster.setIsolated(leader, false);
    await checkServers();
    print(
      `  Reconnected ${serverName(leader)}. Every server has all ${writes().length} acknowledged writes.`,
    );
  }

  /**
   * Commits one write on two servers, kills both, and lets one of them recover it. Under load, the next snapshot or the
   * third server would make up for an entry that wasn't saved.
   */
  async function recoverFromOneDisk(role: 'leader' | 'follower'): Promise<void> {
    const leader = await waitFor('a leader', cluster.leader);
    const [follower, lagging] = serverNumbers.filter((server) => server !== leader) as [number, number];
    const [early, late] = role === 'leader' ? [leader, follower] : [follower, leader];
    await cluster.kill(lagging);
    void submit(0, 'add a 1');
    await waitForResponses(1);
    await Promise.all([leader, follower].map(cluster.kill));
    print(
      `Killed ${serverName(lagging)}, committed one more write, and killed ${formatServers([leader, follower], leader)}.`,
    );
    await startServers(cluster, [early, lagging]);
    print(
      `  Restarted ${formatServers([early, lagging])} first, so that write has to come from ${serverName(early)}’s disk.`,
    );
    await checkServers([early, lagging]);
    await startServers(cluster, [late]);
    await checkServers();
    print(`  Every server has all ${writes().length} acknowledged writes.`);
  }

  /** Stops the clients, and compares each server's state machine with the writes that they saw acknowledged. */
  async function checkServers(servers = serverNumbers) {
    isLoading = false;
    await waitFor(
      'a response to every client',
      () => activeClients === 0,
      () => activeClients,
    );
    // A server that has applied this write has applied all earlier ones. It's repeated, because a new leader without
    // a no-op needs a request to commit anything.
    const mark = ++order;
    let pending: unknown;
    const stores = [];
    for (const server of servers) {
      let applied = 0;
      const store = await waitFor(
        `${serverName(server)} to apply a new write`,
        async () => {
          pending ??= marker
            .submit(`set marker ${mark}`, { timeoutMs: Infinity })
            .then(() => sleep(500))
            .then(() => (pending = undefined));
          const found = (await cluster.statuses()).find((status) => status.server === server)?.store;
          // With this bound, a server that applies only the wrong entries can't keep the lab waiting.
          applied = Math.min(found?.applied ?? 0, sent);
          return new Map(found?.values).get('marker') === mark && found;
        },
        () => applied,
      );
      const problems = keys.flatMap((key) => {
        const { length } = history.filter(({ command }) => command === `add ${key} 1`);
        const value = new Map(store.values).get(key) ?? 0;
        const difference = value < length ? `${length - value} lost` : `${value - length} too many`;
        return value === length
          ? []
          : `  “add ${key} 1” was acknowledged ${length} times, but ${key} is ${value}: ${difference}.`;
      });
      if (problems.length > 0)
        throw new Error(
          `${serverName(server)} doesn’t have the writes that were acknowledged.\n${problems.join('\n')}\nLook for a run that you can replay: npm test -- raft/from-scratch`,
        );
      stores.push(store);
    }
    appliedAtKill.clear();
    return stores;
  }
}
