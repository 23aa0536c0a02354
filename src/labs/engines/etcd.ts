/**
 * etcd: a key-value store with totally ordered writes. Each command has its own key, and its position is the
 * store's revision. The lab uses etcd's JSON gateway, so it needs no client library.
 */
import { Agent, request, type IncomingMessage } from 'node:http';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import {
  serverPort,
  serverNumbers,
  type LabLogEntry,
  type OpenEngine,
  type RunEnvironment,
  type SubscribeToLog,
} from '../engine-interface.ts';
import { etcdServer, prerequisitePath } from '../prerequisites.ts';
import { serverFolder, serverName, createServerGroup } from '../server-group.ts';
import { sleep, pollUntil } from '../wait.ts';

const prefix = 'command/';
const commandRange = { key: base64(prefix), range_end: base64('command0') }; // 0 is the character after /

export interface EtcdStatus {
  readonly header: { readonly member_id: string; readonly revision: string };
  readonly leader?: string;
}

/** The command that starts a server. */
export const etcdCommandOf = (environment: RunEnvironment, server: number) => {
  const args = {
    name: serverName(server),
    'data-dir': `${serverFolder(environment, server)}/data`,
    'listen-client-urls': clientUrl(environment, server),
    'advertise-client-urls': clientUrl(environment, server),
    'listen-peer-urls': peerUrl(environment, server),
    'initial-advertise-peer-urls': peerUrl(environment, server),
    'initial-cluster': serverNumbers
      .map((other) => `${serverName(other)}=${peerUrl(environment, other)}`)
      .join(),
  };
  return {
    command: prerequisitePath(etcdServer),
    args: Object.entries(args).flatMap(([key, value]) => [`--${key}`, value]),
  };
};

const statusesOf = (environment: RunEnvironment) =>
  Promise.all(
    serverNumbers.map((server) =>
      callEtcd<EtcdStatus>(environment, server, 'maintenance/status', {}, 500).catch(() => undefined),
    ),
  );

/** After a kill, followers report the old leader for a while. So trust only a server that reports itself. */
export async function leaderOf(environment: RunEnvironment): Promise<number | null> {
  const found = (await statusesOf(environment)).findIndex(
    (each) => each?.leader && each.leader === each.header.member_id,
  );
  return found < 0 ? null : serverNumbers[found]!;
}

export const open: OpenEngine = (environment, processes) => {
  const running = createServerGroup(environment, processes, (server) => etcdCommandOf(environment, server));
  const leader = () => leaderOf(environment);
  const revisions = async () =>
    (await statusesOf(environment)).map((each) => Number(each?.header.revision ?? 0));
  let targetServer = 1;

  return {
    leader,
    async start(server) {
      const started = server === undefined ? serverNumbers : [server];
      started.forEach(running.start);
      await pollUntil('a leader', leader);
      const goal = Math.max(...(await revisions()));
      await pollUntil('the server to catch up', async () =>
        (await revisions()).every(
          (revision, index) => revision >= goal || !started.includes(serverNumbers[index]!),
        ),
      );
    },
    async append(entry) {
      const key = base64(`${prefix}${entry.id}`);
      const server = targetServer;
      try {
        // Only the first attempt creates the key, which makes retries idempotent.
        await callEtcd(environment, server, 'kv/txn', {
          compare: [{ key, target: 'CREATE', result: 'EQUAL', create_revision: '0' }],
          success: [{ request_put: { key, value: base64(JSON.stringify(entry)) } }],
        });
      } catch (error) {
        if (targetServer === server) targetServer = nextServer(server);
        throw error;
      }
    },
    kill: running.kill,
    stop: running.stop,
  };
};

interface WatchResponse {
  readonly result?: {
    readonly events?: readonly { readonly kv: { readonly mod_revision: string; readonly value: string } }[];
  };
}

export const subscribe: SubscribeToLog = async (environment, replica, onEntry) => {
  let next = 1;
  /** Reads a server's watch stream, one JSON value per line, until the connection closes. */
  const watch = async (server: number, onSubscribed: () => void) => {
    const response = await post(environment, server, 'watch', {
      create_request: { ...commandRange, start_revision: next },
    });
    for await (const line of createInterface({ input: response })) {
      onSubscribed();
      for (const { kv } of (JSON.parse(line) as WatchResponse).result?.events ?? []) {
        next = Number(kv.mod_revision) + 1;
        onEntry(
          Number(kv.mod_revision),
          JSON.parse(Buffer.from(kv.value, 'base64').toString()) as LabLogEntry,
        );
      }
    }
  };
  await new Promise<void>((onSubscribed) => {
    void (async () => {
      for (let server = replica; ; server = nextServer(server)) {
        await watch(server, onSubscribed).catch(() => {});
        await sleep(100);
      }
    })();
  });
};

/**
 * Calls a server's v3 API.
 *
 * @param timeout in milliseconds
 * @throws Error on an error status or a timeout
 */
export async function callEtcd<Result>(
  environment: RunEnvironment,
  server: number,
  path: string,
  body: object,
  timeout = 5_000,
): Promise<Result> {
  const response = await post(environment, server, path, body, timeout);
  const content = await text(response);
  if (response.statusCode !== 200) throw new Error(`etcd responded with ${response.statusCode}: ${content}`);
  return JSON.parse(content) as Result;
}

/** `fetch` would use three times as much CPU per command. */
const agent = new Agent({ keepAlive: true });

const post = (
  environment: RunEnvironment,
  server: number,
  path: string,
  body: object,
  timeout?: number,
): Promise<IncomingMessage> =>
  new Promise((resolve, reject) => {
    const options = { method: 'POST', agent, timeout };
    const outgoing = request(`${clientUrl(environment, server)}/v3/${path}`, options, resolve);
    outgoing.on('timeout', () => outgoing.destroy(new Error('etcd isn’t responding.')));
    outgoing.on('error', reject);
    outgoing.end(JSON.stringify(body));
  });

const clientUrl = (environment: RunEnvironment, server: number) =>
  `http://127.0.0.1:${serverPort(environment, server)}`;
const peerUrl = (environment: RunEnvironment, server: number) =>
  `http://127.0.0.1:${serverPort(environment, server, 1)}`;
const nextServer = (server: number) => 1 + (server % serverNumbers.length);

function base64(text: string): string {
  return Buffer.from(text).toString('base64');
}
