import { build } from 'esbuild';
import type * as Hunts from '../../src/systems/raft/hunts/index.ts';
import { filesUnder } from '../../src/catalogue/catalogue.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { readText } from '../../src/lib/node/read-text.ts';
import type { BugLineOption } from '../../src/features/exercise/load-exercise.ts';

/** The source text of the Raft server, by file name. */
const sources = new Map(
  filesUnder(`${repoRoot}/src/systems/raft`, '.ts')
    .filter((file) => !/[/]|\.test\.ts$/.test(file))
    .map((file) => [file, readText(`${repoRoot}/src/systems/raft/${file}`)]),
);

/** Counts the occurrences of `code` in the Raft server's source. */
export const countInRaftSource = (code: string): number =>
  [...sources.values()].reduce((sum, text) => sum + text.split(code).length - 1, 0);

/**
 * Bundles and imports the hunts with each suspect line patched into the Raft server in place of the correct
 * line.
 */
export async function importPatchedHunts(suspects: readonly BugLineOption[]): Promise<typeof Hunts> {
  const patch = (text: string) =>
    suspects.reduce((changed, { correct = '', code }) => changed.replace(correct, () => code), text);
  const { outputFiles } = await build({
    entryPoints: [`${repoRoot}/src/systems/raft/hunts/index.ts`],
    bundle: true,
    format: 'esm',
    write: false,
    logLevel: 'error',
    plugins: [
      {
        name: 'decisions',
        setup: ({ onLoad }) =>
          onLoad({ filter: /[\\/]systems[\\/]raft[\\/][\w-]+\.ts$/ }, ({ path }) => ({
            contents: patch(readText(path)),
            loader: 'ts',
          })),
      },
    ],
  });
  return (await import(`data:text/javascript,${encodeURIComponent(outputFiles[0]!.text)}`)) as typeof Hunts;
}
