/** Runs Vitest with the course's configuration, to check that neither a sample nor a filter hides a failure. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { basename } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { repoRoot } from '../../src/lib/node/repo-root.ts';

let folder: string;

beforeAll(() => {
  mkdirSync(`${repoRoot}/.lockstep`, { recursive: true });
  folder = mkdtempSync(`${repoRoot}/.lockstep/selection-`);
  writeFileSync(
    `${folder}/vitest.config.ts`,
    `import { mergeConfig } from 'vitest/config';
     import course from '../../vitest.course.config.ts';
     const config = mergeConfig(course, { test: course.test.projects[1].test });
     Object.assign(config.test, { projects: undefined, include: ['.lockstep/${basename(folder)}/*.test.ts'] });
     export default config;`,
  );
  writeFileSync(
    `${folder}/nested.test.ts`,
    `import { describe, it } from 'vitest';
     it('always', () => console.log('ran always'));
     describe.each([1, 2, 3, 4, 5])('%i', { tags: 'sampled' }, (group) => {
       it.concurrent.each([1, 2, 3, 4, 5])('%i', { tags: 'sampled' }, (item) => console.log('ran ' + group + item));
     });`,
  );
  writeFileSync(
    `${folder}/content.test.ts`,
    `import { it } from 'vitest';
     import { describeContent } from '../../test/course/describe-content.ts';
     describeContent(['valid', 'broken', 'empty'], async (name) => {
       if (name === 'broken') throw new Error('A file is missing.');
       if (name === 'valid') it.each([{ path: 'folder/'.repeat(20) + 'long-name' }])('$path', () => {});
     });`,
  );
  return () => rmSync(folder, { recursive: true });
});

function run(args: string, sample = '') {
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    ['node_modules/vitest/vitest.mjs', 'run', `--config=${folder}/vitest.config.ts`, ...args.split(' ')],
    { cwd: repoRoot, encoding: 'utf8', env: { ...process.env, LOCKSTEP_SAMPLE: sample, NO_COLOR: '1' } },
  );
  return { status, output: stdout + stderr };
}

// This one isn't sampled, because a broken sampler could skip it.
it('five consecutive samples run every test once, even if its group is sampled too', () => {
  const ran = (sample: string) => {
    const { output } = run('nested', sample);
    expect(output).toContain('ran always');
    return output.match(/ran \d+/g) ?? [];
  };
  const samples = ['13', '14', '15', '16', '17'].map(ran);
  expect(samples.map(({ length }) => length)).toEqual([5, 5, 5, 5, 5]);
  expect(samples.flat().sort()).toEqual(ran('').sort());
});

it('rejects a sample that isn’t a number', { tags: 'sampled' }, () => {
  expect(run('nested', 'fifth')).toEqual({
    status: 1,
    output: expect.stringContaining('must be an integer'),
  });
});

it.each([
  ['content -t broken', 1, /broken > can be loaded\s+A file is missing/],
  ['content -t long-name|empty', 0, /Tests +1 passed/],
  ['content -t empty', 1, /No test ran/],
  ['content -t misspelled', 1, /No test ran/],
  ['nested misspelled', 1, /No test file has “misspelled”/],
])('the filter “%s” exits with %i', { tags: 'sampled' }, (args, status, message) => {
  expect(run(args)).toEqual({ status, output: expect.stringMatching(message) });
});
