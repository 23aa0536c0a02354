import ts from 'typescript';
import { whyMissing } from '../verdict/missing-globals.ts';
import { partFile, partOf } from '../verdict/dependencies.ts';
import type { TypeProblem } from '../verdict/type-problems.ts';
import { tooManyParts } from '../compiler/syntax-errors.ts';
import { resolveRelative } from '../compiler/resolve.ts';
import type { Files } from '../compiler/program.ts';
import { options } from './options.ts';

/** The declarations against which programs are checked, made by ../node/library.ts. */
export interface Library {
  /** Path → text, below `/~lib/`. */
  readonly files: Files;
  /** Specifier → path, for example `#course/sim` → `/~lib/src/sim/index.d.ts`. */
  readonly modules: Readonly<Record<string, string>>;
}

export const LIBRARY = '/~lib/';

/** Offsets count UTF-16 units from the start of the file. */
export interface Hover {
  readonly from: number;
  readonly to: number;
  /** The declaration in pieces, each with TypeScript's name for its kind. */
  readonly signature: readonly { readonly text: string; readonly kind: string }[];
  readonly documentation: string;
}

export interface Completions {
  /** Where the word begins that the option replaces. */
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

export type Definition =
  | { readonly in: 'files'; readonly path: string; readonly line: number; readonly column: number }
  /** Declared in a module of the course or in the language itself, so the learner has no file for it. */
  | { readonly in: 'library' };

/** Every question contains all the current files, so that no answer is about old ones. */
export interface Checker {
  diagnose(files: Files, path: string): TypeProblem[];
  hover(files: Files, path: string, offset: number): Hover | undefined;
  /**
   * @param typed the character that triggered the question: only some dots and quotation marks begin something to
   * complete
   */
  complete(files: Files, path: string, offset: number, typed?: string): Completions | undefined;
  /** The type and documentation of an option. */
  describe(files: Files, path: string, offset: number, label: string): Omit<Hover, 'from' | 'to'> | undefined;
  definition(files: Files, path: string, offset: number): Definition | undefined;
}

/**
 * TypeScript's language service over files in memory. The page's worker and the command line both use this function,
 * so a type error has the same message and the same place in both.
 */
export function createChecker(library: Library, jsDocParsingMode?: ts.JSDocParsingMode): Checker {
  const files = virtualFiles(library);
  const service = ts.createLanguageService({ ...languageHost(library, files), jsDocParsingMode });

  return {
    diagnose(now, path) {
      files.replace(now);
      return diagnosticsOf(service, path)
        .map((diagnostic) => problem(diagnostic, now[path]!))
        .sort((a, b) => a.line - b.line || a.column - b.column);
    },

    hover(now, path, offset) {
      files.replace(now);
      const info = service.getQuickInfoAtPosition(path, offset);
      if (!info) return undefined;
      const { start, length } = info.textSpan;
      return { from: start, to: start + length, ...described(info) };
    },

    complete(now, path, offset, typed) {
      files.replace(now);
      const triggerCharacter = triggers.find((character) => character === typed);
      const found = service.getCompletionsAtPosition(path, offset, { triggerCharacter });
      if (!found) return undefined;
      const word = /[\w$]*$/.exec(now[path]!.slice(0, offset))![0];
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

    describe(now, path, offset, label) {
      files.replace(now);
      const details = service.getCompletionEntryDetails(
        path,
        offset,
        label,
        undefined,
        undefined,
        undefined,
        undefined,
      );
      return details && described(details);
    },

    definition(now, path, offset) {
      files.replace(now);
      const found = service.getDefinitionAtPosition(path, offset) ?? [];
      const own = found.find(({ fileName }) => Object.hasOwn(now, fileName));
      if (!own) return found.length > 0 ? { in: 'library' } : undefined;
      return { in: 'files', path: own.fileName, ...placeOf(now[own.fileName]!, own.textSpan.start) };
    },
  };
}

/** TypeScript recurses for each part of an expression, and may run out of stack. */
function diagnosticsOf(service: ts.LanguageService, path: string): DiagnosticAt[] {
  try {
    const found = [...service.getSyntacticDiagnostics(path), ...service.getSemanticDiagnostics(path)];
    const never = found.filter(({ code }) => code === unreachableCode);
    return found.filter(({ start = 0 }) => !never.some((each) => covers(each, start)));
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    return [{ code: 0, category: ts.DiagnosticCategory.Warning, messageText: tooManyParts }];
  }
}

/**
 * After an endless loop or a `throw`, TypeScript knows no types of variables any more, and finds errors that are none. It
 * reports such code as an error of its own, which is left out, too: code that never runs does no harm.
 */
const unreachableCode = 7027;
const covers = ({ start = 0, length = 0 }: DiagnosticAt, offset: number): boolean =>
  offset >= start && offset < start + length;

type DiagnosticAt = Pick<ts.Diagnostic, 'code' | 'category' | 'messageText'> &
  Partial<Pick<ts.Diagnostic, 'start' | 'length'>>;

const triggers = ['.', "'", '"', '`'] as const;

interface VirtualFiles {
  /** Replaces the files; a file whose text has changed gets a new version. */
  replace(now: Files): void;
  paths(): string[];
  isOwn(path: string): boolean;
  read(path: string): string | undefined;
  version(path: string): string;
}

function virtualFiles(library: Library): VirtualFiles {
  let own: Files = {};
  const known = new Map<string, { text: string; version: number }>();
  return {
    replace(now) {
      own = now;
      for (const [path, text] of Object.entries(now)) {
        const before = known.get(path);
        if (before?.text !== text) known.set(path, { text, version: (before?.version ?? 0) + 1 });
      }
    },
    paths: () => [`${LIBRARY}globals.d.ts`, ...Object.keys(own)],
    isOwn: (path) => Object.hasOwn(own, path),
    read: (path) => own[path] ?? library.files[path],
    version: (path) => String(known.get(path)?.version ?? 0),
  };
}

function languageHost(library: Library, files: VirtualFiles): ts.LanguageServiceHost {
  const exists = (path: string) => files.read(path) !== undefined;
  return {
    getCompilationSettings: () => options,
    getCurrentDirectory: () => '/',
    getDefaultLibFileName: () => `${LIBRARY}lib.es2023.d.ts`,
    getScriptFileNames: files.paths,
    getScriptVersion: files.version,
    getScriptSnapshot(path) {
      const text = files.read(path);
      return text === undefined ? undefined : ts.ScriptSnapshot.fromString(text);
    },
    fileExists: exists,
    readFile: files.read,
    resolveModuleNameLiterals: (literals, importer) =>
      literals.map(({ text }) => {
        const path = files.isOwn(importer)
          ? resolveOwn(text, importer, files.isOwn, library)
          : resolveInLibrary(text, importer, exists, library);
        if (path === undefined) return { resolvedModule: undefined };
        const extension = path.endsWith('.d.ts') ? ts.Extension.Dts : ts.Extension.Ts;
        return { resolvedModule: { resolvedFileName: path, extension, isExternalLibraryImport: false } };
      }),
  };
}

/** Resolves imports like the runner, so that the checked files are those that run. */
function resolveOwn(specifier: string, importer: string, has: (path: string) => boolean, library: Library) {
  if (/^[./]/.test(specifier)) return resolveRelative(specifier, importer, has);
  const part = partOf(specifier);
  if (part !== undefined) return [partFile(part)].find(has);
  const importable = specifier.startsWith('#course/') || specifier === 'vitest';
  return importable ? library.modules[specifier] : undefined;
}

function resolveInLibrary(
  specifier: string,
  importer: string,
  has: (path: string) => boolean,
  library: Library,
) {
  if (!specifier.startsWith('.')) return library.modules[specifier];
  return resolveRelative(specifier.replace(/(\.d)?\.[jt]s$/, '.d.ts'), importer, has);
}

const severities: Record<ts.DiagnosticCategory, TypeProblem['severity']> = {
  [ts.DiagnosticCategory.Error]: 'error',
  [ts.DiagnosticCategory.Warning]: 'warning',
  [ts.DiagnosticCategory.Suggestion]: 'info',
  [ts.DiagnosticCategory.Message]: 'info',
};

function problem(
  { start = 0, length = 0, code, category, messageText }: DiagnosticAt,
  text: string,
): TypeProblem {
  const end = placeOf(text, start + length);
  return {
    ...placeOf(text, start),
    endLine: end.line,
    endColumn: end.column,
    code,
    message: inWords(messageText),
    severity: severities[category],
  };
}

/** Counts lines as editors do, by `\n`; TypeScript also ends one at U+2028. */
function placeOf(text: string, offset: number): { line: number; column: number } {
  const before = text.slice(0, offset).split('\n');
  return { line: before.length, column: before.at(-1)!.length + 1 };
}

function described({ displayParts = [], documentation }: ts.QuickInfo | ts.CompletionEntryDetails) {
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
 * TypeScript's message as a paragraph, without advice about a tsconfig.json, which learners do not have.
 *
 * TypeScript explains an error as a tree: the first line says what is wrong, and each deeper level says why.
 */
function inWords(message: string | ts.DiagnosticMessageChain): string {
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
  const missing = whyMissing(name);
  return missing === undefined ? text : `Cannot find name '${name}'. ${missing}`;
}
