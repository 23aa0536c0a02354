/**
 * The built-in engine: three processes that run the course's Raft or the learner's. There's nothing to
 * install.
 */
import { printLine } from '../../lib/node/terminal.ts';
import {
  portOf,
  servers,
  type LabLogEntry,
  type OpenEngine,
  type RunEnvironment,
  type Subscribe,
} from '../engine.ts';
import { openClient } from '../raft-server/client.ts';
import { openLink } from '../raft-server/network.ts';
import type { FromServer, RaftServerStatus, ToServer } from '../raft-server/protocol.ts';
import type { ServerConfig } from '../raft-server/server.ts';
import { nameOf, openServers } from '../servers.ts';
import { until } from '../wait.ts';

/** A command that the replicas skip. */
const noOp = 'null';

export const open: OpenEngine = (environment, processes) => {
  const ports = Object.fromEntries(servers.map((server) => [nameOf(server), portOf(environment, server)]));
  const client = openClient(Object.entries(ports).map(([name, port]) => ({ name, port })));
  const monitors = servers.map((server) => openMonitor(portOf(environment, server)));
  // Imported lazily: the replicas load this module too, and don't need the compiler.
  const built = import('../raft-server/build.ts').then(({ buildServer }) => buildServer(environment.folder));
  const started = built.then(({ program, raft, message }) => {
    printLine(message);
    return openServers(environment, processes, (server) => {
      const config: ServerConfig = { self: nameOf(server), ports, raft };
      return {
        command: process.execPath,
        args: ['--enable-source-maps', program, JSON.stringify(config)],
      };
    });
  });

  /** The status and number of each server that responds. */
  const statuses = async () =>
    (await Promise.all(monitors.map((monitor) => monitor.status()))).flatMap((status, at) =>
      status ? [{ ...status, server: servers[at]! }] : [],
    );

  /** A deposed leader can still consider itself the leader of an older term. */
  const leader = async () => {
    const leaders = (await statuses()).filter(({ leads }) => leads);
    return leaders.sort((one, other) => other.term - one.term)[0]?.server ?? null;
  };

  return {
    async start(server) {
      const running = await started;
      if (server === undefined) {
        servers.forEach(running.start);
        await until('a leader', leader);
        return;
      }
      running.start(server);
      // The learner's Raft commits entries from earlier terms only along with an entry from the current term.
      await until('a majority', () => client.submit(noOp).then(() => true));
      const longestLog = Math.max(...(await statuses()).map(({ length }) => length));
      await until(`${nameOf(server)} to catch up`, async () =>
        (await statuses()).some((status) => status.server === server && status.length >= longestLog),
      );
    },
    append: (entry) => client.submit(JSON.stringify(entry)),
    leader,
    async kill(server) {
      await (await started).kill(server);
    },
    async stop() {
      client.close();
      for (const monitor of monitors) monitor.close();
      await (await started).stop();
    },
  };
};

/** Queries one server's status, which is null while the server is down. */
function openMonitor(port: number) {
  const waiting: ((status: RaftServerStatus | null) => void)[] = [];
  const resolveAll = (status: RaftServerStatus | null) => {
    for (const resolve of waiting.splice(0)) resolve(status);
  };
  const link = openLink(port, {
    onValue: (value) => resolveAll(value as FromServer & RaftServerStatus),
    onDown: () => resolveAll(null),
  });
  return {
    status: () =>
      new Promise<RaftServerStatus | null>((resolve) => {
        if (!link.isUp()) return resolve(null);
        waiting.push(resolve);
        link.send({ kind: 'status' } satisfies ToServer);
      }),
    close() {
      link.close();
      resolveAll(null);
    },
  };
}

export const subscribe: Subscribe = (environment: RunEnvironment, replica, onEntry) =>
  new Promise((resolve) => {
    let texts = 0;
    let position = 0;
    follow(servers.indexOf(replica));

    /** Reads from one server until the connection breaks, and then fails over to the next. */
    function follow(at: number): void {
      const link = openLink(portOf(environment, servers[at]!), {
        onUp: () => link.send({ kind: 'follow', after: texts } satisfies ToServer),
        onValue: (value) => onMessage(value as FromServer),
        onDown() {
          link.close();
          setTimeout(() => follow((at + 1) % servers.length), 20);
        },
      });
      resolve();
    }

    function onMessage(value: FromServer): void {
      if (value.kind !== 'texts') return;
      for (const text of value.texts) {
        for (const entry of JSON.parse(text) as readonly (LabLogEntry | null)[])
          if (entry) onEntry(++position, entry);
        texts += 1;
      }
    }
  });
