import { readdirSync } from 'node:fs';
import { load } from 'js-yaml';
import { describe, expect, it } from 'vitest';
import { readText } from '../../src/lib/node/read-text.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { isRenamed } from './house-style.ts';

interface Job {
  readonly permissions?: unknown;
  readonly if?: string;
  readonly steps: readonly { readonly run?: string }[];
}

const readJobs = () =>
  readdirSync(`${repoRoot}/.github/workflows`).flatMap((file) => {
    const { permissions, jobs } = load(readText(`${repoRoot}/.github/workflows/${file}`)) as {
      readonly permissions?: unknown;
      readonly jobs: Record<string, Job>;
    };
    return Object.entries(jobs).map(([name, job]) => ({ permissions, ...job, id: `${file}: ${name}` }));
  });

const publish = 'publish.yml: publish';

// A company can change the workflows, and add its own.
describe.skipIf(isRenamed)('the workflows', () => {
  it('give write permissions only to the job that publishes the site', () => {
    // Without any `permissions`, a job gets the repository's default, which can include write access.
    const writers = readJobs().filter(({ permissions = 'write' }) =>
      JSON.stringify(permissions).includes('write'),
    );
    expect(writers.map(({ id }) => id)).toEqual([publish]);
  });

  it('start no other job in a copy that hasn’t opted in', () => {
    const started = readJobs().filter((job) => job.if !== "vars.LOCKSTEP_CI == 'true'");
    expect(started.map(({ id }) => id)).toEqual([publish]);
  });

  it('check the content before they publish it', () => {
    const commands = readJobs()
      .find(({ id }) => id === publish)!
      .steps.flatMap(({ run }) => run ?? []);
    expect(commands).toEqual(['npm ci', 'npm run check:content', 'npm run build']);
  });
});
