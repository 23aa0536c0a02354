/** NATS JetStream: one stream, replicated to all three servers. */
import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { connect, type NatsConnection } from '@nats-io/transport-node';
import {
  serverPort,
  serverNumbers,
  type LabLogEntry,
  type OpenEngine,
  type RunEnvironment,
  type SubscribeToLog,
} from '../engine-interface.ts';
import { natsServer, prerequisitePath } from '../prerequisites.ts';
import { serverFolder, serverName, createServerGroup } from '../server-group.ts';
import { pollUntil } from '../wait.ts';

const stream = 'lab';
const subject = 'commands';

export const open: OpenEngine = (environment, processes) => {
  const running = createServerGroup(environment, processes, (server) => {
    const args = {
      name: serverName(server),
      addr: '127.0.0.1',
      port: serverPort(environment, server),
      store_dir: serverFolder(environment, server),
      cluster_name: 'lab',
      cluster: routeTo(environment, server),
      routes: serverNumbers.map((other) => routeTo(environment, other)).join(),
    };
    return {
      command: prerequisitePath(natsServer),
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
        serverNumbers.forEach(running.start);
        connection = await dial(environment);
        // JetStream responds only after its servers have elected a metadata leader.
        await pollUntil('a stream on three servers', async () =>
          (await streams()).add({
            name: stream,
            subjects: [subject],
            num_replicas: 3,
            storage: 'file',
            // How long the stream deduplicates retried commands, in nanoseconds.
            duplicate_window: 600e9,
          }),
        );
        await pollUntil('a leader', leader);
        return;
      }
      running.start(server);
      await pollUntil('the server to catch up', async () => {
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

export const subscribe: SubscribeToLog = async (environment, replica, onEntry) => {
  const consumer = await jetstream(await dial(environment, replica)).consumers.get(stream);
  // With the defaults, a consumer can take 30 seconds to detect that its server is down.
  const messages = await consumer.consume({ expires: 2_000, idle_heartbeat: 500 });
  void (async () => {
    for await (const message of messages) onEntry(message.seq, message.json<LabLogEntry>());
  })();
};

const routeTo = (environment: RunEnvironment, server: number) =>
  `nats://127.0.0.1:${serverPort(environment, server, 1)}`;

/** Connects to server `first`, and fails over to another one whenever the connection breaks. */
const dial = (environment: RunEnvironment, first = 1): Promise<NatsConnection> =>
  connect({
    servers: serverNumbers.map(
      (_, index) => `127.0.0.1:${serverPort(environment, 1 + ((first - 1 + index) % serverNumbers.length))}`,
    ),
    noRandomize: true,
    maxReconnectAttempts: -1,
    reconnectTimeWait: 100,
    reconnectJitter: 50,
    waitOnFirstConnect: true,
  });
