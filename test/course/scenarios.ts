import { dirname } from 'node:path';
import { pathToFileURL } from 'node:url';
import { filesUnder } from '../../src/catalogue/catalogue.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { parseScenario, type System } from '../../src/sim/index.ts';
import { systemFromModule, type SystemModule } from './system-from-module.ts';
import { readText } from '../../src/lib/node/read-text.ts';

export interface ScenarioFile {
  /** Relative to the repository root. */
  readonly path: string;
  readonly text: string;
  /** The module that provides its system: the registry, or `<system>.ts` beside a fixture. */
  readonly module: string;
  /** The absolute path of the `.out` file with the expected transcript. */
  readonly transcript: string;
}

/** Every `.scenario` file in src, relative to the repository root. */
export const scenarioPaths = () => filesUnder(`${repoRoot}/src`, '.scenario').map((file) => `src/${file}`);

/** @throws ScenarioError if it can't be parsed */
export function readScenario(path: string): ScenarioFile {
  const text = readText(`${repoRoot}/${path}`);
  const { system } = parseScenario(text);
  const module = path.includes('/fixtures/') ? `${dirname(path)}/${system}.ts` : 'src/systems/registry.ts';
  return { path, text, module, transcript: `${repoRoot}/${path}.out` };
}

export async function loadSystem({ text, module }: ScenarioFile): Promise<System> {
  return systemFromModule((await import(pathToFileURL(`${repoRoot}/${module}`).href)) as SystemModule, text);
}

/**
 * Generates a module that exports all scenarios with their systems' modules, because a browser can't read
 * files.
 */
export const scenariosModule = (files: readonly ScenarioFile[]): string =>
  `${files.map(({ module }, index) => `import * as module${index} from ${JSON.stringify(`./${module}`)};`).join('\n')}
   export const scenarios = [${files.map(({ path, text }, index) => `{ path: ${JSON.stringify(path)}, text: ${JSON.stringify(text)}, module: module${index} }`).join(', ')}];`;
