import presets from '@generated/lockstep-lab/default/presets.json';
import { createLabStateAt } from '../../features/cluster-lab/lab-state.ts';
import { readScenario } from '../../features/cluster-lab/read-scenario.ts';
import { Lab } from './Lab.tsx';

export function PresetLab({ preset }: { readonly preset: string }) {
  const { text, at } = presets.find(({ id }) => id === preset) ?? presets[0]!;
  return <Lab opening={() => createLabStateAt(readScenario(text), at)} />;
}
