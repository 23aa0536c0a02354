import { readdirSync, readFileSync, statSync } from 'node:fs';
import { repoRoot } from './repo-root.ts';

/** The Maven project of the lesson on Aeron Cluster in Java. */
export const starterProject = {
  name: 'aeron-starter',
  folder: `${repoRoot}/docs/04-aeron-cluster/07-your-first-java-service/_project`,
};

/** Its files by relative path, without what a build or a member has written there. */
export const readStarterProject = (): ReadonlyMap<string, Buffer> =>
  new Map(
    readdirSync(starterProject.folder, { recursive: true, encoding: 'utf8' })
      .map((path) => path.replaceAll('\\', '/'))
      .filter((path) => /^(src\/|pom\.xml$|README\.md$|\.gitignore$)/.test(path))
      .filter((path) => statSync(`${starterProject.folder}/${path}`).isFile())
      .sort()
      .map((path) => [path, readFileSync(`${starterProject.folder}/${path}`)]),
  );
