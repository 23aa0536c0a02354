import { repoRoot } from './repo-root.ts';
import { isBusyError } from './busy-file.ts';

/**
 * Describes a file system error: “exercises/raft/request-vote.ts cannot be read or written: permission denied.”
 * Returns undefined for any other error.
 */
export function describeFsError(error: unknown): string | undefined {
  const { code = '', message, path } = error as NodeJS.ErrnoException;
  const [, reason] = /^E[A-Z]+: ([^,]+)/.exec(message) ?? [];
  if (reason === undefined || !message.startsWith(code)) return undefined;
  if (path === undefined) return `Couldn’t write to the disk: ${reason}.`;
  // Report the target of an atomic write, not its temporary file.
  const name = path
    .replaceAll('\\', '/')
    .replace(`${repoRoot}/`, '')
    .replace(/\.\d+\.(tmp|draft)$/, '');
  const advice = isBusyError(error) ? ' If another program has it open, close it there and try again.' : '';
  return `${name} cannot be read or written: ${reason}.${advice}`;
}
