/** Helpers for this folder's tests. */
import { testService } from './test-service.ts';
import { isolationCommand } from './network-namespace.ts';

/** Why network isolation isn't available on this system. Undefined if it is. */
export const isolationUnavailableReason = (() => {
  try {
    return void isolationCommand();
  } catch (error) {
    return (error as Error).message;
  }
})();

/** Tests the service in a folder's `mine.mjs`, isolated if possible. `text` is the terminal output. */
export async function testServiceInFolder(
  folder: string,
  only?: string,
  unguarded = isolationUnavailableReason !== undefined,
) {
  const lines: string[] = [];
  const report = await testService(
    `${folder}/mine.mjs`,
    { only, all: false, minutes: 10, unguarded },
    'mine',
    { print: (line) => void lines.push(line), showStatus: () => {} },
  );
  return { ...report, text: lines.join('\n') };
}
