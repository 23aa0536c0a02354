import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { repoRoot } from '../../src/lib/node/repo-root.ts';

/** Runs `npm start` with a stand-in for Docusaurus, which prints its arguments and then runs `code`. */
function start(code: string) {
  const cwd = mkdtempSync(join(tmpdir(), 'lockstep-start-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const bin = join(cwd, 'node_modules/@docusaurus/core/bin');
  mkdirSync(bin, { recursive: true });
  writeFileSync(
    join(bin, 'docusaurus.mjs'),
    `import { writeFileSync, writeSync } from 'node:fs'; writeSync(1, process.argv.slice(2).join(' ') + '\\n'); ${code}`,
  );
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    [`${repoRoot}/scripts/start.js`, '--port', '4000'],
    { cwd, encoding: 'utf8', env: { ...process.env, LOCKSTEP_SETTINGS: 'settings.json' } },
  );
  return { status, starts: stdout.trim().split('\n'), stderr };
}

it('starts the dev server again after a native crash, without opening another tab', () => {
  expect(start(`if (!process.argv.includes('--no-open')) process.abort();`)).toMatchObject({
    status: 0,
    starts: ['start --port 4000', 'start --port 4000 --no-open'],
    stderr: expect.stringContaining('The dev server crashed, and is starting again.'),
  });
});

it('gives up on a server that always crashes', () => {
  const { status, starts, stderr } = start('process.abort();');
  expect([status, starts.length]).toEqual([1, 6]);
  expect(stderr).toContain('keeps crashing');
});

it('starts the dev server again when the settings change', () => {
  const code = `if (!process.argv.includes('--no-open')) setInterval(() => writeFileSync('settings.json', ''), 50);`;
  expect(start(code).starts).toEqual(['start --port 4000', 'start --port 4000 --no-open']);
});

it('passes on an ordinary error', () => {
  expect(start('process.exit(3);')).toEqual({ status: 3, starts: ['start --port 4000'], stderr: '' });
});

it.skipIf(process.platform === 'win32')('stops the server when it is stopped itself', () => {
  const code = `process.on('SIGTERM', () => process.exit(7)); setInterval(() => {}, 1000); process.kill(process.ppid);`;
  expect(start(code)).toMatchObject({ status: 7, starts: ['start --port 4000'] });
});

// Windows can't delete the folder while the editing process is in it.
it.skipIf(process.platform === 'win32')('waits for invalid settings to be corrected', () => {
  const edit = `const pid = \${process.ppid}; setInterval(() => { process.kill(pid, 0); fs.writeFileSync('settings.json', ''); }, 2000)`;
  const code = `if (!process.argv.includes('--no-open')) { (await import('node:child_process')).spawn(process.execPath, ['-e', \`${edit}\`], { stdio: 'ignore', detached: true }); process.exit(2); }`;
  expect(start(code)).toMatchObject({
    status: 0,
    starts: expect.arrayContaining(['start --port 4000 --no-open']),
  });
});
