/** Aeron Cluster: three Java members. Member N passes each committed command to replica N. */
import { execFile, spawn, type ChildProcess } from 'node:child_process';
import { openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import {
  serverPort,
  serverNumbers,
  type LabLogEntry,
  type OpenEngine,
  type RunEnvironment,
  type SubscribeToLog,
} from '../engine-interface.ts';
import { aeronJar, jdk, prerequisitePath } from '../prerequisites.ts';
import { serverFolder, createServerGroup } from '../server-group.ts';
import { preciseUnixTimeMs, sleep, pollUntil } from '../wait.ts';

const sources = ['Member.java', 'Client.java'].map((name) =>
  fileURLToPath(new URL(`aeron/${name}`, import.meta.url)),
);

/** A killed member's mark file looks active for 10 seconds, and Aeron won't restart the member until then. */
const restartDelayMs = 10_500;

interface PendingAppend {
  readonly resolve: () => void;
  readonly reject: (error: Error) => void;
}

export const open: OpenEngine = (environment, processes) => {
  const running = createServerGroup(environment, processes, (server) => ({
    command: prerequisitePath(jdk),
    args: [...jvmOptions(environment, memberSettings(environment, server)), 'Member'],
  }));
  const killedAt = new Map<number, number>();
  const waiting = new Map<number, PendingAppend>();
  let client: ChildProcess;
  let leader: number | null = null;
  /** The log position of the last acknowledged command. */
  let lastAcknowledged = 0;

  const onClientLine = (line: string) => {
    const [first, second] = line.split(' ');
    if (first === 'leader') {
      leader = Number(second);
      // Commands in flight to the old leader might be lost. Rejecting them makes the client retry.
      for (const { reject } of waiting.values()) reject(new Error('There is a new leader.'));
      waiting.clear();
      return;
    }
    lastAcknowledged = Math.max(lastAcknowledged, Number(second));
    waiting.get(Number(first))?.resolve();
    waiting.delete(Number(first));
  };

  return {
    async start(server) {
      if (server === undefined) {
        await compile(environment);
        serverNumbers.forEach(running.start);
        client = spawn(
          prerequisitePath(jdk),
          [...jvmOptions(environment, clientSettings(environment)), 'Client'],
          {
            stdio: ['pipe', 'pipe', openSync(`${environment.folder}/client.log`, 'a')],
          },
        );
        processes.supervise(client);
        createInterface({ input: client.stdout! }).on('line', onClientLine);
        await pollUntil('a leader', () => leader);
      } else {
        await sleep(Math.max(0, killedAt.get(server)! + restartDelayMs - preciseUnixTimeMs()));
        rmSync(positionFile(environment, server), { force: true });
        running.start(server);
        await pollUntil(
          'the member to catch up',
          () => Number(readFileSync(positionFile(environment, server))) >= lastAcknowledged,
        );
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
      killedAt.set(server, preciseUnixTimeMs());
      if (leader === server) leader = null;
    },
    async stop() {
      client?.kill('SIGKILL');
      await running.stop();
    },
  };
};

/** The member connects to the replica, sends one entry per line, and waits for each outcome. */
export const subscribe: SubscribeToLog = async (environment, replica, onEntry) => {
  let position = 0;
  const server = createServer((socket) => {
    socket.setNoDelay(true);
    // Killing a member resets the connection.
    socket.on('error', () => {});
    const lines = createInterface({ input: socket });
    lines.on('error', () => {});
    lines.on('line', async (line) => {
      const space = line.indexOf(' ');
      position = Number(line.slice(0, space));
      const entry = JSON.parse(line.slice(space)) as LabLogEntry;
      // The outcome is JSON-encoded because it can contain line breaks.
      const prefix = `${entry.id} ${position} `;
      socket.write(`${prefix}${JSON.stringify(await onEntry(position, entry))}\n`);
    });
  });
  setInterval(() => writeFileSync(positionFile(environment, replica), String(position)), 100);
  await new Promise<void>((resolve) =>
    server.listen(serverPort(environment, replica, 9), '127.0.0.1', resolve),
  );
};

/** The file with the last log position that a member has passed to its replica. */
const positionFile = (environment: RunEnvironment, server: number) =>
  `${serverFolder(environment, server)}/position`;

const compile = ({ folder }: RunEnvironment) =>
  promisify(execFile)(prerequisitePath(jdk), [
    ...[
      '--module',
      'jdk.compiler/com.sun.tools.javac.Main',
      '-cp',
      prerequisitePath(aeronJar),
      '-d',
      `${folder}/classes`,
    ],
    ...sources,
  ]);

const jvmOptions = (
  { folder }: RunEnvironment,
  settings: Readonly<Record<string, string | number>>,
): readonly string[] => [
  // Aeron uses JDK internals for direct memory access.
  ...[
    '--add-opens',
    'java.base/jdk.internal.misc=ALL-UNNAMED',
    '--add-opens',
    'java.base/sun.nio.ch=ALL-UNNAMED',
  ],
  ...['-Xmx256m', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1'],
  ...[
    '-cp',
    [prerequisitePath(aeronJar), `${folder}/classes`].join(process.platform === 'win32' ? ';' : ':'),
  ],
  ...Object.entries(settings).map(([name, value]) => `-D${name}=${value}`),
];

const memberSettings = (environment: RunEnvironment, server: number) => ({
  'lab.replica': serverPort(environment, server, 9),
  'aeron.dir': `${serverFolder(environment, server)}/media`,
  'aeron.dir.delete.on.start': 'true',
  'aeron.threading.mode': 'SHARED',
  'aeron.term.buffer.sparse.file': 'true',
  'aeron.archive.dir': `${serverFolder(environment, server)}/archive`,
  'aeron.archive.threading.mode': 'SHARED',
  'aeron.archive.control.channel': `aeron:udp?endpoint=127.0.0.1:${serverPort(environment, server, 5)}`,
  'aeron.archive.control.response.channel': anyPort,
  'aeron.archive.replication.channel': anyPort,
  'aeron.archive.recording.events.enabled': 'false',
  'aeron.cluster.dir': `${serverFolder(environment, server)}/cluster`,
  'aeron.cluster.member.id': server,
  'aeron.cluster.members': serverNumbers
    .map((each) =>
      [
        each,
        ...[1, 2, 3, 4, 5].map((purpose) => `127.0.0.1:${serverPort(environment, each, purpose)}`),
      ].join(),
    )
    .join('|'),
  'aeron.cluster.ingress.channel': 'aeron:udp?term-length=64k',
  'aeron.cluster.replication.channel': anyPort,
  // The default is 10 seconds.
  'aeron.cluster.leader.heartbeat.timeout': '2s',
});

const clientSettings = (environment: RunEnvironment) => ({
  // The default is in /dev/shm, where the buffers of a killed media driver would occupy memory until the next reboot.
  'aeron.dir': `${environment.folder}/client-media`,
  'aeron.term.buffer.sparse.file': 'true',
  'aeron.threading.mode': 'SHARED',
  'aeron.cluster.ingress.channel': 'aeron:udp?term-length=64k',
  'aeron.cluster.ingress.endpoints': serverNumbers
    .map((each) => `${each}=127.0.0.1:${serverPort(environment, each, 1)}`)
    .join(),
  'aeron.cluster.egress.channel': anyPort,
});

const anyPort = 'aeron:udp?endpoint=127.0.0.1:0';
