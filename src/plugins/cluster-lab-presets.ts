import type { Plugin } from '@docusaurus/types';
import { root } from '../lib/node/repo-root.ts';
import { readText } from '../lib/node/read-text.ts';
import { presetIds, presetOf, type Preset } from '../features/cluster-lab/presets.ts';
import { readScenario } from '../features/cluster-lab/read-scenario.ts';
import { scenarioFolders, scenarioPath } from './scenario-files.ts';

/** Makes the presets of the cluster lab available to its page. */
export default function labPlugin(): Plugin<readonly Preset[]> {
  return {
    name: 'lockstep-lab',
    loadContent: async () => presetIds.map(readPreset),
    contentLoaded: async ({ content, actions }) =>
      void (await actions.createData('presets.json', JSON.stringify(content))),
    getPathsToWatch: () => scenarioFolders.map((folder) => `${root}/${folder}/*.scenario`),
  };
}

/** @throws Error with a sentence if there is no such preset, or the lab cannot run it */
export function readPreset(id: string): Preset {
  const path = scenarioPath(id);
  if (path === undefined)
    throw new Error(`There is no preset “${id}”. The presets are ${presetIds.join(', ')}.`);
  const preset = presetOf(id, readText(`${root}/${path}`));
  readScenario(preset.text);
  return preset;
}
