import { serverNumbers, serverPort, type RunEnvironment } from '../engine-interface.ts';
import type { ProcessSupervisor } from '../process-supervisor.ts';
import { createServerGroup, serverName } from '../server-group.ts';
import { openRaftClient, type RaftClient, type RaftClientOptions } from './client.ts';
import { openReconnectingLink } from './network.ts';
import type { RaftServerStatus, ServerInboundMessage, ServerToClientMessage } from './protocol.ts';
import type { ServerConfig } from './server.ts';

export type RaftServers = ReturnType<typeof openRaftServers>;

/**
 * Three server processes, which aren't started yet, and the connections to them. `stop` ends all of these.
 *
 * @param build `program` is the path of the server's bundled script
 */
export function openRaftServers(
  environment: RunEnvironment,
  processes: ProcessSupervisor,
  { program, ...files }: { readonly program: string } & Pick<ServerConfig, 'raft' | 'logFolder'>,
) {
  const addresses = serverNumbers.map((server) => ({
    name: serverName(server),
    port: serverPort(environment, server),
  }));
  const ports = Object.fromEntries(addresses.map(({ name, port }) => [name, port]));
  const monitors = addresses.map(({ port }) => openMonitor(port));
  const clients: RaftClient[] = [];
  let isStopped = false;
  const group = createServerGroup(environment, processes, (server) => {
    const config: ServerConfig = { self: serverName(server), ports, ...files };
    return { command: process.execPath, args: ['--enable-source-maps', program, JSON.stringify(config)] };
  });

  /** The status and number of each server that responds. */
  const statuses = async () =>
    (await Promise.all(monitors.map((monitor) => monitor.status()))).flatMap((status, at) =>
      status ? [{ ...status, server: serverNumbers[at]! }] : [],
    );

  /** A deposed leader can still consider itself the leader of an older term. */
  const leader = async () => {
    const leaders = (await statuses()).filter(({ isLeader }) => isLeader);
    return leaders.sort((one, other) => other.term - one.term)[0]?.server ?? null;
  };

  return {
    // A run that has failed can still be about to restart a server.
    start: (server: number) => void (isStopped || group.start(server)),
    kill: group.kill,
    /** Cuts a running server off from the other servers, or reconnects it. A restart also reconnects it. */
    async setIsolated(server: number, isIsolated: boolean) {
      const monitor = monitors[server - 1]!;
      monitor.send({ kind: 'isolate', isIsolated });
      // A server handles a connection's messages in order, so its status confirms the change.
      await monitor.status();
    },
    statuses,
    leader,
    openClient(options?: RaftClientOptions): RaftClient {
      clients.push(openRaftClient(addresses, options));
      return clients.at(-1)!;
    },
    async stop() {
      isStopped = true;
      for (const connection of [...clients, ...monitors]) connection.close();
      await group.stop();
    },
  };
}

/** Queries one server's status, which is null while the server is down. */
function openMonitor(port: number) {
  const waiting: ((status: RaftServerStatus | null) => void)[] = [];
  const resolveAll = (status: RaftServerStatus | null) => {
    for (const resolve of waiting.splice(0)) resolve(status);
  };
  const link = openReconnectingLink(port, {
    onValue: (value) => resolveAll(value as ServerToClientMessage & RaftServerStatus),
    onDown: () => resolveAll(null),
  });
  return {
    send: (message: ServerInboundMessage) => link.send(message),
    status: () =>
      new Promise<RaftServerStatus | null>((resolve) => {
        if (!link.isUp()) return resolve(null);
        waiting.push(resolve);
        link.send({ kind: 'status' } satisfies ServerInboundMessage);
      }),
    close() {
      link.close();
      resolveAll(null);
    },
  };
}
