/** Windows can't replace a file that another program has open, and virus scanners and sync clients open files briefly. */
import { renameSync } from 'node:fs';

/** The pauses between attempts, which add up to about two seconds. */
export const busyRetryDelaysMs: readonly number[] = [10, 50, 100, 300, 500, 1_000];

/** Whether a file system error can mean that the file is open. For a rename, a missing permission has the same code. */
export function isBusyError(error: unknown): boolean {
  const { code, syscall } = error as NodeJS.ErrnoException;
  return code === 'EBUSY' || (syscall === 'rename' && (code === 'EPERM' || code === 'EACCES'));
}

/** Like `renameSync`, but blocks and retries while either file is busy. */
export function renameWithRetries(from: string, to: string): void {
  for (const delayMs of busyRetryDelaysMs) {
    try {
      return renameSync(from, to);
    } catch (error) {
      if (!isBusyError(error)) throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, delayMs);
    }
  }
  renameSync(from, to);
}
