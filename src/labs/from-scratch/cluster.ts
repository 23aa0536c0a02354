import { mkdirSync, writeFileSync } from 'node:fs';
import { readSourcesAsWritten, type readLearnerFile } from '../../grading/cli/read-sources-as-written.ts';
import { repoRoot } from '../../lib/node/repo-root.ts';
import { ensureWorkFolder } from '../../lib/node/work-folder.ts';
import { escapeControlCharacters } from '../../lib/text/escape-control.ts';
import { compileAsWritten } from '../compile-solution.ts';
import { serverNumbers } from '../engine-interface.ts';
import { writeServerFiles } from '../raft-server/build.ts';
import { openRaftServers, type RaftServers } from '../raft-server/servers.ts';
import { createRunEnvironment } from '../run-environment.ts';
import { superviseRun } from '../run-lab.ts';
import { serverName } from '../server-group.ts';
import { pollUntil } from '../wait.ts';

const exercise = 'raft/from-scratch';

interface ClusterOptions {
  /** The disk space that the run needs. */
  readonly megabytes: number;
  /** Whether to keep the servers' disks. Their log files always stay until the next run. */
  readonly keep: boolean;
  readonly folder?: string;
  readonly readOwn?: typeof readLearnerFile;
}

/**
 * Runs the learner's `raft/from-scratch` as three processes, until `use` settles.
 *
 * @throws Error with a message for the learner, if the code doesn't compile, a server throws or `use` rejects
 */
export async function withOwnCluster(
  { megabytes, keep, folder = ensureWorkFolder('labs'), readOwn }: ClusterOptions,
  print: (line: string) => void,
  use: (cluster: RaftServers) => Promise<void>,
): Promise<void> {
  const sources = await readSourcesAsWritten(exercise, repoRoot, readOwn);
  if (!sources.own.includes(exercise))
    throw new Error(
      `You haven’t started exercises/${exercise}.ts. Write your server there, or run the lab without --from-scratch.`,
    );
  const compiled = await compileAsWritten(exercise, sources);
  const environment = await createRunEnvironment(folder, megabytes);
  const { processes, failure } = superviseRun(environment, keep);
  const logFolder = `${folder}/from-scratch`;
  mkdirSync(logFolder, { recursive: true });
  for (const server of serverNumbers) writeFileSync(`${logFolder}/${serverName(server)}.log`, '');
  const files = await writeServerFiles(environment.folder, compiled);
  const cluster = openRaftServers(environment, processes, { ...files, logFolder });
  print(`Starting a key-value store on three servers that run exercises/${exercise}.ts.`);
  print(`What they log goes to n1.log, n2.log and n3.log in ${logFolder}`);
  if (keep) print(`The servers’ files are in ${environment.folder}.`);
  try {
    await Promise.race([startServers(cluster, serverNumbers).then(() => use(cluster)), failure]);
  } finally {
    await cluster.stop();
    await processes.end();
  }
}

/** Resolves when these servers have run their constructors, and accept connections. */
export async function startServers(cluster: RaftServers, servers: readonly number[]): Promise<void> {
  servers.forEach(cluster.start);
  for (const server of servers)
    await pollUntil(`${serverName(server)} to start`, async () =>
      (await cluster.statuses()).some((status) => status.server === server),
    );
}

/** One line for each server, such as `n1: leader, term 2, applied 7, x = 5`. */
export async function describeServers(cluster: RaftServers): Promise<string> {
  const statuses = await cluster.statuses();
  const lines = serverNumbers.map((server) => {
    const { store, isLeader, isIsolated, term } = statuses.find((status) => status.server === server) ?? {};
    const details = store && [
      isIsolated && 'isolated',
      isLeader && 'leader',
      `term ${term}`,
      `applied ${store.applied}`,
      store.restored > 0 && `restored a snapshot up to ${store.restored}`,
      ...store.values.map(([key, value]) => `${key} = ${value}`),
    ];
    return `  ${serverName(server)}: ${details?.filter(Boolean).join(', ') ?? 'down'}`;
  });
  return escapeControlCharacters(lines).join('\n');
}
