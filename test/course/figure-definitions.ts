/** Every figure that a lesson defines, by name. */
import type { Demo } from '../../src/figures/demos/demo.ts';
import type { Diagram } from '../../src/figures/diagram/diagram.ts';
import { figureFiles, type FigureKind } from '../../src/plugins/figures/figure-files.ts';
import type { Puzzle } from '../../src/figures/puzzles/puzzle.ts';
import type { Scene } from '../../src/figures/scenes/scene.ts';

async function importAll<Definition>(kind: FigureKind): Promise<Readonly<Record<string, Definition>>> {
  const definitions: Record<string, Definition> = {};
  for (const [name, path] of figureFiles(kind))
    definitions[name] = (
      await import(/* @vite-ignore */ new URL(`../../${path}`, import.meta.url).href)
    ).default;
  return definitions;
}

export const importDemos = () => importAll<Demo>('demo');
export const importDiagrams = () => importAll<Diagram>('diagram');
export const importScenes = () => importAll<Scene>('scene');
export const importPuzzles = () => importAll<Puzzle>('puzzle');
