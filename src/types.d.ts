/// <reference types="@docusaurus/module-type-aliases" />

declare module '@generated/lockstep-runtime/default/*.json' {
  const source: string;
  export default source;
}

/** The answer to a hunt is the text of a scenario. */
declare module '#exercise/hunts/*' {
  const scenario: string;
  export default scenario;
}

declare module '@generated/lockstep-exercises/default/loaders' {
  import type { LazyExerciseData } from './features/exercise/load-exercise.ts';
  export const loaders: Readonly<Record<string, () => Promise<{ default: LazyExerciseData }>>>;
}

declare module '@generated/lockstep-exercises/default/*.json' {
  const data: unknown;
  export default data;
}

declare module '@generated/lockstep-figures/default/all' {
  import type { Demo } from '@site/src/figures/demos/demo.ts';
  import type { Diagram } from '@site/src/figures/diagram/diagram.ts';
  import type { Scene } from '@site/src/figures/scenes/scene.ts';
  import type { Puzzle } from '@site/src/figures/puzzles/puzzle.ts';
  export const demos: Record<string, Demo>;
  export const diagrams: Record<string, Diagram>;
  export const scenes: Record<string, Scene>;
  export const puzzles: Record<string, Puzzle>;
}

declare module '@generated/lockstep-figures/default/loaders' {
  import type * as all from '@generated/lockstep-figures/default/all';
  type Loaders<Figures> = { [Name in keyof Figures]: () => Promise<Figures[Name]> };
  export const demos: Loaders<typeof all.demos>;
  export const diagrams: Loaders<typeof all.diagrams>;
  export const scenes: Loaders<typeof all.scenes>;
  export const puzzles: Loaders<typeof all.puzzles>;
}

declare module '@generated/lockstep-lab/default/presets.json' {
  import type { Preset } from './features/cluster-lab/presets.ts';
  const presets: readonly Preset[];
  export default presets;
}

declare module '@generated/lockstep-review/default/*.json' {
  const data: unknown;
  export default data;
}

/** @types/subset-font lacks `keepFeatures`. */
declare module 'subset-font' {
  export default function subsetFont(
    font: Buffer,
    text: string,
    options: {
      targetFormat: 'woff2';
      variationAxes: Readonly<Record<string, { min: number; max: number }>>;
      keepFeatures: readonly string[];
    },
  ): Promise<Buffer>;
}

declare module 'js-yaml' {
  export function load(text: string): unknown;
}

declare module '@generated/lockstep-language/default/service.json' {
  /** The address of the language worker's script, including the base path. */
  const service: { readonly url: string };
  export default service;
}

declare module '@generated/lockstep-code-languages/default/load' {
  export function loadLanguages(): void;
}
