import { existsSync, readdirSync } from 'node:fs';
import { repoRoot } from '../../lib/node/repo-root.ts';

/**
 * The folders with the scenarios of figures. Figures name a scenario without its folder, so no two may have the same
 * name.
 */
export const scenarioFolders: readonly string[] = [
  'src/systems/ordering/scenarios',
  'src/systems/raft/scenarios',
  'src/systems/aeron/scenarios',
];

/** The path of a scenario from the root; undefined if there is none with this name. */
export const scenarioPath = (name: string): string | undefined =>
  scenarioFolders
    .map((folder) => `${folder}/${name}.scenario`)
    .find((path) => existsSync(`${repoRoot}/${path}`));

export const scenarioPaths = (): string[] =>
  scenarioFolders.flatMap((folder) =>
    readdirSync(`${repoRoot}/${folder}`)
      .filter((file) => file.endsWith('.scenario'))
      .map((file) => `${folder}/${file}`),
  );
