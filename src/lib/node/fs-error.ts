import { root } from './repo-root.ts';

/**
 * Says what the disk has refused: “exercises/raft/grant-vote.ts cannot be read or written: permission denied.”
 * Undefined for any other error.
 */
export function refusalInWords(error: unknown): string | undefined {
  const { code = '', message, path } = error as NodeJS.ErrnoException;
  const [, reason] = /^E[A-Z]+: ([^,]+)/.exec(message) ?? [];
  if (reason === undefined || !message.startsWith(code)) return undefined;
  if (path === undefined) return `Couldn’t write to the disk: ${reason}.`;
  // A text is first written beside its file.
  const name = path
    .replaceAll('\\', '/')
    .replace(`${root}/`, '')
    .replace(/\.\d+\.(tmp|draft)$/, '');
  return `${name} cannot be read or written: ${reason}.`;
}
