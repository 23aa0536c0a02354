import { mkdirSync, symlinkSync } from 'node:fs';
import { basename } from 'node:path';
import { copyCourse, freePort, script, type RunningCommand } from '../../course-copy.ts';
import { test as base } from './fixtures.ts';
import { basePath, buildFolder } from './paths.ts';

/** A learner's clone. It already has the build that the other tests use, so `npm start` doesn't build again. */
export async function createLocalCourse() {
  const copy = await copyCourse();
  mkdirSync(`${copy.root}/.lockstep/start`, { recursive: true });
  symlinkSync(buildFolder, `${copy.root}/.lockstep/start/${basename(buildFolder)}`, 'junction');
  const port = await freePort();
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
  };
}

export type LocalCourse = Awaited<ReturnType<typeof createLocalCourse>>;

/** Gives each test a clone of its own. */
export const test = base.extend<{ course: LocalCourse }>({
  // oxlint-disable-next-line no-empty-pattern -- Playwright requires a destructuring pattern here.
  course: async ({}, use) => {
    const course = await createLocalCourse();
    await use(course);
    await course.remove();
  },
});
