import { build } from 'esbuild';
import type * as Hunts from '../../src/systems/raft/hunts/index.ts';
import { filesUnder } from '../../src/grading/cli/catalogue.ts';
import { root } from '../../src/lib/node/repo-root.ts';
import { readText } from '../../src/lib/node/read-text.ts';
import type { SuspectLine } from '../../src/features/exercise/load-exercise.ts';

/** The text of the servers of Raft, file by file. */
const sources = new Map(
  filesUnder(`${root}/src/systems/raft`, '.ts')
    .filter((file) => !/[/]|\.test\.ts$/.test(file))
    .map((file) => [file, readText(`${root}/src/systems/raft/${file}`)]),
);

/** How often a line occurs in the code of the servers. */
export const timesInServers = (code: string): number =>
  [...sources.values()].reduce((sum, text) => sum + text.split(code).length - 1, 0);

/** The hunts, on servers that make these decisions instead of the correct ones. */
export async function huntsWith(decisions: readonly SuspectLine[]): Promise<typeof Hunts> {
  const change = (text: string) =>
    decisions.reduce((changed, { correct = '', code }) => changed.replace(correct, () => code), text);
  const { outputFiles } = await build({
    entryPoints: [`${root}/src/systems/raft/hunts/index.ts`],
    bundle: true,
    format: 'esm',
    write: false,
    logLevel: 'error',
    plugins: [
      {
        name: 'decisions',
        setup: ({ onLoad }) =>
          onLoad({ filter: /[\\/]systems[\\/]raft[\\/][\w-]+\.ts$/ }, ({ path }) => ({
            contents: change(readText(path)),
            loader: 'ts',
          })),
      },
    ],
  });
  return (await import(`data:text/javascript,${encodeURIComponent(outputFiles[0]!.text)}`)) as typeof Hunts;
}
