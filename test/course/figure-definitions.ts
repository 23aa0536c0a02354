/** Every figure that a lesson defines, by name. */
import type { Demo } from '../../src/figures/demos/demo.ts';
import type { Diagram } from '../../src/figures/diagram/diagram.ts';
import { figureFile, figureFiles, type FigureKind } from '../../src/plugins/figures/figure-files.ts';

/** @throws Error that names the figure's file */
export async function importFigure<Definition>(kind: FigureKind, name: string): Promise<Definition> {
  const path = figureFile(kind, name);
  const module = await import(/* @vite-ignore */ new URL(`../../${path}`, import.meta.url).href).catch(
    (cause: unknown) => {
      throw new Error(`${path} can’t be loaded.`, { cause });
    },
  );
  if (!module.default) throw new Error(`${path} must have the ${kind} as its default export.`);
  return module.default;
}

async function importAll<Definition>(kind: FigureKind): Promise<Readonly<Record<string, Definition>>> {
  const definitions: Record<string, Definition> = {};
  for (const name of figureFiles(kind).keys()) definitions[name] = await importFigure(kind, name);
  return definitions;
}

export const importDemos = () => importAll<Demo>('demo');
export const importDiagrams = () => importAll<Diagram>('diagram');
