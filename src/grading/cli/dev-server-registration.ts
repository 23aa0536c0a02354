import { rmSync } from 'node:fs';
import { defaultDevServerUrl } from '../verdict/dev-server-url.ts';
import { readCached, writeCached } from '../../lib/node/cache-file.ts';
import { repoRoot } from '../../lib/node/repo-root.ts';

/** The content of `.lockstep/site.json`, which a running dev server writes. */
interface DevServerRecord {
  readonly address: string;
  readonly pid: number;
}

const recordPath = (folder: string) => `${folder}/site.json`;

/** The URL of the running dev server, or the default URL if none is running. It has no trailing slash. */
export function devServerUrl(folder = `${repoRoot}/.lockstep`): string {
  const { address, pid } = JSON.parse(readCached(recordPath(folder)) ?? '{}') as Partial<DevServerRecord>;
  if (address !== undefined && isRunning(pid!)) return address;
  return defaultDevServerUrl + (process.env['LOCKSTEP_BASE_URL'] ?? '/').replace(/\/$/, '');
}

/**
 * Records this process as the dev server until it exits, so that links in the terminal point to it.
 *
 * @param address its URL, without a trailing slash
 */
export function registerDevServer(address: string, folder = `${repoRoot}/.lockstep`): void {
  const record = JSON.stringify({ address, pid: process.pid } satisfies DevServerRecord);
  writeCached(recordPath(folder), record);
  process.once('exit', () => {
    if (readCached(recordPath(folder)) === record) rmSync(recordPath(folder));
  });
}

/** A server that was killed leaves its file behind. */
function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}
