import { beforeAll, expect, it } from 'vitest';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { readText } from '../../src/lib/node/read-text.ts';
import { openWorkerPool, type WorkerPool } from '../../src/grading/sandbox/process/worker-pool.ts';
import { formatConsoleOutput } from '../../src/grading/sandbox/format-console-output.ts';

/** The last lesson of chapter 5 has a table that was copied by hand from its example's output. */
const folder = `${repoRoot}/docs/05-events/09-choosing-an-event-architecture`;
const rows = [...readText(`${folder}/index.mdx`).matchAll(/^\|(.*)\|$/gm)].map(([, row]) =>
  row!.split('|').map((cell) => cell.replaceAll('**', '').trim()),
);

let workers: WorkerPool;
beforeAll(async () => {
  workers = await openWorkerPool();
});

interface Shop {
  readonly name: string;
  readonly city: string;
  readonly wait: string;
  readonly deletedBy: string;
}

async function measure(movesAfter: number): Promise<Shop[]> {
  const code = readText(`${folder}/main.ts`).replace(/movesAfter = \d+/, `movesAfter = ${movesAfter}`);
  const printed = formatConsoleOutput(await workers.run({ '/main.ts': code }, '/main.ts'));
  const shops = printed.matchAll(/^(\S+): to (\w+), .*\n.*: (\d+ ms)\n.*: (.*)$/gm);
  return [...shops].map(([, name, city, wait, deletedBy]) => ({
    name: name === 'cqrs' ? 'CQRS' : name!.replace('-', ' '),
    city: city!,
    wait: wait!,
    deletedBy: deletedBy!,
  }));
}

it('the lesson’s table matches the output of its example', async () => {
  for (const { name, city, wait, deletedBy } of await measure(15)) {
    const row = rows.find(([first]) => first!.toLowerCase().startsWith(name.toLowerCase()));
    expect(row?.slice(1), name).toEqual([city, wait, deletedBy]);
  }
});

it.each([
  [40, ['carried state', 'command sourcing', 'event sourcing']],
  [60, ['CQRS', 'carried state', 'command sourcing', 'event sourcing', 'notification']],
])(
  'if Ana moves after %i ms, the shops that the lesson names send the lamp to Berlin',
  async (movesAfter, to) => {
    const shops = await measure(movesAfter);
    expect(shops.flatMap(({ name, city }) => (city === 'Berlin' ? [name] : [])).toSorted()).toEqual(to);
  },
);
