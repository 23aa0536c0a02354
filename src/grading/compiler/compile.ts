import { getLineInfo, parse, type Program } from 'acorn';
import { transform } from 'sucrase';
import { isStackOverflow } from '../../lib/text/normalize-js-errors.ts';
import { codeFrame } from './code-frame.ts';
import { applyEdits, lineCounter, type Edit } from './edits.ts';
import { elsewhere } from './loop-guard.ts';
import { given, link } from './link.ts';
import {
  explainSyntax,
  namespaceWithCode,
  refusedAtOnce,
  refusedIn,
  tooManyParts,
  type Refusal,
} from './syntax-errors.ts';
import { children, type AnyNode } from './ast.ts';
import { writtenFunctions } from './changed-functions.ts';

/**
 * Compiles TypeScript to JavaScript, with every statement on the line where the learner wrote it.
 *
 * The page and the command line both compile the learner's file here, so a syntax error has the same message and the
 * same line in both, and a stack trace needs no source map.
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

export interface Compiled {
  /** The body of a function that evaluates the module, see `wrapModule`; loops call `__lockstep.loop(line)`. */
  readonly code: string;
  readonly program: Program;
  /** True if the module awaits outside any function. */
  readonly awaits: boolean;
}

export interface CompileOptions {
  /** The stub that the learner started from. The guard is told when functions that differ from it run and return. */
  readonly stub?: string;
  /** The file is not the one that is graded: its loops are limited, but its lines are not reported. */
  readonly apart?: boolean;
  /** Whether to limit its loops; true by default. A suite is trusted. */
  readonly guarded?: boolean;
}

/** @throws CompileError with the line in `source`, 1-based */
export function compile(source: string, path: string, options: CompileOptions = {}): Compiled {
  try {
    return compileModule(source, path, options);
  } catch (error) {
    throw asCompileError(error, source, path);
  }
}

/** Parsers and walkers recurse for each part of an expression, and may run out of stack. */
export function asCompileError(error: unknown, source: string, path: string): CompileError {
  if (!isStackOverflow((error as Error).message)) {
    if (error instanceof CompileError) return error;
    throw error;
  }
  return new CompileError(tooManyParts, path, source);
}

function compileModule(source: string, path: string, options: CompileOptions): Compiled {
  const stripped = stripTypes(source, path);
  const program = parseModule(stripped, path, source);
  const suspects = options.stub === undefined ? undefined : suspectsIn(program, stripped, options.stub);
  const watched = instrument(program, options, lineCounter(stripped), suspects);
  const { head, edits } = link(program, stripped);
  return { code: head + applyEdits(stripped, [...watched.edits, ...edits]), program, awaits: watched.awaits };
}

/** @throws CompileError */
export function stripTypes(source: string, path: string): string {
  const refused = refusedAtOnce(source);
  if (refused) throw compileError(refused, source, path);
  let code: string;
  try {
    code = withoutTypes(source);
  } catch (error) {
    const { message, pos } = furthestError(source) ?? (error as SyntaxError & Position);
    throw compileError(explainSyntax(message, source, pos), source, path);
  }
  const dropped = namespaceWithCode(source, holdsCode);
  if (dropped) throw compileError(dropped, source, path);
  return code;
}

/** @param code the text in which the offset counts: `source`, or the same without its types */
function compileError({ message, offset }: Refusal, source: string, path: string, code = source) {
  const { line, column } = getLineInfo(code, offset);
  return new CompileError(message.replace(/ \(\d+:\d+\)$/, ''), path, source, line, column + 1);
}

interface Position {
  readonly pos: number;
}

/**
 * When an arrow function has a mistake, Sucrase tries another interpretation and reports an error in that one. The
 * real mistake is where the attempt that got furthest stopped.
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
    // as before
  } finally {
    globalThis.SyntaxError = Original;
  }
  return errors.reduce<(typeof errors)[number] | undefined>(
    (furthest, error) => (furthest && furthest.pos >= error.pos ? furthest : error),
    undefined,
  );
}

/** A first line such as `#!/usr/bin/env tsx` is for the shell. */
const withoutTypes = (source: string): string =>
  transform(source.replace(/^\uFEFF?#!/, '//'), {
    transforms: ['typescript'],
    disableESTransforms: true,
    production: true,
  }).code;

function holdsCode(source: string): boolean {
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
const share = `(from,all)=>{for(const name in from)if(!all||name!=="default"&&!Object.hasOwn(__lockstep_exports,name))Object.defineProperty(__lockstep_exports,name,{enumerable:true,configurable:true,get:()=>from[name]})}`;

/**
 * A function expression `(require, exports, __lockstep)` that evaluates the module. In a stack trace, its name and
 * lines are the learner's, both in the page and in Node.
 */
export function wrapModule({ code, awaits }: Compiled, path: string): string {
  const body = `${awaits ? 'async ' : ''}function(){${code}\n}`;
  return `(function(${given.require},__lockstep_exports,__lockstep){"use strict";const ${given.share}=${share};return(${body})()})\n//# sourceURL=${path}`;
}

/**
 * The syntax of Node 20, the oldest version that runs the course, so that every browser and every Node refuse the
 * same programs.
 */
const syntax = {
  ecmaVersion: 2024,
  sourceType: 'module',
  allowAwaitOutsideFunction: true,
  allowHashBang: true,
} as const;

/** @param source the text of `code` before its types were removed @throws CompileError */
export function parseModule(code: string, path: string, source = code): Program {
  let program: Program;
  try {
    program = parse(code, syntax);
  } catch (error) {
    const { message, pos } = error as SyntaxError & Position;
    throw compileError(explainSyntax(message, code, pos), source, path, code);
  }
  const refused = refusedIn(program);
  if (refused) throw compileError(refused, source, path, code);
  return program;
}

const loopTypes = /^(For|While|DoWhile|ForIn|ForOf)Statement$/;
const functionTypes = /^(FunctionDeclaration|FunctionExpression|ArrowFunctionExpression)$/;

function suspectsIn(program: Program, code: string, stub: string): ReadonlySet<AnyNode> {
  const stripped = stripTypes(stub, 'stub');
  return writtenFunctions(program, code, parseModule(stripped, 'stub'), stripped);
}

function instrument(
  program: Program,
  options: CompileOptions,
  lineOf: (offset: number) => number,
  suspects: ReadonlySet<AnyNode> = new Set(),
) {
  const edits: Edit[] = [];
  let awaits = false;

  /** @param suspect the name of the learner's own function around the node, which may be empty */
  const visit = (node: AnyNode, inFunction: boolean, suspect?: string): void => {
    if (options.guarded !== false && loopTypes.test(node.type))
      prependToBody(
        edits,
        node.body as AnyNode,
        `__lockstep.loop(${options.apart ? elsewhere : lineOf(node.start)});`,
      );
    if (!inFunction && (node.type === 'AwaitExpression' || (node.type === 'ForOfStatement' && node.await)))
      awaits = true;
    if (options.guarded !== false && node.type === 'ThrowStatement') markThrow(edits, node);
    if (suspect !== undefined && node.type === 'ReturnStatement')
      edits.push(
        { at: node.start, text: `{__lockstep.at(${lineOf(node.start)},'${suspect}');` },
        { at: node.end, text: '}' },
      );
    const isFunction = functionTypes.test(node.type);
    const own = suspects.has(node)
      ? ((node['id'] as { name: string } | null | undefined)?.name ?? '')
      : undefined;
    const within = isFunction ? own : suspect;
    if (isFunction && within !== undefined) markEntry(edits, node, lineOf);
    for (const child of children(node)) visit(child, inFunction || isFunction, within);
  };
  visit(program as unknown as AnyNode, false);
  return { edits, awaits };
}

function markEntry(edits: Edit[], node: AnyNode, lineOf: (offset: number) => number) {
  const body = node['body'] as AnyNode;
  const enter = `__lockstep.enter(${lineOf(node.start)})`;
  if (body.type === 'BlockStatement') edits.push({ at: body.start + 1, text: `${enter};` });
  else
    edits.push(
      { at: body.start, text: `(${enter},__lockstep.at(${lineOf(body.start)}),` },
      { at: body.end, text: ')' },
    );
}

/** Only an Error knows the line that threw it, so mark the others. */
function markThrow(edits: Edit[], { argument }: AnyNode) {
  const { start, end } = argument as AnyNode;
  edits.push({ at: start, text: '__lockstep.threw((' }, { at: end, text: '))' });
}

function prependToBody(edits: Edit[], body: AnyNode, call: string) {
  if (body.type === 'BlockStatement') edits.push({ at: body.start + 1, text: call });
  else edits.push({ at: body.start, text: `{${call}` }, { at: body.end, text: '}' });
}
