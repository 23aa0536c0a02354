/**
 * Tests each sample several times, and prints a table: `node --import tsx print-results-table.ts [runs] [name filters]`, after
 * `./prepare` and `npm run build` in the folder above.
 */
import { spawnSync } from 'node:child_process';

const samples: Readonly<Record<string, string>> = {
  wallet: 'check-then-act race',
  repaired: '',
  'sqlite no-id': 'no deduplication',
  'sqlite id-in-memory': 'keys only in memory',
  'sqlite two-transactions': 'balance committed before the key',
  'sqlite right': '',
  'postgres id-then-money': 'key committed before the balance',
  'postgres look-then-write': 'check-then-act race',
  'postgres lock-in-process': 'process-local lock',
  'postgres cached-balance': 'a balance cached for a second',
  'postgres cache-in-each': 'a cache in each instance',
  'postgres read-add-write': 'lost update',
  'postgres worker': 'a worker with two transactions',
  'postgres worker-right': '',
  'postgres provider': 'a new key for each charge',
  'postgres provider-right': '',
  'postgres right': '',
  'python webhook': 'check-then-act race',
  'python points': 'writes half a second later',
  'python locked': '',
  flask: 'check-then-act race',
  java: 'process-local lock',
  go: '',
  express: '',
};

const [, , times = '1', ...words] = process.argv;
console.log(
  '| sample | bug | correct verdicts | found by | seconds: median, worst |\n| --- | --- | --- | --- | --- |',
);
for (const [sample, fault] of Object.entries(samples)) {
  if (!words.every((word) => sample.includes(word))) continue;
  const runs = Array.from({ length: Number(times) }, () => {
    const startedAt = performance.now();
    const { status, stdout, stderr } = spawnSync(process.execPath, ['../lockstep-mine.mjs', 'mine.mjs'], {
      cwd: import.meta.dirname,
      env: { ...process.env, SAMPLE: sample },
      encoding: 'utf8',
    });
    const isCorrect = status === (fault ? 1 : 0);
    if (!isCorrect) console.error(`${sample}: code ${status}\n${stdout}${stderr}`);
    const by = /--only (\S+)$/m.exec(stdout)?.[1] ?? '';
    return { isCorrect, by, seconds: (performance.now() - startedAt) / 1_000 };
  });
  const seconds = runs.map((run) => run.seconds).toSorted((one, other) => one - other);
  const cells = [
    sample,
    fault || '**none**',
    `${runs.filter(({ isCorrect }) => isCorrect).length} of ${runs.length}`,
    [...new Set(runs.map(({ by }) => by))].join(', '),
    `${seconds[Math.floor(seconds.length / 2)]!.toFixed(1)}, ${seconds.at(-1)!.toFixed(1)}`,
  ];
  console.log(`| ${cells.join(' | ')} |`);
}
