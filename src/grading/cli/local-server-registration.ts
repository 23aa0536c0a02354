import { rmSync } from 'node:fs';
import { defaultLocalServerUrl } from '../verdict/local-server-url.ts';
import { readCached, writeCached } from '../../lib/node/cache-file.ts';
import { isProcessRunning } from '../../lib/node/process-running.ts';
import { repoRoot } from '../../lib/node/repo-root.ts';

/** The content of `.lockstep/site.json`, which `npm start` and `npm run dev` write while they run. */
interface LocalServerRecord {
  readonly address: string;
  readonly pid: number;
}

const recordPath = (folder: string) => `${folder}/site.json`;

/** The URL of the running local server, or the default URL if none is running. It has no trailing slash. */
export function localServerUrl(folder = `${repoRoot}/.lockstep`): string {
  const { address, pid } = JSON.parse(readCached(recordPath(folder)) ?? '{}') as Partial<LocalServerRecord>;
  // A server that was killed leaves its file behind.
  if (address !== undefined && isProcessRunning(pid!)) return address;
  return defaultLocalServerUrl + (process.env['LOCKSTEP_BASE_URL'] ?? '/').replace(/\/$/, '');
}

/**
 * Records this process as the local server until it exits, so that links in the terminal point to it.
 *
 * @param address its URL, without a trailing slash
 */
export function registerLocalServer(address: string, folder = `${repoRoot}/.lockstep`): void {
  const record = JSON.stringify({ address, pid: process.pid } satisfies LocalServerRecord);
  writeCached(recordPath(folder), record);
  process.once('exit', () => {
    if (readCached(recordPath(folder)) === record) rmSync(recordPath(folder));
  });
}
