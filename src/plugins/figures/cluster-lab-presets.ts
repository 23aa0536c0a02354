import type { Plugin } from '@docusaurus/types';
import { repoRoot } from '../../lib/node/repo-root.ts';
import { readText } from '../../lib/node/read-text.ts';
import { presetIds, parsePreset, type LabPreset } from '../../features/cluster-lab/presets.ts';
import { parseLabScenario } from '../../features/cluster-lab/parse-lab-scenario.ts';
import { scenarioFolders, scenarioPath } from './scenario-files.ts';

/** Makes the presets of the cluster lab available to its page. */
export default function clusterLabPresetsPlugin(): Plugin<readonly LabPreset[]> {
  return {
    name: 'lockstep-lab',
    loadContent: async () => presetIds.map(readClusterLabPreset),
    contentLoaded: async ({ content, actions }) =>
      void (await actions.createData('presets.json', JSON.stringify(content))),
    getPathsToWatch: () => scenarioFolders.map((folder) => `${repoRoot}/${folder}/*.scenario`),
  };
}

/**
 * Reads and validates a preset's scenario.
 *
 * @throws Error if there is no such preset, or its scenario is invalid
 */
export function readClusterLabPreset(id: string): LabPreset {
  const path = scenarioPath(id);
  if (path === undefined)
    throw new Error(`There is no preset “${id}”. The presets are ${presetIds.join(', ')}.`);
  const preset = parsePreset(id, readText(`${repoRoot}/${path}`));
  parseLabScenario(preset.text);
  return preset;
}
