import { rmSync } from 'node:fs';
import { usualSite } from '../verdict/dev-server-url.ts';
import { readCached, writeCached } from '../../lib/node/cache-file.ts';
import { root } from '../../lib/node/repo-root.ts';

/** The dev server that runs now. */
interface Running {
  readonly address: string;
  readonly pid: number;
}

const noteIn = (folder: string) => `${folder}/site.json`;

/** The address of the site under `npm start`, without a slash at its end. */
export function siteAddress(folder = `${root}/.lockstep`): string {
  const { address, pid } = JSON.parse(readCached(noteIn(folder)) ?? '{}') as Partial<Running>;
  if (address !== undefined && isRunning(pid!)) return address;
  return usualSite + (process.env['LOCKSTEP_BASE_URL'] ?? '/').replace(/\/$/, '');
}

/** Until this process ends, links in the terminal lead to its site. @param address without a slash at its end */
export function announceSite(address: string, folder = `${root}/.lockstep`): void {
  const note = JSON.stringify({ address, pid: process.pid } satisfies Running);
  writeCached(noteIn(folder), note);
  process.once('exit', () => {
    if (readCached(noteIn(folder)) === note) rmSync(noteIn(folder));
  });
}

/** A server that was killed leaves its note. */
function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}
