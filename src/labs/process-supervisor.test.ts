import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { expect, it } from 'vitest';
import { repoRoot } from '../lib/node/repo-root.ts';
import { pollUntil } from './wait.ts';

/** Spawns a process that starts a server as a lab does, and then runs the code in `then`. */
function startLab(then: string) {
  const folder = mkdtempSync(`${tmpdir()}/lockstep-lab-`);
  const lab = `
    import { startProcessSupervisor } from '${new URL('./process-supervisor.ts', import.meta.url)}';
    const server = { name: 'n1', folder: ${JSON.stringify(`${folder}/n1`)}, command: process.execPath };
    const processes = startProcessSupervisor(${JSON.stringify(folder)}, (server, how) => {
      console.log(server.name, how);
      processes.end();
    });
    const running = processes.server({ ...server, args: ['--eval', 'setInterval(() => {}, 1000)'] });
    running.start();
    console.log('running');
    ${then}`;
  const child = spawn(process.execPath, ['--import', 'tsx', '--input-type=module', '--eval', lab], {
    cwd: repoRoot,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  return { child, folder };
}

const isRunning = (pid: number) => {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
};

it('ends its servers and deletes their files when the lab is killed', async () => {
  const { child, folder } = startLab('setInterval(() => {}, 1000);');
  await once(child.stdout, 'data');
  const server = Number(readFileSync(`${folder}/n1/server.pid`, 'utf8'));
  expect(isRunning(server)).toBe(true);
  child.kill('SIGKILL');
  await pollUntil('the end of everything', () => !isRunning(server) && !existsSync(folder));
});

it('has ended everything when `end` resolves', async () => {
  const { child, folder } = startLab(`
    const pid = (await import('node:fs')).readFileSync(server.folder + '/server.pid', 'utf8');
    await processes.end();
    console.log(pid);`);
  const [text] = await Promise.all([
    child.stdout.toArray().then((chunks) => chunks.join('')),
    once(child, 'exit'),
  ]);
  const pid = Number(/^\d+$/m.exec(text)![0]);
  expect(isRunning(pid)).toBe(false);
  expect(existsSync(folder)).toBe(false);
});

it('reports a server that exits by itself, but not one that the lab kills', async () => {
  const { child } = startLab(`
    await running.kill();
    const ending = processes.server({ ...server, name: 'n2', args: ['--eval', 'process.exit(3)'] });
    ending.start();`);
  const text = (await child.stdout.toArray()).join('');
  expect(text).toBe('running\nn2 exit code 3\n');
});
