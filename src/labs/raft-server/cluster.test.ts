import { describe, expect, it } from 'vitest';
import { raftServer } from '../../systems/raft/index.ts';
import { textLogMachine, textLogEntriesAfter } from './text-log-machine.ts';
import type { RaftProgram } from './sandbox-handlers.ts';
import type { DurableStorage } from './storage.ts';
import { createSimulatedHosts } from './simulated-hosts.ts';

const nodes = ['n1', 'n2', 'n3'];
/** Frequent snapshots replace most of the disk’s content. */
const program = raftServer(textLogMachine, { snapshotAfter: 5 }) as unknown as RaftProgram;

/** Cuts the power to all servers repeatedly while a client sends commands one at a time. */
async function run(seed: number, wrapStorage?: (storage: DurableStorage) => DurableStorage) {
  let acknowledged = 0;
  let isOver = false;
  const sendNext = (to: string) =>
    computers.request(to, 'c', acknowledged + 1, `command ${acknowledged + 1}`);
  const computers = createSimulatedHosts({
    seed,
    nodes,
    program,
    wrapStorage,
    onReply(from, _client, request, reply) {
      if (reply.kind !== 'done' || request !== acknowledged + 1) return;
      acknowledged += 1;
      if (!isOver) sendNext(from);
    },
  });
  for (let at = 0, turn = 0; at < 7_000; at += 100) computers.after(at, () => sendNext(nodes[turn++ % 3]!));
  for (let at = 1_000; at < 6_000; at += 1_000)
    for (const node of nodes) {
      computers.after(at, () => computers.crash(node));
      computers.after(at + 100, () => computers.start(node));
    }
  computers.after(7_000, () => (isOver = true));
  await computers.run(8_000);
  const expectedLog = Array.from({ length: acknowledged }, (_, n) => `command ${n + 1}`);
  const logs = nodes.map((node) => textLogEntriesAfter(computers.state(node).machine, 0));
  return {
    acknowledged,
    isWhole: logs.every((log) => log.slice(0, acknowledged).join() === expectedLog.join()),
  };
}

const seeds = [1, 2, 3, 4];

describe('servers whose power fails during their writes', () => {
  it('keep every acknowledged command, once and in order', async () => {
    for (const seed of seeds) {
      const { acknowledged, isWhole } = await run(seed);
      expect(acknowledged).toBeGreaterThan(10);
      expect(isWhole).toBe(true);
    }
  });

  it('lose some if a host does not wait for its disk', async () => {
    const withoutSync = (storage: DurableStorage): DurableStorage => ({
      ...storage,
      sync(done) {
        storage.sync(() => {});
        done();
      },
    });
    const runs = [];
    for (const seed of seeds) runs.push(await run(seed, withoutSync));
    expect(runs.some(({ isWhole }) => !isWhole)).toBe(true);
  });
});
