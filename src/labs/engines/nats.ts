import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { connect, type NatsConnection } from '@nats-io/transport-node';
import { portOf, servers, type Entry, type Open, type RunEnvironment, type Subscribe } from '../engine.ts';
import { natsServer, pathOf } from '../prerequisites.ts';
import { folderOf, nameOf, openServers } from '../servers.ts';
import { until } from '../wait.ts';

/** NATS JetStream: one stream, with a copy on each server. */
const stream = 'lab';
const subject = 'commands';

export const open: Open = (site, processes) => {
  const running = openServers(site, processes, (server) => {
    const args = {
      name: nameOf(server),
      addr: '127.0.0.1',
      port: portOf(site, server),
      store_dir: folderOf(site, server),
      cluster_name: 'lab',
      cluster: routeTo(site, server),
      routes: servers.map((other) => routeTo(site, other)).join(),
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
        connection = await dial(site);
        // The servers answer only when they have elected a leader among themselves.
        await until('a stream on three servers', async () =>
          (await streams()).add({
            name: stream,
            subjects: [subject],
            num_replicas: 3,
            storage: 'file',
            // For so long, the stream recognises a command that is sent again. The unit is a nanosecond.
            duplicate_window: 600e9,
          }),
        );
        await until('a leader', leader);
        return;
      }
      running.start(server);
      await until('the server to catch up', async () => {
        const { cluster } = await (await streams()).info(stream);
        const copies = cluster?.replicas ?? [];
        return (
          copies.length === 2 && copies.every(({ current, offline, lag }) => current && !offline && !lag)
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

export const subscribe: Subscribe = async (site, replica, onEntry) => {
  const consumer = await jetstream(await dial(site, replica)).consumers.get(stream);
  // By default, a consumer may notice only after half a minute that its server is dead.
  const messages = await consumer.consume({ expires: 2_000, idle_heartbeat: 500 });
  void (async () => {
    for await (const message of messages) onEntry(message.seq, message.json<Entry>());
  })();
};

const routeTo = (site: RunEnvironment, server: number) => `nats://127.0.0.1:${portOf(site, server, 1)}`;

/** Connects to this server, and to another one whenever the connection breaks. */
const dial = (site: RunEnvironment, first = 1): Promise<NatsConnection> =>
  connect({
    servers: servers.map((_, nth) => `127.0.0.1:${portOf(site, 1 + ((first - 1 + nth) % servers.length))}`),
    noRandomize: true,
    maxReconnectAttempts: -1,
    reconnectTimeWait: 100,
    reconnectJitter: 50,
    waitOnFirstConnect: true,
  });
