import ts from 'typescript';
import { explainMissingGlobal } from '../verdict/missing-globals.ts';
import { dependencySourcePath, parseDependencySpecifier } from '../verdict/exercise-dependencies.ts';
import type { TypeProblem } from '../verdict/type-problems.ts';
import { tooComplexMessage } from '../compiler/syntax-errors.ts';
import { resolveRelative } from '../compiler/resolve-import.ts';
import type { SourceFiles } from '../compiler/compile-program.ts';
import { learnerCompilerOptions } from './compiler-options.ts';

/** The declarations against which programs are checked. ../cli/collect-declarations.ts collects them. */
export interface DeclarationLibrary {
  /** Path → text, below `/~lib/`. */
  readonly files: SourceFiles;
  /** Specifier → path, for example `#course/sim` → `/~lib/src/sim/index.d.ts`. */
  readonly modules: Readonly<Record<string, string>>;
}

export const LIBRARY_ROOT = '/~lib/';

/** Offsets count UTF-16 units from the start of the file. */
export interface HoverInfo {
  readonly from: number;
  readonly to: number;
  /** The declaration in pieces, each with TypeScript's name for its kind. */
  readonly signature: readonly { readonly text: string; readonly kind: string }[];
  readonly documentation: string;
}

export interface Completions {
  /** The offset of the word that a completion replaces. */
  readonly from: number;
  readonly options: readonly CompletionOption[];
}

export interface CompletionOption {
  readonly label: string;
  /** TypeScript's name for its kind, such as `method` or `const`. */
  readonly kind: string;
  /** Smaller numbers come first: local names before global ones. */
  readonly rank: number;
}

export type DefinitionLocation =
  | { readonly kind: 'files'; readonly path: string; readonly line: number; readonly column: number }
  /** Declared in a module of the course or in the language itself, so the learner has no file for it. */
  | { readonly kind: 'library' };

/** Every request includes all current files, so that no result is based on stale ones. */
export interface InMemoryLanguageService {
  diagnose(files: SourceFiles, path: string): TypeProblem[];
  hover(files: SourceFiles, path: string, offset: number): HoverInfo | undefined;
  /**
   * @param typed the character that triggered the request. Only some dots and quotation marks start a
   * completion.
   */
  complete(files: SourceFiles, path: string, offset: number, typed?: string): Completions | undefined;
  /** The type and documentation of an option. */
  describe(
    files: SourceFiles,
    path: string,
    offset: number,
    label: string,
  ): Omit<HoverInfo, 'from' | 'to'> | undefined;
  definition(files: SourceFiles, path: string, offset: number): DefinitionLocation | undefined;
}

/**
 * TypeScript's language service over files in memory. The page's worker and the command line both use this function,
 * so a type error has the same message and the same place in both.
 */
export function createInMemoryLanguageService(
  library: DeclarationLibrary,
  jsDocParsingMode?: ts.JSDocParsingMode,
): InMemoryLanguageService {
  const { setFiles, ...host } = createLanguageHost(library);
  const service = ts.createLanguageService({ ...host, jsDocParsingMode });

  return {
    diagnose(current, path) {
      setFiles(current);
      return diagnosticsOf(service, path)
        .map((diagnostic) => toTypeProblem(diagnostic, current[path]!))
        .sort((a, b) => a.line - b.line || a.column - b.column);
    },

    hover(current, path, offset) {
      setFiles(current);
      const info = service.getQuickInfoAtPosition(path, offset);
      if (!info) return undefined;
      const { start, length } = info.textSpan;
      return { from: start, to: start + length, ...toDescription(info) };
    },

    complete(current, path, offset, typed) {
      setFiles(current);
      const triggerCharacter = triggers.find((character) => character === typed);
      const found = service.getCompletionsAtPosition(path, offset, { triggerCharacter });
      if (!found) return undefined;
      const word = /[\w$]*$/.exec(current[path]!.slice(0, offset))![0];
      const span = found.optionalReplacementSpan;
      return {
        from: span ? span.start : offset - word.length,
        options: found.entries.map(({ name, kind, sortText }) => ({
          label: name,
          kind,
          rank: Number.parseInt(sortText, 10) || 99,
        })),
      };
    },

    describe(current, path, offset, label) {
      setFiles(current);
      const details = service.getCompletionEntryDetails(
        path,
        offset,
        label,
        undefined,
        undefined,
        undefined,
        undefined,
      );
      return details && toDescription(details);
    },

    definition(current, path, offset) {
      setFiles(current);
      const found = service.getDefinitionAtPosition(path, offset) ?? [];
      const own = found.find(({ fileName }) => Object.hasOwn(current, fileName));
      if (!own) return found.length > 0 ? { kind: 'library' } : undefined;
      return { kind: 'files', path: own.fileName, ...positionOf(current[own.fileName]!, own.textSpan.start) };
    },
  };
}

/** TypeScript recurses for each part of an expression, and may run out of stack. */
function diagnosticsOf(service: ts.LanguageService, path: string): DiagnosticAt[] {
  try {
    const found = [
      ...service.getSyntacticDiagnostics(path).map((each) => ({ ...each, severity: 'error' as const })),
      ...service.getSemanticDiagnostics(path).map((each) => ({ ...each, severity: 'warning' as const })),
    ];
    const unreachable = found.filter(({ code }) => code === unreachableCode);
    return found.filter(({ start = 0 }) => !unreachable.some((each) => covers(each, start)));
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    return [{ code: 0, severity: 'info', messageText: tooComplexMessage }];
  }
}

/**
 * In unreachable code, such as after an infinite loop or a `throw`, TypeScript loses its narrowing and
 * reports false errors. Those are dropped, along with the harmless "unreachable code" error itself.
 */
const unreachableCode = 7027;
const covers = ({ start = 0, length = 0 }: DiagnosticAt, offset: number): boolean =>
  offset >= start && offset < start + length;

type DiagnosticAt = Pick<ts.Diagnostic, 'code' | 'messageText'> &
  Pick<TypeProblem, 'severity'> &
  Partial<Pick<ts.Diagnostic, 'start' | 'length'>>;

const triggers = ['.', "'", '"', '`'] as const;

interface LanguageHost extends ts.LanguageServiceHost {
  /** Replaces the learner's files; a file whose text has changed gets a new version. */
  setFiles(current: SourceFiles): void;
}

function createLanguageHost(library: DeclarationLibrary): LanguageHost {
  let own: SourceFiles = {};
  const known = new Map<string, { text: string; version: number }>();
  const isOwn = (path: string) => Object.hasOwn(own, path);
  const readFile = (path: string) => own[path] ?? library.files[path];
  const fileExists = (path: string) => readFile(path) !== undefined;

  /** Resolves imports like the runner, so that the checked files are those that run. */
  function resolveOwn(specifier: string, importer: string) {
    if (/^[./]/.test(specifier)) return resolveRelative(specifier, importer, isOwn);
    const part = parseDependencySpecifier(specifier);
    if (part !== undefined) return [dependencySourcePath(part)].find(isOwn);
    const importable = specifier.startsWith('#course/') || specifier === 'vitest';
    return importable ? library.modules[specifier] : undefined;
  }

  function resolveInLibrary(specifier: string, importer: string) {
    if (!specifier.startsWith('.')) return library.modules[specifier];
    return resolveRelative(specifier.replace(/(\.d)?\.[jt]s$/, '.d.ts'), importer, fileExists);
  }

  return {
    setFiles(current) {
      own = current;
      for (const [path, text] of Object.entries(current)) {
        const before = known.get(path);
        if (before?.text !== text) known.set(path, { text, version: (before?.version ?? 0) + 1 });
      }
    },
    getCompilationSettings: () => learnerCompilerOptions,
    getCurrentDirectory: () => '/',
    getDefaultLibFileName: () => `${LIBRARY_ROOT}lib.es2023.d.ts`,
    getScriptFileNames: () => [`${LIBRARY_ROOT}globals.d.ts`, ...Object.keys(own)],
    getScriptVersion: (path) => String(known.get(path)?.version ?? 0),
    getScriptSnapshot(path) {
      const text = readFile(path);
      return text === undefined ? undefined : ts.ScriptSnapshot.fromString(text);
    },
    fileExists,
    readFile,
    resolveModuleNameLiterals: (literals, importer) =>
      literals.map(({ text }) => {
        const path = isOwn(importer) ? resolveOwn(text, importer) : resolveInLibrary(text, importer);
        if (path === undefined) return { resolvedModule: undefined };
        const extension = path.endsWith('.d.ts') ? ts.Extension.Dts : ts.Extension.Ts;
        return { resolvedModule: { resolvedFileName: path, extension, isExternalLibraryImport: false } };
      }),
  };
}

function toTypeProblem(
  { start = 0, length = 0, code, severity, messageText }: DiagnosticAt,
  text: string,
): TypeProblem {
  const end = positionOf(text, start + length);
  return {
    ...positionOf(text, start),
    endLine: end.line,
    endColumn: end.column,
    code,
    message: formatDiagnosticMessage(messageText),
    severity,
  };
}

/** Counts lines as editors do, by `\n`; TypeScript also ends one at U+2028. */
function positionOf(text: string, offset: number): { line: number; column: number } {
  const before = text.slice(0, offset).split('\n');
  return { line: before.length, column: before.at(-1)!.length + 1 };
}

function toDescription({ displayParts = [], documentation }: ts.QuickInfo | ts.CompletionEntryDetails) {
  // For something imported, the last line only repeats the import.
  const last = displayParts.findLastIndex(({ kind }) => kind === 'lineBreak');
  const repeats = displayParts[1]?.text === 'alias' && displayParts[last + 1]?.text === 'import';
  return {
    signature: displayParts
      .slice(0, repeats ? last : displayParts.length)
      .map(({ text, kind }) => ({ text, kind })),
    documentation: ts.displayPartsToString(documentation),
  };
}

/**
 * TypeScript's message as a paragraph, without advice about a tsconfig.json, which doesn't affect this checker.
 *
 * TypeScript explains an error as a tree: the first line says what is wrong, and each deeper level says why.
 */
function formatDiagnosticMessage(message: string | ts.DiagnosticMessageChain): string {
  const text = ts
    .flattenDiagnosticMessageText(message, '\n')
    .split('\n')
    .map((line) => line.trim())
    .filter(Boolean)
    .map((line) => (/[.?!:]$/.test(line) ? line : `${line}.`))
    .join(' ')
    .replace(/ Do you need to (install type definitions|change your target library)\b.*$/, '');
  if (/^Cannot find name 'node:/.test(text)) return text.replace('name', 'module');
  const name = /^Cannot find name '(\w+)'/.exec(text)?.[1];
  const missing = explainMissingGlobal(name);
  return missing === undefined ? text : `Cannot find name '${name}'. ${missing}`;
}
