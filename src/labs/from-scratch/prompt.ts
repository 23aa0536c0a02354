import { createInterface } from 'node:readline';
import { escapeControlCharacters } from '../../lib/text/escape-control.ts';
import { isKeyValueCommand, isRead, type KeyValueCommand } from '../../systems/raft/key-value.ts';
import { serverNumbers } from '../engine-interface.ts';
import type { RaftServers } from '../raft-server/servers.ts';
import { formatServers } from '../run-with-faults.ts';
import { serverName } from '../server-group.ts';
import { describeServers, startServers } from './cluster.ts';

const help = `  get x        reads a key, which is a word that starts with a lowercase letter
  set x 5      stores a whole number of up to nine digits
  add x 1      adds to a value
  status       shows each server’s term and state machine
  kill n1      kills n1, n2, n3, the leader (kill leader) or all (kill all)
  restart n1   restarts n1, n2, n3 or all
  isolate n1   cuts n1, n2, n3 or the leader off from the other servers, but not from you
  heal         reconnects every isolated server, as its restart does
  exit         stops the cluster and deletes its data, as Ctrl+C does`;

/** Executes the lines of `input` on a running cluster, one at a time, until `exit`, Ctrl+C or the end of the input. */
export async function runPrompt(
  cluster: RaftServers,
  input: NodeJS.ReadableStream & { readonly isTTY?: boolean },
  print: (line: string) => void,
): Promise<void> {
  const running = new Set(serverNumbers);
  const isolated = new Set<number>();
  const client = cluster.openClient({ name: 'you', batches: false });

  async function request(command: KeyValueCommand): Promise<string> {
    const hasMajority = running.size - isolated.size >= 2;
    // With a majority, the response can be only a slow election away.
    const seconds = hasMajority ? 25 : 3;
    try {
      const output = await client.submit(command, { timeoutMs: 1000 * seconds });
      return escapeControlCharacters(String(output ?? '(no value)'));
    } catch {
      const why =
        running.size < 2
          ? `${running.size === 0 ? 'No server is' : 'Only 1 of 3 servers is'} running, and a majority is 2. Try: restart all`
          : hasMajority
            ? 'A majority is connected, so the servers should have responded. Read their log files, or try: status'
            : 'No two servers can reach each other, and a majority is 2. Try: heal';
      const outcome = isRead(command) ? '' : ' If a server has saved the write, it can still commit later.';
      return `Timed out after ${seconds} seconds.${outcome}\n${why}`;
    }
  }

  async function isolate(server: number, leader: number | undefined): Promise<string> {
    if (!running.has(server)) return `${serverName(server)} is down. Try: restart ${serverName(server)}`;
    if (isolated.has(server)) return `${serverName(server)} is already isolated.`;
    isolated.add(server);
    await cluster.setIsolated(server, true);
    return `Isolated ${formatServers([server], leader)} from the other servers.`;
  }

  async function heal(): Promise<string> {
    const servers = serverNumbers.filter((server) => isolated.has(server));
    isolated.clear();
    await Promise.all(servers.map((server) => cluster.setIsolated(server, false)));
    return servers.length > 0 ? `Reconnected ${formatServers(servers)}.` : 'No server is isolated.';
  }

  async function execute(line: string): Promise<string> {
    if (isKeyValueCommand(line)) return request(line);
    if (line === 'status') return describeServers(cluster);
    if (line === 'help') return help;
    if (line === 'heal') return heal();
    const [verb, name] = line.split(' ');
    if (verb === 'get' || verb === 'set' || verb === 'add')
      return `“${line}” isn’t valid. A key is a word that starts with a lowercase letter, and a value is a whole number of up to nine digits. For example: ${verb === 'get' ? 'get x' : `${verb} x 5`}`;
    if (!/^((kill|isolate) (n[123]|leader)|kill all|restart (n[123]|all))$/.test(line))
      return `“${line}” isn’t a command. Use one of these:\n${help}`;
    const leader = (await cluster.leader()) ?? undefined;
    const named = serverNumbers.filter((server) =>
      name === 'leader' ? server === leader : name === 'all' || name === serverName(server),
    );
    if (named.length === 0) return 'There is no leader right now. Try: status';
    if (verb === 'isolate') return isolate(named[0]!, leader);
    const servers = named.filter((server) => running.has(server) === (verb === 'kill'));
    if (servers.length === 0)
      return `${formatServers(named)} ${named.length > 1 ? 'are' : 'is'} already ${verb === 'kill' ? 'down' : 'running'}.`;
    for (const server of servers) {
      running[verb === 'kill' ? 'delete' : 'add'](server);
      isolated.delete(server);
    }
    await (verb === 'kill' ? Promise.all(servers.map(cluster.kill)) : startServers(cluster, servers));
    return `${verb === 'kill' ? 'Killed' : 'Restarted'} ${formatServers(servers, leader)}.`;
  }

  print(`The cluster is running. Type a command:\n${help}`);
  const lines = createInterface({
    input,
    output: input.isTTY ? process.stdout : undefined,
    prompt: 'raft> ',
  });
  let isOpen = true;
  lines.once('close', () => (isOpen = false));
  async function readLines(): Promise<void> {
    lines.prompt();
    for await (const text of lines) {
      const line = text.trim().replaceAll(/\s+/g, ' ');
      if (line === 'exit' || line === 'quit') return;
      if (line !== '') print(await execute(line));
      if (isOpen) lines.prompt();
    }
  }
  await Promise.race([readLines(), new Promise<void>((resolve) => lines.once('SIGINT', resolve))]);
  lines.close();
}
