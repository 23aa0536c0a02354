import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { restoreNpmOptions } from '../../scripts/npm-options.ts';
import { labCliSpec } from '../../src/labs/options.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';

const options = {
  ...labCliSpec.options,
  'no-open': { type: 'boolean' },
  json: { type: 'string', placeholder: '[file]' },
} as const;

it.each([
  ['raft', { npm_config_keep: 'true' }, 'raft --keep'],
  ['raft', { npm_config_keep: '' }, 'raft'],
  ['raft', { npm_config_open: '' }, 'raft --no-open'],
  ['raft', { npm_config_json: 'true' }, 'raft --json'],
  ['raft', { npm_config_times: '3' }, 'raft --times 3'],
  ['raft', { npm_config_times: '' }, 'raft'],
  ['raft --times=2', { npm_config_times: '3' }, 'raft --times=2'],
  ['900 etcd', { npm_config_slow_disk: 'true' }, 'etcd --slow-disk 900'],
  [
    'raft 3 majority',
    { npm_config_times: 'true', npm_config_kill: 'true' },
    'raft --kill majority --times 3',
  ],
])('restores “%s” with %o', (args, variables, expected) => {
  const env = { ...variables };
  expect(restoreNpmOptions(options, args.split(' '), env).join(' ')).toBe(expected);
  expect(env).toEqual({});
});

it.each(['raft', 'raft 3', 'raft 3 5000'])('doesn’t guess two values from “%s”', (args) => {
  const env = { npm_config_times: 'true', npm_config_commands: 'true' };
  expect(() => restoreNpmOptions(options, args.split(' '), env)).toThrow('type npm.cmd');
});

// These commands are invalid on purpose: the message shows which options arrived, and nothing is changed.
it.each([
  ['grade --core --all', '--core and --all choose different paths'],
  ['lab raft --times 99', 'from 1 to 20, not “99”'],
  ['new exercise state-machines/a --lesson missing', 'has no lesson “missing”'],
  ['progress "docs/cour*.json"', 'course.json'],
])('understands npm run %s, as PowerShell passes it', (line, message) => {
  expect(
    spawnSync(`npm run --silent ${line}`, { cwd: repoRoot, shell: true, encoding: 'utf8' }).stderr,
  ).toContain(message);
});
