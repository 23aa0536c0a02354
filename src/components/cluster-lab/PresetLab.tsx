import presets from '@generated/lockstep-lab/default/presets.json';
import { createLabStateAt } from '../../features/cluster-lab/lab-state.ts';
import { parseLabScenario } from '../../features/cluster-lab/parse-lab-scenario.ts';
import { Lab } from './Lab.tsx';

export default function PresetLab({ preset }: { readonly preset: string }) {
  const { text, at } = presets.find(({ id }) => id === preset) ?? presets[0]!;
  return <Lab opening={() => createLabStateAt(parseLabScenario(text), at)} />;
}
