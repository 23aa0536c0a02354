import type { Guard } from '../../compiler/loop-guard.ts';
import type { CompiledProgram } from '../../compiler/program.ts';
import { evaluate } from '../../compiler/script.ts';

export type Exports = Record<string, unknown>;

/**
 * The modules that a program may import besides its own files. Each is evaluated only for a program that imports it.
 */
export type Builtins = Readonly<Record<string, () => Exports | Promise<Exports>>>;

export const asModule = (namespace: object): Exports => ({ ...namespace });

type Require = (specifier: string) => Exports;
type Body = (require: Require, exports: Exports, guard: Guard) => unknown;

interface Loaded {
  readonly exports: Exports;
  ready: Promise<void>;
}

/**
 * Evaluates a program's modules: dependencies first, each one once, with top-level await.
 *
 * @param toEntry replaces the exports of another module for the entry
 */
export function createModules(
  program: CompiledProgram,
  builtins: Builtins,
  guard: Guard,
  toEntry: (exports: Exports, specifier: string) => Exports = (exports) => exports,
) {
  const loaded = new Map<string, Loaded>();
  const provided = new Map<string, Exports>();

  async function load(path: string, importers: readonly string[] = []): Promise<Exports> {
    const known = loaded.get(path);
    if (known) {
      // In a cycle, a module gets the other's exports as they are so far, as in every module system.
      if (!importers.includes(path)) await known.ready;
      return known.exports;
    }
    const module: Loaded = { exports: {}, ready: Promise.resolve() };
    loaded.set(path, module);
    module.ready = start(path, module.exports, [...importers, path]);
    await module.ready;
    return module.exports;
  }

  async function start(path: string, exports: Exports, importers: readonly string[]): Promise<void> {
    const { body, imports } = program.modules[path]!;
    for (const target of Object.values(imports)) {
      if (Object.hasOwn(program.modules, target)) await load(target, importers);
      else if (!provided.has(target)) provided.set(target, await builtins[target]!());
    }
    const require: Require = (specifier) => {
      const target = Object.hasOwn(imports, specifier) ? imports[specifier]! : '';
      const found = loaded.get(target)?.exports ?? provided.get(target);
      if (found) return path === program.entry ? toEntry(found, specifier) : found;
      throw new Error(`'${specifier}' is imported at run time. Move the import to the top of ${path}.`);
    };
    await (evaluate(body, path) as Body)(require, exports, guard);
  }

  return { load };
}
