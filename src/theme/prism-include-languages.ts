import { loadLanguages } from '@generated/lockstep-code-languages/default/load';

/** Adds the languages that src/plugins/markdown/code-languages.ts has found. Each registers itself with the global `Prism`. */
export default function prismIncludeLanguages(Prism: unknown): void {
  Object.assign(globalThis, { Prism });
  loadLanguages();
  Reflect.deleteProperty(globalThis, 'Prism');
}
