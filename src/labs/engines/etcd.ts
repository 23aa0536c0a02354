import { Agent, request, type IncomingMessage } from 'node:http';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import { portOf, servers, type Entry, type Open, type RunEnvironment, type Subscribe } from '../engine.ts';
import { etcdServer, pathOf } from '../prerequisites.ts';
import { folderOf, nameOf, openServers } from '../servers.ts';
import { pause, until } from '../wait.ts';

/**
 * etcd: a store of keys and values, with an order in which they were written. Each command has a key of its own, and
 * its position is the store's revision. The lab talks JSON with the servers, and needs no client package.
 */
const prefix = 'command/';
const all = { key: base64(prefix), range_end: base64('command0') }; // 0 is the character after /

export interface Status {
  readonly header: { readonly member_id: string; readonly revision: string };
  readonly leader?: string;
}

/** How to start one of the servers. */
export const commandOf = (site: RunEnvironment, server: number) => {
  const args = {
    name: nameOf(server),
    'data-dir': `${folderOf(site, server)}/data`,
    'listen-client-urls': clientUrl(site, server),
    'advertise-client-urls': clientUrl(site, server),
    'listen-peer-urls': peerUrl(site, server),
    'initial-advertise-peer-urls': peerUrl(site, server),
    'initial-cluster': servers.map((other) => `${nameOf(other)}=${peerUrl(site, other)}`).join(),
  };
  return {
    command: pathOf(etcdServer),
    args: Object.entries(args).flatMap(([key, value]) => [`--${key}`, value]),
  };
};

const statusesOf = (site: RunEnvironment) =>
  Promise.all(
    servers.map((server) => call<Status>(site, server, 'maintenance/status', {}, 500).catch(() => undefined)),
  );

/** After a kill, the others still name the dead leader for a while. Only a leader that names itself is one. */
export async function leaderOf(site: RunEnvironment): Promise<number | null> {
  const found = (await statusesOf(site)).findIndex(
    (each) => each?.leader && each.leader === each.header.member_id,
  );
  return found < 0 ? null : servers[found]!;
}

export const open: Open = (site, processes) => {
  const running = openServers(site, processes, (server) => commandOf(site, server));
  const leader = () => leaderOf(site);
  const revisions = async () => (await statusesOf(site)).map((each) => Number(each?.header.revision ?? 0));
  let asked = 1;

  return {
    leader,
    async start(server) {
      const started = server === undefined ? servers : [server];
      started.forEach(running.start);
      await until('a leader', leader);
      const goal = Math.max(...(await revisions()));
      await until('the server to catch up', async () =>
        (await revisions()).every((revision, nth) => revision >= goal || !started.includes(servers[nth]!)),
      );
    },
    async append(entry) {
      const key = base64(`${prefix}${entry.id}`);
      const server = asked;
      try {
        // Only the first attempt writes the key. If it exists, the log has the command already.
        await call(site, server, 'kv/txn', {
          compare: [{ key, target: 'CREATE', result: 'EQUAL', create_revision: '0' }],
          success: [{ request_put: { key, value: base64(JSON.stringify(entry)) } }],
        });
      } catch (error) {
        if (asked === server) asked = after(server);
        throw error;
      }
    },
    kill: running.kill,
    stop: running.stop,
  };
};

interface Watched {
  readonly result?: {
    readonly events?: readonly { readonly kv: { readonly mod_revision: string; readonly value: string } }[];
  };
}

export const subscribe: Subscribe = async (site, replica, onEntry) => {
  let next = 1;
  /** Reads the answers of a server, one JSON text in each line, until the server dies. */
  const watch = async (server: number, begun: () => void) => {
    const answer = await post(site, server, 'watch', { create_request: { ...all, start_revision: next } });
    for await (const line of createInterface({ input: answer })) {
      begun();
      for (const { kv } of (JSON.parse(line) as Watched).result?.events ?? []) {
        next = Number(kv.mod_revision) + 1;
        onEntry(Number(kv.mod_revision), JSON.parse(Buffer.from(kv.value, 'base64').toString()) as Entry);
      }
    }
  };
  await new Promise<void>((begun) => {
    void (async () => {
      for (let server = replica; ; server = after(server)) {
        await watch(server, begun).catch(() => {});
        await pause(100);
      }
    })();
  });
};

/** Asks a server. @throws Error if it refuses, or does not answer in time */
export async function call<Answer>(
  site: RunEnvironment,
  server: number,
  path: string,
  body: object,
  timeout = 5_000,
): Promise<Answer> {
  const answer = await post(site, server, path, body, timeout);
  const content = await text(answer);
  if (answer.statusCode !== 200) throw new Error(`etcd responded with ${answer.statusCode}: ${content}`);
  return JSON.parse(content) as Answer;
}

/** With `fetch`, each command would need three times the work. */
const agent = new Agent({ keepAlive: true });

const post = (
  site: RunEnvironment,
  server: number,
  path: string,
  body: object,
  timeout?: number,
): Promise<IncomingMessage> =>
  new Promise((resolve, reject) => {
    const options = { method: 'POST', agent, timeout };
    const asking = request(`${clientUrl(site, server)}/v3/${path}`, options, resolve);
    asking.on('timeout', () => asking.destroy(new Error('etcd isn’t responding.')));
    asking.on('error', reject);
    asking.end(JSON.stringify(body));
  });

const clientUrl = (site: RunEnvironment, server: number) => `http://127.0.0.1:${portOf(site, server)}`;
const peerUrl = (site: RunEnvironment, server: number) => `http://127.0.0.1:${portOf(site, server, 1)}`;
const after = (server: number) => 1 + (server % servers.length);

function base64(text: string): string {
  return Buffer.from(text).toString('base64');
}
