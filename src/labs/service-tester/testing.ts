import { testService } from './test-service.ts';
import { isolationCommand } from './network-namespace.ts';

/** Why this system cannot keep a service away from other servers. Undefined if it can. */
export const obstacle = (() => {
  try {
    return void isolationCommand();
  } catch (error) {
    return (error as Error).message;
  }
})();

/** Tests the service that `mine.mjs` in a folder describes, behind a wall if there is one. */
export async function testFolder(folder: string, only?: string, unguarded = obstacle !== undefined) {
  const lines: string[] = [];
  const { ending } = await testService(
    `${folder}/mine.mjs`,
    { only, all: false, minutes: 10, unguarded },
    'mine',
    { say: (line) => void lines.push(line), sayNow: () => {} },
  );
  return { ending, text: lines.join('\n') };
}
