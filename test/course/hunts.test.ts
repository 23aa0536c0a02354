import { describe, expect, it } from 'vitest';
import { hunts } from '../../src/systems/raft/hunts/index.ts';
import { minServers, serversOf } from '../../src/systems/raft/variant.ts';
import { readHuntBug } from '../../src/plugins/exercise-sources.ts';
import { exerciseIds } from '../../src/grading/cli/catalogue.ts';
import { root } from '../../src/lib/node/repo-root.ts';
import { huntsWith, timesInServers } from './decisions.ts';
import { hardHunts, solutionOf, solvedByChance, solves } from './hunts.ts';
import { cachedTest } from './cached.ts';

/** How many random scenarios are tried, and how many of them may solve a hunt: fewer than one of twenty. */
const tries = 200;
const most = tries / 20 - 1;

it('every hunt is an exercise', () => {
  const ids = exerciseIds(root).filter((id) => id.startsWith('hunts/'));
  expect(hunts.map(({ name }) => `hunts/${name}`).toSorted()).toEqual(ids);
  expect(hunts).toHaveLength(12);
});

describe.each(hunts)('the hunt $name', (hunt) => {
  it('is solved by its story, and not by a part of it', () => {
    const story = solutionOf(hunt).split('\n');
    const isCommand = (line: string) => !/^(#|system|until|$)/.test(line);
    expect(solves(hunt, story.join('\n'))).toBe(true);
    const shorter = story.flatMap((line, at) => (isCommand(line) ? [story.toSpliced(at, 1)] : []));
    expect(shorter.length).toBeGreaterThan(0);
    for (const text of shorter) expect(solves(hunt, text.join('\n')), text.join('\n')).toBe(false);
  });

  it('is solved by its story while forty clients wait, each with another command for the same key', () => {
    const waiting = Array.from({ length: 40 }, (_, nth) => `w${nth}`);
    const servers = hunt.cluster.servers ?? serversOf(minServers);
    const story = [
      `partition ${servers.join(' ')} | ${waiting.join(' ')}`,
      ...waiting.map((client, nth) => `client ${client} sends add x ${1_000 + nth} to n1`),
      solutionOf(hunt).replace(/^system .*$/m, ''),
    ];
    expect(solves(hunt, story.join('\n'))).toBe(true);
  });

  it('asks which decision was wrong, and the wrong line alone breaks the promise', async () => {
    const { decisions } = readHuntBug(`hunts/${hunt.name}`);
    const changed = decisions.filter(({ correct }) => correct !== undefined);
    const right = decisions.filter(({ because }) => because !== undefined);
    const [wrong, ...others] = decisions.filter((each) => !right.includes(each));
    expect(others).toEqual([]);
    expect(changed).toContain(wrong);
    for (const { correct } of changed) expect(timesInServers(correct!), correct).toBe(1);
    for (const { code } of decisions.filter((each) => !changed.includes(each)))
      expect(timesInServers(code), code).toBeGreaterThan(0);

    const repaired = async (servers: typeof decisions) => {
      const { huntNamed, runHunt: judge } = await huntsWith(servers);
      const judged = judge(huntNamed(hunt.name), solutionOf(hunt));
      return 'repaired' in judged && judged.repaired.judgement.kind;
    };
    const sources = ['test/course/hunts.test.ts', `test/exercises/hunts/${hunt.name}`];
    await cachedTest(`hunt-decision-${hunt.name}`, sources, async () => {
      expect(await repaired(changed)).toBe('broken');
      expect(await repaired(changed.filter((each) => each !== wrong))).toBe('kept');
    });
  });

  it('is not solved by an empty scenario', () => {
    expect(solves(hunt, 'until 2s')).toBe(false);
  });

  it.runIf(hardHunts.includes(hunt))('is not solved by chance', () =>
    cachedTest(`hunt-${hunt.name}`, ['test/course/hunts.test.ts', `test/exercises/hunts/${hunt.name}`], () =>
      expect(solvedByChance(hunt, tries)).toBeLessThanOrEqual(most),
    ),
  );
});
