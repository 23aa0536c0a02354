import { expect, it } from 'vitest';
import { accountCommandOf } from './account-commands.ts';
import { createReplica } from './replica.ts';
import { runWithFaults, serversToKill, type FaultPlan } from './run-with-faults.ts';
import { memoryEngine } from './memory-engine.ts';
import { checkReplicas } from './check-replicas.ts';

/** Runs three replicas of a counter on an in-memory engine. */
async function runInMemory(plan: Partial<FaultPlan>, droppedAcks = 0) {
  const { engine, follow, dropAcks } = memoryEngine();
  const replicas = [1, 2, 3].map(() => {
    let count = 0;
    return createReplica(async (commands) =>
      commands.map(() => ({ outcome: 'done', state: String(++count) })),
    );
  });
  for (const { onEntry } of replicas) follow(onEntry);
  dropAcks(droppedAcks);
  const printed: string[] = [];
  const finished = await runWithFaults(
    engine,
    (id) => Promise.all(replicas.map((replica) => replica.upTo(id))),
    accountCommandOf,
    { commands: 400, kill: 'leader', times: 1, ...plan },
    (line) => printed.push(line),
    50,
  );
  return {
    ...finished,
    printed,
    verdict: checkReplicas(
      finished.acknowledged.map(({ id }) => id),
      finished.histories,
    ),
  };
}

const noViolations = { lost: 0, appliedTwice: 0, difference: undefined };

it('kills the leader halfway through, and restarts it', async () => {
  const { acknowledged, serverEvents, verdict } = await runInMemory({});
  expect(acknowledged).toHaveLength(400);
  expect(verdict).toEqual(noViolations);
  expect(serverEvents.map(({ kind }) => kind)).toEqual(['lead', 'kill', 'lead', 'start', 'caught-up']);
  const killed = serverEvents[1]!.at;
  const before = acknowledged.filter(({ at }) => at < killed).length;
  expect(before).toBeGreaterThanOrEqual(200);
  expect(before).toBeLessThan(400);
});

it('kills the requested number of times', async () => {
  const { serverEvents } = await runInMemory({ kill: 'follower', times: 3 });
  expect(serverEvents.filter(({ kind }) => kind === 'kill')).toHaveLength(3);
});

it('says that nothing is acknowledged without a majority, and continues after it', async () => {
  const { acknowledged, printed, verdict } = await runInMemory({ kill: 'majority' });
  expect(printed[0]).toMatch(/^\d+ commands acknowledged so far\. Killed n2 \(the leader\) and n1\.$/);
  expect(printed).toContain(
    'Nothing was acknowledged for 0.1 s: only 1 of 3 servers is running, and a majority is 2.',
  );
  expect(acknowledged).toHaveLength(400);
  expect(verdict).toEqual(noViolations);
});

it('retries a command whose acknowledgment is lost, and the replicas apply it once', async () => {
  const { histories, verdict } = await runInMemory({}, 7);
  expect(histories.map(({ loggedTwice }) => loggedTwice)).toEqual([7, 7, 7]);
  expect(verdict).toEqual(noViolations);
});

it('chooses which servers to kill', () => {
  expect(serversToKill('leader', 2)).toEqual([2]);
  expect(serversToKill('follower', 2)).toEqual([1]);
  expect(serversToKill('majority', 2)).toEqual([2, 1]);
  expect(serversToKill('all', 2)).toEqual([1, 2, 3]);
});
