import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { cp } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { expect, it, onTestFinished } from 'vitest';
import { grade } from '../../../scripts/grade.ts';
import { readStub } from '../../catalogue/catalogue.ts';
import { repoRoot } from '../../lib/node/repo-root.ts';
import { describeLeftoverFiles, rejectLeftoverNames } from './leftover-files.ts';
import { hasGit } from '../../../test/machine-probes.ts';

const renamed = '  exercises/fixture/first.ts is now exercises/fixture/ship.ts\n';

/** A course whose only exercise has been renamed twice. */
async function setUp() {
  const root = mkdtempSync(`${tmpdir()}/lockstep-leftover-`);
  onTestFinished(() => rmSync(root, { recursive: true, force: true }));
  const git = (...args: string[]) =>
    execFileSync(
      'git',
      ['-c', 'user.name=Ana', '-c', 'user.email=ana@example.com', '-c', 'commit.gpgSign=false', ...args],
      { cwd: root, stdio: 'pipe' },
    );
  const write = (name: string, text = '// mine\n') =>
    writeFileSync(`${root}/exercises/fixture/${name}`, text);
  const tests = 'test/exercises/fixture/ship';
  await cp(`${repoRoot}/test/course/fixture/${tests}`, `${root}/${tests}`, { recursive: true });
  mkdirSync(`${root}/docs`);
  git('init');
  for (const name of ['first.ts', 'second.ts', 'ship.ts']) {
    rmSync(`${root}/exercises`, { recursive: true, force: true });
    mkdirSync(`${root}/exercises/fixture`, { recursive: true });
    write(name, readStub('fixture/ship', root));
    git('add', '--all');
    git('commit', '--message', name);
  }
  return { root, write };
}

it.runIf(hasGit())('lists the files that npm test doesn’t grade, with their new paths', async () => {
  const { root, write } = await setUp();
  for (const name of ['notes.md', 'ship.saved-1.txt']) write(name);
  expect(describeLeftoverFiles(root)).toBeUndefined();
  for (const name of ['first.ts', 'removed.ts']) write(name);
  expect((await grade({}, root)).scoreboard).toContain(`${renamed}  exercises/fixture/removed.ts\n`);
});

it.runIf(hasGit())('explains an old name on the command line', async () => {
  const { root, write } = await setUp();
  write('first.ts');
  for (const word of ['first', 'fixture/first', 'exercises/fixture/first.ts'])
    expect(() => rejectLeftoverNames([word], root)).toThrow(renamed);
  expect(() => rejectLeftoverNames(['fixture', 'ship', 'typo'], root)).not.toThrow();
});
