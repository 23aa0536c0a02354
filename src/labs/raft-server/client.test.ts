import { expect, it } from 'vitest';
import { openRaftClient } from './client.ts';
import { listenForFramedValues } from './network.ts';
import type { ServerToClientMessage, RaftServerReply, ServerInboundMessage } from './protocol.ts';

type Request = ServerInboundMessage & { readonly kind: 'request' };

/** Starts servers that each always send the same reply, and records the requests that they receive. */
async function start(replies: Readonly<Record<string, RaftServerReply>>) {
  const received: string[] = [];
  const servers = await Promise.all(
    Object.entries(replies).map(async ([name, reply]) => {
      const server = await listenForFramedValues(0, (value, from) => {
        const { client, request, command } = value as Request;
        received.push(`${name} #${request} ${command}`);
        from.send({ kind: 'reply', client, request, reply } satisfies ServerToClientMessage);
      });
      return { name, ...server };
    }),
  );
  const client = openRaftClient(servers);
  return {
    received,
    client,
    close() {
      client.close();
      for (const server of servers) server.close();
    },
  };
}

const done: RaftServerReply = { kind: 'done', output: 1 };
const notLeader = (leader: string | null): RaftServerReply => ({ kind: 'not-leader', leader });

it('the client finds the leader, and retries with the same sequence number', async () => {
  const { received, client, close } = await start({ n1: notLeader(null), n2: notLeader('n3'), n3: done });
  await client.submit('"a"');
  expect(new Set(received.map((each) => each.slice(3)))).toEqual(new Set(['#1 ["a"]']));
  const before = received.length;
  await client.submit('"b"');
  expect(received.slice(before)).toEqual(['n3 #2 ["b"]']);
  close();
});

it('the client moves on from a server that names itself as the leader', async () => {
  const { client, close } = await start({ n1: notLeader('n1'), n2: done });
  expect(await client.submit('"a"')).toBe(1);
  close();
});

it('the client puts all commands that wait into one request', async () => {
  const { received, client, close } = await start({ n1: done });
  await Promise.all(['1', '2', '3'].map((command) => client.submit(command)));
  expect(new Set(received)).toEqual(new Set(['n1 #1 [1,2,3]']));
  close();
});
