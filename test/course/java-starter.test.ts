/** What can be checked without Java. `.ci/labs` runs the starter project and compiles the listings. */
import { spawnSync } from 'node:child_process';
import { strFromU8, unzipSync } from 'fflate';
import { expect, it } from 'vitest';
import { facts } from '../../docs/engines/facts.ts';
import { readText } from '../../src/lib/node/read-text.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { starterProject } from '../../src/lib/node/starter-project.ts';
import { zipStarterProject } from '../../src/plugins/site/starter-download.ts';

const read = (file: string) => readText(`${repoRoot}/${file}`);
const pom = readText(`${starterProject.folder}/pom.xml`);

it('uses one version of Aeron in the starter, the lab and the facts', () => {
  const versions = [
    /<aeron\.version>(.+)</.exec(pom)?.[1],
    /aeronVersion = '(.+)'/.exec(read('src/labs/prerequisites.ts'))?.[1],
    ...[...read('.ci/engines').matchAll(/aeron-all[-:]([\d.]+\d)/g)].map(([, version]) => version),
    ...Object.values(facts)
      .flatMap((byEngine) => Object.values(byEngine['Aeron Cluster']?.version ?? {}))
      .filter((version) => version !== 'all versions'),
  ];
  expect([...new Set(versions)]).toEqual([expect.stringMatching(/^\d+\.\d+\.\d+$/)]);
});

it('offers the whole project as a download, in one folder', () => {
  const files = unzipSync(zipStarterProject());
  const tracked = spawnSync('git', ['ls-files'], { cwd: starterProject.folder, encoding: 'utf8' }).stdout;
  expect(Object.keys(files)).toEqual(
    expect.arrayContaining(
      tracked
        .split('\n')
        .filter(Boolean)
        .map((path) => `aeron-starter/${path}`),
    ),
  );
  expect(strFromU8(files['aeron-starter/pom.xml']!).replaceAll('\r\n', '\n')).toBe(pom);
});

const lab = (args: string[], env: object) =>
  spawnSync(process.execPath, ['--import', 'tsx', 'scripts/lab.ts', ...args], {
    cwd: repoRoot,
    encoding: 'utf8',
    env: { ...process.env, ...env },
  });

it('says how to install Maven', () => {
  const { status, stderr } = lab(['aeron-java'], { PATH: '', MAVEN_HOME: '' });
  expect(stderr).toMatch(/To get Maven:\s+.*install maven/);
  expect(status).toBe(1);
});

it('rejects an option of the other labs', () => {
  const { status, stderr } = lab(['aeron-java', '--capstone'], {});
  expect(stderr).toContain('doesn’t support --capstone');
  expect(status).toBe(2);
});
