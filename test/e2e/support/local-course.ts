import { mkdirSync, symlinkSync } from 'node:fs';
import { basename } from 'node:path';
import { copyCourse, freePort, script, type RunningCommand } from '../../course-copy.ts';
import { basePath, buildFolder } from './paths.ts';

/** A learner's clone. It already has the build that the other tests use, so `npm start` doesn't build again. */
export async function createLocalCourse(port?: number) {
  const copy = await copyCourse();
  mkdirSync(`${copy.root}/.lockstep/start`, { recursive: true });
  symlinkSync(buildFolder, `${copy.root}/.lockstep/start/${basename(buildFolder)}`, 'junction');
  port ??= await freePort();
  let server: RunningCommand | undefined;
  return {
    ...copy,
    port,
    url: `http://localhost:${port}${basePath}`,
    /** Runs `npm start`, and waits until it serves the course. */
    async start(): Promise<void> {
      server = copy.run(script('start', '--no-open', '--port', `${port}`));
      if ((await server.printed('Ctrl+C')).includes('Building')) throw new Error('npm start built again.');
    },
    stop: async () => void (await server?.stop()),
    async remove(): Promise<void> {
      await server?.stop();
      copy.remove();
    },
  };
}

export type LocalCourse = Awaited<ReturnType<typeof createLocalCourse>>;
