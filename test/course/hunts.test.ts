import { describe, expect, it } from 'vitest';
import { hunts } from '../../src/systems/raft/hunts/index.ts';
import { minServers, serverIdsForCount } from '../../src/systems/raft/variant.ts';
import { readHuntBug } from '../../src/plugins/exercises/exercise-sources.ts';
import { exerciseIds } from '../../src/catalogue/catalogue.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { importPatchedHunts, countInRaftSource } from './patched-hunts.ts';
import { hardHunts, solutionOf, countChanceSolutions, solves } from './hunts.ts';
import { cachedTest } from './cached.ts';

/** Fewer than one in 20 of this many random scenarios may solve a hard hunt. */
const tries = 200;
const maxChanceSolutions = tries / 20 - 1;

it('every hunt is an exercise', () => {
  const ids = exerciseIds(repoRoot).filter((id) => id.startsWith('hunts/'));
  expect(hunts.map(({ name }) => `hunts/${name}`).toSorted()).toEqual(ids);
  expect(hunts).toHaveLength(12);
});

describe.each(hunts)('the hunt $name', { tags: 'sampled' }, (hunt) => {
  it('is solved by its reference scenario, which has no unnecessary line', () => {
    const lines = solutionOf(hunt).split('\n');
    const isCommand = (line: string) => !/^(#|system|until|$)/.test(line);
    expect(solves(hunt, lines.join('\n'))).toBe(true);
    const shorter = lines.flatMap((line, at) => (isCommand(line) ? [lines.toSpliced(at, 1)] : []));
    expect(shorter.length).toBeGreaterThan(0);
    for (const text of shorter) expect(solves(hunt, text.join('\n')), text.join('\n')).toBe(false);
  });

  it('is solved by its reference scenario while forty clients wait, each with another command for the same key', () => {
    const waiting = Array.from({ length: 40 }, (_, index) => `w${index}`);
    const servers = hunt.cluster.servers ?? serverIdsForCount(minServers);
    const lines = [
      `partition ${servers.join(' ')} | ${waiting.join(' ')}`,
      ...waiting.map((client, index) => `client ${client} sends add x ${1_000 + index} to n1`),
      solutionOf(hunt).replace(/^system .*$/m, ''),
    ];
    expect(solves(hunt, lines.join('\n'))).toBe(true);
  });

  it('has exactly one suspect line that causes the violation', async () => {
    const { decisions } = readHuntBug(`hunts/${hunt.name}`);
    const changed = decisions.filter(({ correct }) => correct !== undefined);
    const harmless = decisions.filter(({ because }) => because !== undefined);
    const [wrong, ...others] = decisions.filter((each) => !harmless.includes(each));
    expect(others).toEqual([]);
    expect(changed).toContain(wrong);
    for (const { correct } of changed) expect(countInRaftSource(correct!), correct).toBe(1);
    for (const { code } of decisions.filter((each) => !changed.includes(each)))
      expect(countInRaftSource(code), code).toBeGreaterThan(0);

    const repaired = async (servers: typeof decisions) => {
      const { huntNamed, runHunt: judge } = await importPatchedHunts(servers);
      const judged = judge(huntNamed(hunt.name), solutionOf(hunt));
      return 'repaired' in judged && judged.repaired.checkResult.kind;
    };
    const sources = ['test/course/hunts.test.ts', `test/exercises/hunts/${hunt.name}`];
    await cachedTest(`hunt-decision-${hunt.name}`, sources, async () => {
      expect(await repaired(changed)).toBe('violated');
      expect(await repaired(changed.filter((each) => each !== wrong))).toBe('ok');
    });
  });

  it('is not solved by an empty scenario', () => {
    expect(solves(hunt, 'until 2s')).toBe(false);
  });

  it.runIf(hardHunts.includes(hunt))('is not solved by chance', () =>
    cachedTest(`hunt-${hunt.name}`, ['test/course/hunts.test.ts', `test/exercises/hunts/${hunt.name}`], () =>
      expect(countChanceSolutions(hunt, tries)).toBeLessThanOrEqual(maxChanceSolutions),
    ),
  );
});
