import { expect, it } from 'vitest';
import { openClient } from './client.ts';
import { listen } from './network.ts';
import type { FromServer, Reply, ToServer } from './protocol.ts';

type Request = ToServer & { readonly kind: 'request' };

/** Servers that always give the same reply, and the requests that they have received. */
async function start(replies: Readonly<Record<string, Reply>>) {
  const asked: string[] = [];
  const servers = await Promise.all(
    Object.entries(replies).map(async ([name, reply]) => {
      const server = await listen(0, (value, from) => {
        const { client, request, command } = value as Request;
        asked.push(`${name} #${request} ${command}`);
        from.send({ kind: 'reply', client, request, reply } satisfies FromServer);
      });
      return { name, ...server };
    }),
  );
  const client = openClient(servers);
  return {
    asked,
    client,
    close() {
      client.close();
      for (const server of servers) server.close();
    },
  };
}

const done: Reply = { kind: 'done', output: 1 };
const notLeader = (leader: string | null): Reply => ({ kind: 'not-leader', leader });

it('the client finds the leader, and sends it the request with the same number', async () => {
  const { asked, client, close } = await start({ n1: notLeader(null), n2: notLeader('n3'), n3: done });
  await client.ask('"a"');
  expect(new Set(asked.map((each) => each.slice(3)))).toEqual(new Set(['#1 ["a"]']));
  const before = asked.length;
  await client.ask('"b"');
  expect(asked.slice(before)).toEqual(['n3 #2 ["b"]']);
  close();
});

it('the client puts all commands that wait into one request', async () => {
  const { asked, client, close } = await start({ n1: done });
  await Promise.all(['1', '2', '3'].map(client.ask));
  expect(new Set(asked)).toEqual(new Set(['n1 #1 [1,2,3]']));
  close();
});
