import { execFile, spawn, type ChildProcess } from 'node:child_process';
import { openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { portOf, servers, type Entry, type Open, type RunEnvironment, type Subscribe } from '../engine.ts';
import { aeronJar, java, pathOf } from '../prerequisites.ts';
import { folderOf, openServers } from '../servers.ts';
import { now, pause, until } from '../wait.ts';

/** Aeron Cluster: three members in Java. Member 1 gives the commands to replica 1, and so on. */
const sources = ['Member.java', 'Client.java'].map((name) =>
  fileURLToPath(new URL(`aeron/${name}`, import.meta.url)),
);

/** A killed member looks alive for 10 seconds, and cannot start again before. */
const looksAlive = 10_500;

interface Waiting {
  readonly resolve: () => void;
  readonly reject: (error: Error) => void;
}

export const open: Open = (site, processes) => {
  const running = openServers(site, processes, (server) => ({
    command: pathOf(java),
    args: [...options(site, settingsOf(site, server)), 'Member'],
  }));
  const killed = new Map<number, number>();
  const waiting = new Map<number, Waiting>();
  let client: ChildProcess;
  let leader: number | null = null;
  /** The position of the last command that was acknowledged. */
  let last = 0;

  const hear = (line: string) => {
    const [first, second] = line.split(' ');
    if (first === 'leader') {
      leader = Number(second);
      // What was on its way to the old leader may be lost. The lab sends it again.
      for (const { reject } of waiting.values()) reject(new Error('There is a new leader.'));
      waiting.clear();
      return;
    }
    last = Math.max(last, Number(second));
    waiting.get(Number(first))?.resolve();
    waiting.delete(Number(first));
  };

  return {
    async start(server) {
      if (server === undefined) {
        await compile(site);
        servers.forEach(running.start);
        client = spawn(pathOf(java), [...options(site, clientSettings(site)), 'Client'], {
          stdio: ['pipe', 'pipe', openSync(`${site.folder}/client.log`, 'a')],
        });
        processes.guard(client);
        createInterface({ input: client.stdout! }).on('line', hear);
        await until('a leader', () => leader);
      } else {
        await pause(Math.max(0, killed.get(server)! + looksAlive - now()));
        rmSync(positionFile(site, server), { force: true });
        running.start(server);
        await until('the member to catch up', () => Number(readFileSync(positionFile(site, server))) >= last);
      }
    },
    append: (entry) =>
      new Promise((resolve, reject) => {
        waiting.set(entry.id, { resolve, reject });
        client.stdin!.write(`${JSON.stringify(entry)}\n`);
      }),
    leader: async () => leader,
    async kill(server) {
      await running.kill(server);
      killed.set(server, now());
      if (leader === server) leader = null;
    },
    async stop() {
      client?.kill('SIGKILL');
      await running.stop();
    },
  };
};

/** The member connects to the replica, sends it one entry in each line, and waits for the outcome. */
export const subscribe: Subscribe = async (site, replica, onEntry) => {
  let position = 0;
  const server = createServer((socket) => {
    socket.setNoDelay(true);
    // A member that is killed breaks the connection.
    socket.on('error', () => {});
    const lines = createInterface({ input: socket });
    lines.on('error', () => {});
    lines.on('line', async (line) => {
      const space = line.indexOf(' ');
      position = Number(line.slice(0, space));
      const entry = JSON.parse(line.slice(space)) as Entry;
      // The outcome may be any text, also one of several lines.
      const answer = `${entry.id} ${position} `;
      socket.write(`${answer}${JSON.stringify(await onEntry(position, entry))}\n`);
    });
  });
  setInterval(() => writeFileSync(positionFile(site, replica), String(position)), 100);
  await new Promise<void>((resolve) => server.listen(portOf(site, replica, 9), '127.0.0.1', resolve));
};

/** The position up to which a member has given its log to its replica. */
const positionFile = (site: RunEnvironment, server: number) => `${folderOf(site, server)}/position`;

const compile = ({ folder }: RunEnvironment) =>
  promisify(execFile)(pathOf(java), [
    ...[
      '--module',
      'jdk.compiler/com.sun.tools.javac.Main',
      '-cp',
      pathOf(aeronJar),
      '-d',
      `${folder}/classes`,
    ],
    ...sources,
  ]);

const options = (
  { folder }: RunEnvironment,
  settings: Readonly<Record<string, string | number>>,
): readonly string[] => [
  // Aeron reads the memory of the JDK directly.
  ...[
    '--add-opens',
    'java.base/jdk.internal.misc=ALL-UNNAMED',
    '--add-opens',
    'java.base/sun.nio.ch=ALL-UNNAMED',
  ],
  ...['-Xmx256m', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1'],
  ...['-cp', [pathOf(aeronJar), `${folder}/classes`].join(process.platform === 'win32' ? ';' : ':')],
  ...Object.entries(settings).map(([name, value]) => `-D${name}=${value}`),
];

const settingsOf = (site: RunEnvironment, server: number) => ({
  'lab.replica': portOf(site, server, 9),
  'aeron.dir': `${folderOf(site, server)}/media`,
  'aeron.dir.delete.on.start': 'true',
  'aeron.threading.mode': 'SHARED',
  'aeron.term.buffer.sparse.file': 'true',
  'aeron.archive.dir': `${folderOf(site, server)}/archive`,
  'aeron.archive.threading.mode': 'SHARED',
  'aeron.archive.control.channel': `aeron:udp?endpoint=127.0.0.1:${portOf(site, server, 5)}`,
  'aeron.archive.control.response.channel': anyPort,
  'aeron.archive.replication.channel': anyPort,
  'aeron.archive.recording.events.enabled': 'false',
  'aeron.cluster.dir': `${folderOf(site, server)}/cluster`,
  'aeron.cluster.member.id': server,
  'aeron.cluster.members': servers
    .map((each) =>
      [each, ...[1, 2, 3, 4, 5].map((purpose) => `127.0.0.1:${portOf(site, each, purpose)}`)].join(),
    )
    .join('|'),
  'aeron.cluster.ingress.channel': 'aeron:udp?term-length=64k',
  'aeron.cluster.replication.channel': anyPort,
  // The default is 10 seconds.
  'aeron.cluster.leader.heartbeat.timeout': '2s',
});

const clientSettings = (site: RunEnvironment) => ({
  // The default is in /dev/shm, where the buffers of a killed media driver would occupy memory until the next reboot.
  'aeron.dir': `${site.folder}/client-media`,
  'aeron.term.buffer.sparse.file': 'true',
  'aeron.threading.mode': 'SHARED',
  'aeron.cluster.ingress.channel': 'aeron:udp?term-length=64k',
  'aeron.cluster.ingress.endpoints': servers
    .map((each) => `${each}=127.0.0.1:${portOf(site, each, 1)}`)
    .join(),
  'aeron.cluster.egress.channel': anyPort,
});

const anyPort = 'aeron:udp?endpoint=127.0.0.1:0';
