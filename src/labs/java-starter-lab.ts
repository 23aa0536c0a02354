/** `npm run lab -- aeron-java`: runs the demo of the Java starter project, in a temporary copy. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { createInterface } from 'node:readline';
import { stripVTControlCharacters } from 'node:util';
import { readStarterProject } from '../lib/node/starter-project.ts';
import { ensureWorkFolder } from '../lib/node/work-folder.ts';
import { javaHomeOf, jdk, maven, prerequisitePath } from './prerequisites.ts';
import { startProcessSupervisor } from './process-supervisor.ts';
import { createRunEnvironment } from './run-environment.ts';

/**
 * @param megabytes the disk space that the run needs
 * @param keep whether to keep the copy, which has the members' logs
 * @returns true if the demo passed
 */
export async function runJavaStarterLab(
  { megabytes, keep }: { readonly megabytes: number; readonly keep: boolean },
  print: (line: string) => void,
): Promise<boolean> {
  const { folder } = await createRunEnvironment(ensureWorkFolder('labs'), megabytes);
  const processes = startProcessSupervisor(keep ? undefined : folder, () => {});
  try {
    for (const [path, data] of readStarterProject()) {
      mkdirSync(dirname(`${folder}/${path}`), { recursive: true });
      writeFileSync(`${folder}/${path}`, data);
    }
    if (keep) print(`The copy of the project is in ${folder}.`);
    print('Building the project. The first time, Maven downloads its dependencies, which can take minutes.');
    if (!(await runMaven('test'))) {
      print(
        'The build failed. If Maven couldn’t download something, check your connection and run it again.',
      );
      return false;
    }
    print('Running the demo, which takes about half a minute.');
    const passed = await runMaven('exec:exec@demo');
    if (!passed && !keep) print('To keep the members’ logs, run: npm run lab -- aeron-java --keep');
    return passed;
  } finally {
    await processes.end();
  }

  async function runMaven(goal: string): Promise<boolean> {
    const isWindows = process.platform === 'win32';
    const command = prerequisitePath(maven);
    const child = spawn(isWindows ? `"${command}"` : command, ['--quiet', '--batch-mode', goal], {
      cwd: folder,
      env: { ...process.env, JAVA_HOME: javaHomeOf(prerequisitePath(jdk)) },
      stdio: ['ignore', 'pipe', 'pipe'],
      // A process group of its own, so that the supervisor also ends the demo and its members.
      detached: !isWindows,
      shell: isWindows,
    });
    processes.supervise(child);
    for (const input of [child.stdout, child.stderr]) {
      let isMuted = false;
      createInterface({ input }).on('line', (raw) => {
        const line = stripVTControlCharacters(raw);
        // The demo explains its own failure. Maven then adds a stack trace about the exit code.
        isMuted ||= line.startsWith('[ERROR] Command execution failed');
        if (line !== '' && !isMuted) print(line);
      });
    }
    const [code] = await once(child, 'close');
    return code === 0;
  }
}
