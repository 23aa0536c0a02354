import type { LoopGuard } from '../../compiler/loop-guard.ts';
import type { CompiledProgram } from '../../compiler/compile-program.ts';
import { evaluateModule } from '../../compiler/evaluate-module.ts';
import { evaluateScript } from '../../compiler/evaluate-script.ts';

export type ModuleExports = Record<string, unknown>;

/**
 * The modules that a program may import besides its own files. Each is evaluated only for a program that imports it.
 */
export type BuiltinModules = Readonly<Record<string, () => ModuleExports | Promise<ModuleExports>>>;

export const toModuleExports = (namespace: object): ModuleExports => ({ ...namespace });

type Require = (specifier: string) => ModuleExports;
type Body = (require: Require, exports: ModuleExports, guard: LoopGuard) => unknown;

interface Loaded {
  readonly exports: ModuleExports;
  ready: Promise<void>;
}

/**
 * A module loader for a compiled program. It evaluates dependencies first and each module once, and supports
 * top-level await.
 *
 * @param toEntry wraps the exports of each module that the entry imports
 */
export function createModuleLoader(
  program: CompiledProgram,
  builtins: BuiltinModules,
  guard: LoopGuard,
  toEntry: (exports: ModuleExports, specifier: string) => ModuleExports = (exports) => exports,
) {
  const loaded = new Map<string, Loaded>();
  const reloaders = new Map<string, () => ModuleExports>();
  const provided = new Map<string, ModuleExports>();

  async function load(path: string, importers: readonly string[] = []): Promise<ModuleExports> {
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

  async function start(path: string, exports: ModuleExports, importers: readonly string[]): Promise<void> {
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
    // Loading doesn't yield to the event loop, so the watchdog would take many slow modules for one that is blocked.
    guard.reportProgress();
    const run = evaluateScript(body, path) as Body;
    guard.reportProgress();
    reloaders.set(path, await evaluateModule((target) => run(require, target, guard), exports));
  }

  return {
    load,
    /** Evaluates a loaded module again, but not its dependencies. */
    reload: (path: string) => reloaders.get(path)!(),
  };
}
