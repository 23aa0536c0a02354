import { expect, it } from 'vitest';
import { commandOf } from './commands.ts';
import { createReplica } from './replica.ts';
import { run, victimsOf, type Plan } from './run.ts';
import { memoryEngine } from './testing.ts';
import { checkReplicas } from './verdict.ts';

/** Three replicas of a machine that counts, on an engine in memory. */
async function runInMemory(plan: Partial<Plan>, lostAnswers = 0) {
  const { engine, follow, loseAnswers } = memoryEngine();
  const replicas = [1, 2, 3].map(() => {
    let count = 0;
    return createReplica(async (commands) =>
      commands.map(() => ({ outcome: 'done', state: String(++count) })),
    );
  });
  for (const { onEntry } of replicas) follow(onEntry);
  loseAnswers(lostAnswers);
  const told: string[] = [];
  const finished = await run(
    engine,
    { upTo: (id) => Promise.all(replicas.map((replica) => replica.upTo(id))) },
    commandOf,
    { commands: 400, kill: 'leader', times: 1, ...plan },
    (sentence) => told.push(sentence),
    50,
  );
  return {
    ...finished,
    told,
    verdict: checkReplicas(
      finished.acknowledged.map(({ id }) => id),
      finished.histories,
    ),
  };
}

const flawless = { lost: 0, doubled: 0, difference: undefined };

it('kills the leader half-way, and starts it again', async () => {
  const { acknowledged, happenings, verdict } = await runInMemory({});
  expect(acknowledged).toHaveLength(400);
  expect(verdict).toEqual(flawless);
  expect(happenings.map(({ kind }) => kind)).toEqual(['lead', 'kill', 'lead', 'start', 'level']);
  const killed = happenings[1]!.at;
  const before = acknowledged.filter(({ at }) => at < killed).length;
  expect(before).toBeGreaterThanOrEqual(200);
  expect(before).toBeLessThan(400);
});

it('kills as many times as it is told', async () => {
  const { happenings } = await runInMemory({ kill: 'follower', times: 3 });
  expect(happenings.filter(({ kind }) => kind === 'kill')).toHaveLength(3);
});

it('says that nothing is acknowledged without a majority, and continues after it', async () => {
  const { acknowledged, told, verdict } = await runInMemory({ kill: 'majority' });
  expect(told[0]).toMatch(/^\d+ commands acknowledged so far\. Killed n2 \(the leader\) and n1\.$/);
  expect(told).toContain(
    'Nothing was acknowledged for 0.1 s: only 1 of 3 servers is running, and a majority is 2.',
  );
  expect(acknowledged).toHaveLength(400);
  expect(verdict).toEqual(flawless);
});

it('sends a command again if nobody answers, and the replicas apply it once', async () => {
  const { histories, verdict } = await runInMemory({}, 7);
  expect(histories.map(({ repeated }) => repeated)).toEqual([7, 7, 7]);
  expect(verdict).toEqual(flawless);
});

it('chooses whom to kill', () => {
  expect(victimsOf('leader', 2)).toEqual([2]);
  expect(victimsOf('follower', 2)).toEqual([1]);
  expect(victimsOf('majority', 2)).toEqual([2, 1]);
  expect(victimsOf('all', 2)).toEqual([1, 2, 3]);
});
