import { getLineInfo, type Program } from 'acorn';
import { courseModules } from './course-modules.ts';
import {
  compile,
  CompileError,
  parseModule,
  stripTypes,
  wrapModule,
  type CompileOptions,
} from './compile.ts';
import { resolveRelative } from './resolve-import.ts';
import { exportedNames, importOrExportName, importedNames, importsOf } from './ast.ts';

/** Modules that any program may import. */
export const builtinModuleNames: readonly string[] = [
  '#course/unfinished',
  '#course/page',
  ...courseModules,
  'vitest',
];

/** Absolute virtual path → source, for example `{ '/example.ts': '…' }`. */
export type SourceFiles = Readonly<Record<string, string>>;

/** A program that a worker can evaluate without a compiler. */
export interface CompiledProgram {
  readonly entry: string;
  /** By path. Paths begin with a slash. */
  readonly modules: Readonly<Record<string, ProgramModule>>;
}

export interface ProgramModule {
  /** A function expression `(require, exports, __lockstep)`, see `wrapModule`. */
  readonly body: string;
  /** The text after `from` → the path of a module, or the name of a built-in. In the order of the imports. */
  readonly imports: Readonly<Record<string, string>>;
}

export type ImportResolver = (specifier: string, importer: string) => string | undefined;

/**
 * Compiles an entry file and everything that it imports.
 *
 * @throws CompileError if one of these files doesn't compile, or imports anything else
 */
export function compileProgram(files: SourceFiles, entry: string): CompiledProgram {
  const has = (path: string) => Object.hasOwn(files, path);
  const resolve: ImportResolver = (specifier, importer) => {
    if (builtinModuleNames.includes(specifier)) return specifier;
    return isPath(specifier) ? resolveRelative(specifier, importer, has) : undefined;
  };
  const modules: Record<string, ProgramModule> = {};
  const exported = new Map<string, ReadonlySet<string>>();
  const add = (path: string) => {
    if (Object.hasOwn(modules, path)) return;
    const { module, program } = compileWithAst(files[path]!, path, resolve);
    modules[path] = module;
    exported.set(path, exportedNames(program));
    for (const target of Object.values(module.imports)) if (has(target)) add(target);
    for (const { name, from } of usedImports(program)) {
      const names = exported.get(module.imports[from]!);
      if (names && !names.has(name) && !names.has('*'))
        throw missingExportError(name, from, path, files[path]!);
    }
  };
  add(entry);
  return { entry, modules };
}

/** @throws CompileError */
export const compileModule = (
  source: string,
  path: string,
  resolve: ImportResolver,
  options: CompileOptions = {},
): ProgramModule => compileWithAst(source, path, resolve, options).module;

function compileWithAst(source: string, path: string, resolve: ImportResolver, options: CompileOptions = {}) {
  const compiled = compile(source, path, options);
  const imports: Record<string, string> = {};
  for (const { from: specifier } of importsOf(compiled.program)) {
    const target = resolve(specifier, path);
    if (target === undefined) throw unresolvedImportError(specifier, path, source);
    imports[specifier] = target;
  }
  return { module: { body: wrapModule(compiled, path), imports }, program: compiled.program };
}

const isPath = (specifier: string) => /^[./]/.test(specifier);

/**
 * The imported names that the module itself uses. A name that it only re-exports can be a type, which doesn't
 * exist at run time.
 */
function usedImports(program: Program): { name: string; from: string }[] {
  const reexported = new Set(
    program.body.flatMap((node) =>
      node.type === 'ExportNamedDeclaration'
        ? node.specifiers.map(({ local }) => importOrExportName(local))
        : [],
    ),
  );
  return importedNames(program).filter(({ local }) => !reexported.has(local));
}

const missingExportError = (name: string, from: string, path: string, source: string) =>
  new CompileError(
    `'${from}' does not export ${name}, which ${path} imports. Add export to its declaration, or correct the name here.`,
    path,
    source,
    lineOfImport(from, source),
  );

function unresolvedImportError(specifier: string, path: string, source: string): CompileError {
  const reason = isPath(specifier)
    ? 'which isn’t allowed. An example can import only the files that its lesson lists in files="…", and a solution is a single file.'
    : `which is not available here. Available: ${builtinModuleNames.join(', ')}.`;
  const message = `${path} imports '${specifier}', ${reason}`;
  return new CompileError(message, path, source, lineOfImport(specifier, source));
}

export function lineOfImport(specifier: string, source: string): number | undefined {
  const code = stripTypes(source, '');
  const found = importsOf(parseModule(code, '')).find(({ from }) => from === specifier);
  return found && getLineInfo(code, found.offset).line;
}
