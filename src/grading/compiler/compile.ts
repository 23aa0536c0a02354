import { getLineInfo, parse, type Program } from 'acorn';
import { transform } from 'sucrase';
import { isStackOverflow } from '../../lib/text/normalize-js-errors.ts';
import { codeFrame } from './code-frame.ts';
import { applyEdits, createLineLookup, type TextEdit } from './text-edits.ts';
import { unreportedLineNumber } from './loop-guard.ts';
import { moduleWrapperIdentifiers, linkModule } from './link-module.ts';
import {
  explainSyntaxError,
  findNamespaceWithCode,
  findMisleadingSourceText,
  findUnsupportedSyntax,
  tooComplexMessage,
  type SyntaxProblem,
} from './syntax-errors.ts';
import { childNodes, type AnyNode } from './ast.ts';

/**
 * Compiles TypeScript to JavaScript, and keeps every statement on its original line.
 *
 * The browser and the command line both compile the learner's file here, so a syntax error has the same
 * message and line in both, and stack traces need no source map.
 */
export class CompileError extends Error {
  override readonly name = 'SyntaxError';
  readonly path: string;
  readonly line: number | undefined;
  readonly column: number | undefined;
  readonly frame: string | undefined;

  constructor(message: string, path: string, source: string, line?: number, column?: number) {
    super(message);
    this.path = path;
    this.line = line;
    this.column = column;
    this.frame = line === undefined ? undefined : codeFrame(source, line, column);
  }
}

export interface CompiledModule {
  /** The body of a function that evaluates the module, see `wrapModule`; its loops call the `LoopGuard` in `__lockstep`. */
  readonly code: string;
  readonly program: Program;
  /** True if the module awaits outside any function. */
  readonly hasTopLevelAwait: boolean;
}

export interface CompileOptions {
  /** Set for a dependency of the graded file. Its loops are limited, but its line numbers aren't reported. */
  readonly isDependency?: boolean;
  /** Whether to add the loop guard. The default is true. Suites are trusted and don't need it. */
  readonly guarded?: boolean;
  /** Set for a suite. Its loops report progress, so that their time isn't charged to the solution. */
  readonly reportsProgress?: boolean;
}

/** @throws CompileError with the line in `source`, 1-based */
export function compile(source: string, path: string, options: CompileOptions = {}): CompiledModule {
  try {
    return compileModule(source, path, options);
  } catch (error) {
    throw asCompileError(error, source, path);
  }
}

/**
 * Converts a stack overflow from parsing a deeply nested expression to a `CompileError`. Rethrows unrelated
 * errors.
 */
export function asCompileError(error: unknown, source: string, path: string): CompileError {
  if (!isStackOverflow((error as Error).message)) {
    if (error instanceof CompileError) return error;
    throw error;
  }
  return new CompileError(tooComplexMessage, path, source);
}

function compileModule(source: string, path: string, options: CompileOptions): CompiledModule {
  const stripped = stripTypes(source, path);
  const program = parseModule(stripped, path, source);
  const instrumented = instrument(program, options, createLineLookup(stripped));
  const { head, edits } = linkModule(program, stripped);
  return {
    code: head + applyEdits(stripped, [...instrumented.edits, ...edits]),
    program,
    hasTopLevelAwait: instrumented.hasTopLevelAwait,
  };
}

/** @throws CompileError */
export function stripTypes(source: string, path: string): string {
  const unsupported = findMisleadingSourceText(source);
  if (unsupported) throw compileError(unsupported, source, path);
  let code: string;
  try {
    code = withoutTypes(source);
  } catch (error) {
    const { message, pos } = furthestError(source) ?? (error as SyntaxError & Position);
    throw compileError(explainSyntaxError(message, source, pos), source, path);
  }
  const dropped = findNamespaceWithCode(source, containsCode);
  if (dropped) throw compileError(dropped, source, path);
  return code;
}

/** @param code the text that the offset refers to: `source`, with or without its types */
function compileError({ message, offset }: SyntaxProblem, source: string, path: string, code = source) {
  const { line, column } = getLineInfo(code, offset);
  return new CompileError(message.replace(/ \(\d+:\d+\)$/, ''), path, source, line, column + 1);
}

interface Position {
  readonly pos: number;
}

/**
 * After a syntax error in an arrow function, Sucrase backtracks and reports an error in another
 * interpretation. The real error is where the attempt that got furthest stopped.
 */
function furthestError(source: string): (SyntaxError & Position) | undefined {
  const errors: (SyntaxError & Position)[] = [];
  const Original = SyntaxError;
  globalThis.SyntaxError = class extends Original {
    constructor(message: string) {
      super(message);
      errors.push(this as unknown as SyntaxError & Position);
    }
  } as SyntaxErrorConstructor;
  try {
    withoutTypes(source);
  } catch {
    // Expected: the constructor above has recorded the errors.
  } finally {
    globalThis.SyntaxError = Original;
  }
  return errors.reduce<(typeof errors)[number] | undefined>(
    (furthest, error) => (furthest && furthest.pos >= error.pos ? furthest : error),
    undefined,
  );
}

/** Strips the types, and turns a shebang line such as `#!/usr/bin/env tsx` into a comment. */
const withoutTypes = (source: string): string =>
  transform(source.replace(/^\uFEFF?#!/, '//'), {
    transforms: ['typescript'],
    disableESTransforms: true,
    production: true,
  }).code;

function containsCode(source: string): boolean {
  try {
    return parse(withoutTypes(source), syntax).body.some((node) => node.type !== 'EmptyStatement');
  } catch {
    return false; // a declaration without a value
  }
}

/**
 * Adds the properties of an object to the module's exports. For `export *` (`all`), only those that are missing, and
 * never the default.
 */
const exportHelper = `(from,all)=>{for(const name in from)if(!all||name!=="default"&&!Object.hasOwn(__lockstep_exports,name))Object.defineProperty(__lockstep_exports,name,{enumerable:true,configurable:true,get:()=>from[name]})}`;

/**
 * A function expression `(require, exports, __lockstep)` that evaluates the module. In a stack trace, its name and
 * lines are the learner's, both in the page and in Node.
 */
export function wrapModule({ code, hasTopLevelAwait }: CompiledModule, path: string): string {
  const body = `${hasTopLevelAwait ? 'async ' : ''}function(){${code}\n}`;
  return `(function(${moduleWrapperIdentifiers.require},__lockstep_exports,__lockstep){"use strict";const ${moduleWrapperIdentifiers.share}=${exportHelper};return(${body})()})\n//# sourceURL=${path}`;
}

/**
 * The syntax of Node 20, the oldest supported version, so that every browser and every Node version rejects
 * the same programs.
 */
const syntax = {
  ecmaVersion: 2024,
  sourceType: 'module',
  allowAwaitOutsideFunction: true,
  allowHashBang: true,
} as const;

/**
 * @param source the text of `code` before its types were removed
 * @throws CompileError
 */
export function parseModule(code: string, path: string, source = code): Program {
  let program: Program;
  try {
    program = parse(code, syntax);
  } catch (error) {
    const { message, pos } = error as SyntaxError & Position;
    throw compileError(explainSyntaxError(message, code, pos), source, path, code);
  }
  const unsupported = findUnsupportedSyntax(program);
  if (unsupported) throw compileError(unsupported, source, path, code);
  return program;
}

const loopTypes = /^(For|While|DoWhile|ForIn|ForOf)Statement$/;
const functionTypes = /^(FunctionDeclaration|FunctionExpression|ArrowFunctionExpression)$/;

function instrument(program: Program, options: CompileOptions, lineOf: (offset: number) => number) {
  const edits: TextEdit[] = [];
  let hasTopLevelAwait = false;

  /** @param statement the node, or its outermost label, which must stay directly in front of a loop */
  const visit = (node: AnyNode, inFunction: boolean, statement = node): void => {
    if (options.reportsProgress && loopTypes.test(node.type))
      prependToBody(edits, node.body as AnyNode, '__lockstep.reportProgress();');
    if (options.guarded !== false && loopTypes.test(node.type)) {
      const line = options.isDependency ? unreportedLineNumber : lineOf(node.start);
      edits.push(
        { start: statement.start, text: '{const __lockstep_loop=__lockstep.start();' },
        { start: statement.end, text: '}' },
      );
      prependToBody(edits, node.body as AnyNode, `__lockstep.loop(${line},__lockstep_loop);`);
    }
    if (!inFunction && (node.type === 'AwaitExpression' || (node.type === 'ForOfStatement' && node.await)))
      hasTopLevelAwait = true;
    if (options.guarded !== false && node.type === 'ThrowStatement') markThrow(edits, node);
    for (const child of childNodes(node))
      visit(
        child,
        inFunction || functionTypes.test(node.type),
        node.type === 'LabeledStatement' ? statement : child,
      );
  };
  visit(program as unknown as AnyNode, false);
  return { edits, hasTopLevelAwait };
}

/** Records where a value is thrown, because only an Error has a stack trace. */
function markThrow(edits: TextEdit[], { argument }: AnyNode) {
  const { start, end } = argument as AnyNode;
  edits.push({ start, text: '__lockstep.threw((' }, { start: end, text: '))' });
}

function prependToBody(edits: TextEdit[], body: AnyNode, call: string) {
  if (body.type === 'BlockStatement') edits.push({ start: body.start + 1, text: call });
  else edits.push({ start: body.start, text: `{${call}` }, { start: body.end, text: '}' });
}
