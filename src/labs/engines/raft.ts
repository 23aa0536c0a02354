/**
 * The embedded default: three servers of the course’s own Raft, or of the learner’s, in processes of their own. There is
 * nothing to install.
 */
import { printLine } from '../../lib/node/terminal.ts';
import { portOf, servers, type Entry, type Open, type RunEnvironment, type Subscribe } from '../engine.ts';
import { openClient } from '../raft-server/client.ts';
import { openLink } from '../raft-server/network.ts';
import type { FromServer, Status, ToServer } from '../raft-server/protocol.ts';
import type { ServerPlan } from '../raft-server/server.ts';
import { nameOf, openServers } from '../servers.ts';
import { until } from '../wait.ts';

/** A command that the replicas do not see. */
const nothing = 'null';

export const open: Open = (site, processes) => {
  const ports = Object.fromEntries(servers.map((server) => [nameOf(server), portOf(site, server)]));
  const client = openClient(Object.entries(ports).map(([name, port]) => ({ name, port })));
  const monitors = servers.map((server) => openMonitor(portOf(site, server)));
  // The replicas import this file, too, and do not need the compiler.
  const built = import('../raft-server/build.ts').then(({ buildServer }) => buildServer(site.folder));
  const started = built.then(({ program, raft, sentence }) => {
    printLine(sentence);
    return openServers(site, processes, (server) => {
      const plan: ServerPlan = { self: nameOf(server), ports, raft };
      return {
        command: process.execPath,
        args: ['--enable-source-maps', program, JSON.stringify(plan)],
      };
    });
  });

  /** The servers that answer, with their number. */
  const statuses = async () =>
    (await Promise.all(monitors.map((monitor) => monitor.status()))).flatMap((status, at) =>
      status ? [{ ...status, server: servers[at]! }] : [],
    );

  /** A leader that has been deposed may still believe that it leads, in an older term. */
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
      // The learner’s leader commits what earlier leaders have left only with an entry of its own.
      await until('a majority', () => client.ask(nothing).then(() => true));
      const whole = Math.max(...(await statuses()).map(({ length }) => length));
      await until(`${nameOf(server)} to catch up`, async () =>
        (await statuses()).some((status) => status.server === server && status.length >= whole),
      );
    },
    append: (entry) => client.ask(JSON.stringify(entry)),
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

/** Asks one server for its status. The answer is null while the server is down. */
function openMonitor(port: number) {
  const waiting: ((status: Status | null) => void)[] = [];
  const answer = (status: Status | null) => {
    for (const resolve of waiting.splice(0)) resolve(status);
  };
  const link = openLink(port, {
    onValue: (value) => answer(value as FromServer & Status),
    onDown: () => answer(null),
  });
  return {
    status: () =>
      new Promise<Status | null>((resolve) => {
        if (!link.isUp()) return resolve(null);
        waiting.push(resolve);
        link.send({ kind: 'status' } satisfies ToServer);
      }),
    close() {
      link.close();
      answer(null);
    },
  };
}

export const subscribe: Subscribe = (site: RunEnvironment, replica, onEntry) =>
  new Promise((resolve) => {
    let texts = 0;
    let position = 0;
    follow(servers.indexOf(replica));

    /** Reads from one server until it is gone, and continues with the next. */
    function follow(at: number): void {
      const link = openLink(portOf(site, servers[at]!), {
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
        for (const entry of JSON.parse(text) as readonly (Entry | null)[])
          if (entry) onEntry(++position, entry);
        texts += 1;
      }
    }
  });
