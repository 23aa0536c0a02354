/**
 * Tests each sample several times, and prints a table: `node --import tsx table.ts [times] [words in the names]`, after
 * `./prepare` and `npm run build` in the folder above.
 */
import { spawnSync } from 'node:child_process';

const samples: Readonly<Record<string, string>> = {
  wallet: 'looks, then writes',
  repaired: '',
  'sqlite no-id': 'the id is ignored',
  'sqlite id-in-memory': 'ids only in memory',
  'sqlite two-transactions': 'the money, then the id',
  'sqlite right': '',
  'postgres id-then-money': 'the id, then the money',
  'postgres look-then-write': 'looks, then writes',
  'postgres lock-in-process': 'a lock in the process',
  'postgres cached-balance': 'a balance cached for a second',
  'postgres cache-in-each': 'a cache in each instance',
  'postgres read-add-write': 'reads, adds, writes back',
  'postgres worker': 'a worker with two transactions',
  'postgres worker-right': '',
  'postgres provider': 'a new key for each charge',
  'postgres provider-right': '',
  'postgres right': '',
  'python webhook': 'looks, then writes',
  'python points': 'writes half a second later',
  'python locked': '',
  flask: 'looks, then writes',
  java: 'a lock in the process',
  go: '',
  express: '',
};

const [, , times = '1', ...words] = process.argv;
console.log(
  '| sample | fault | judged rightly | found by | seconds: median, worst |\n| --- | --- | --- | --- | --- |',
);
for (const [sample, fault] of Object.entries(samples)) {
  if (!words.every((word) => sample.includes(word))) continue;
  const runs = Array.from({ length: Number(times) }, () => {
    const began = performance.now();
    const { status, stdout, stderr } = spawnSync(process.execPath, ['../lockstep-mine.mjs', 'mine.mjs'], {
      cwd: import.meta.dirname,
      env: { ...process.env, SAMPLE: sample },
      encoding: 'utf8',
    });
    const isRight = status === (fault ? 1 : 0);
    if (!isRight) console.error(`${sample}: code ${status}\n${stdout}${stderr}`);
    const by = /--only (\S+)$/m.exec(stdout)?.[1] ?? '';
    return { isRight, by, seconds: (performance.now() - began) / 1_000 };
  });
  const seconds = runs.map((run) => run.seconds).toSorted((one, other) => one - other);
  const cells = [
    sample,
    fault || '**none**',
    `${runs.filter(({ isRight }) => isRight).length} of ${runs.length}`,
    [...new Set(runs.map(({ by }) => by))].join(', '),
    `${seconds[Math.floor(seconds.length / 2)]!.toFixed(1)}, ${seconds.at(-1)!.toFixed(1)}`,
  ];
  console.log(`| ${cells.join(' | ')} |`);
}
