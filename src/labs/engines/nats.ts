/** NATS JetStream: one stream, replicated to all three servers. */
import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { connect, type NatsConnection } from '@nats-io/transport-node';
import {
  portOf,
  servers,
  type LabLogEntry,
  type OpenEngine,
  type RunEnvironment,
  type Subscribe,
} from '../engine.ts';
import { natsServer, pathOf } from '../prerequisites.ts';
import { folderOf, nameOf, openServers } from '../servers.ts';
import { until } from '../wait.ts';

const stream = 'lab';
const subject = 'commands';

export const open: OpenEngine = (environment, processes) => {
  const running = openServers(environment, processes, (server) => {
    const args = {
      name: nameOf(server),
      addr: '127.0.0.1',
      port: portOf(environment, server),
      store_dir: folderOf(environment, server),
      cluster_name: 'lab',
      cluster: routeTo(environment, server),
      routes: servers.map((other) => routeTo(environment, other)).join(),
    };
    return {
      command: pathOf(natsServer),
      args: ['--jetstream', ...Object.entries(args).flatMap(([key, value]) => [`--${key}`, String(value)])],
    };
  });
  let connection: NatsConnection;
  const streams = async () => (await jetstreamManager(connection, { checkAPI: false, timeout: 500 })).streams;
  const leader = async () => {
    const { cluster } = await (await streams()).info(stream);
    return cluster?.leader ? Number(cluster.leader.slice(1)) : null;
  };

  return {
    leader,
    async start(server) {
      if (server === undefined) {
        servers.forEach(running.start);
        connection = await dial(environment);
        // JetStream responds only after its servers have elected a metadata leader.
        await until('a stream on three servers', async () =>
          (await streams()).add({
            name: stream,
            subjects: [subject],
            num_replicas: 3,
            storage: 'file',
            // How long the stream deduplicates retried commands, in nanoseconds.
            duplicate_window: 600e9,
          }),
        );
        await until('a leader', leader);
        return;
      }
      running.start(server);
      await until('the server to catch up', async () => {
        const { cluster } = await (await streams()).info(stream);
        const replicas = cluster?.replicas ?? [];
        return (
          replicas.length === 2 && replicas.every(({ current, offline, lag }) => current && !offline && !lag)
        );
      });
    },
    async append(entry) {
      const client = jetstream(connection, { timeout: 2_000 });
      await client.publish(subject, JSON.stringify(entry), { msgID: String(entry.id) });
    },
    kill: running.kill,
    stop: running.stop,
  };
};

export const subscribe: Subscribe = async (environment, replica, onEntry) => {
  const consumer = await jetstream(await dial(environment, replica)).consumers.get(stream);
  // With the defaults, a consumer can take 30 seconds to detect that its server is down.
  const messages = await consumer.consume({ expires: 2_000, idle_heartbeat: 500 });
  void (async () => {
    for await (const message of messages) onEntry(message.seq, message.json<LabLogEntry>());
  })();
};

const routeTo = (environment: RunEnvironment, server: number) =>
  `nats://127.0.0.1:${portOf(environment, server, 1)}`;

/** Connects to server `first`, and fails over to another one whenever the connection breaks. */
const dial = (environment: RunEnvironment, first = 1): Promise<NatsConnection> =>
  connect({
    servers: servers.map(
      (_, index) => `127.0.0.1:${portOf(environment, 1 + ((first - 1 + index) % servers.length))}`,
    ),
    noRandomize: true,
    maxReconnectAttempts: -1,
    reconnectTimeWait: 100,
    reconnectJitter: 50,
    waitOnFirstConnect: true,
  });
