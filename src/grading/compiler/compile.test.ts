import { afterEach, describe, expect, it } from 'vitest';
import { compile, CompileError, wrapModule } from './compile.ts';

type Callable = (...values: unknown[]) => never;

const evaluate = (source: string) => {
  const calls: string[] = [];
  const guard = {
    start: () => ({}),
    loop: (line: number) => calls.push(`loop ${line}`),
  };
  const exports: Record<string, Callable> = {};
  const body = globalThis.eval(wrapModule(compile(source, '/x.ts'), '/x.ts'));
  body((specifier: string) => others[specifier] ?? {}, exports, {
    ...guard,
    threw: (value: unknown) => value,
  });
  return { exports, calls };
};

/** The exports of the modules that a test's program imports. */
let others: Readonly<Record<string, object>> = {};
afterEach(() => void (others = {}));

const compileErrorOf = (source: string) => {
  try {
    compile(source, '/x.ts');
  } catch (error) {
    const { line, message } = error as CompileError;
    return `${line}: ${message}`;
  }
  return 'compiles';
};

describe('compile', () => {
  it('removes the types and leaves every statement on its line', () => {
    const source = 'interface A {\n  n: number;\n}\nexport const line = (a: A): number =>\n  a.n;\n';
    const { code } = compile(source, '/x.ts');
    expect(code.split('\n')).toHaveLength(source.split('\n').length);
    expect(code.split('\n')[3]).toContain('const line');
  });

  it('reports every kind of loop with its line', () => {
    const { calls } = evaluate(
      [
        'for (let i = 0; i < 1; i++) {}',
        'for (const x of [1]) x;',
        'for (const k in { a: 1 }) { k; }',
        'let n = 1;',
        'while (n-- > 0);',
        'do n++; while (n < 0);',
      ].join('\n'),
    );
    expect(calls).toEqual(['loop 1', 'loop 2', 'loop 3', 'loop 5', 'loop 6']);
  });

  it('keeps the meaning of loops without braces, nested and labelled', () => {
    const { exports } = evaluate(
      'export let sum = 0;\nouter: for (const a of [1, 2]) for (const b of [1, 2]) if (b === 2) continue outer; else sum += a * b;\n',
    );
    expect(exports['sum']).toBe(3);
  });

  it('keeps the meaning of loops that touch each other, have two labels or lack semicolons', () => {
    const { exports } = evaluate(
      'export let sum = 0\na: b: for (const x of [1, 2]) { sum += x; continue a }for (const x of [4]) sum += x\nif (sum) do sum += 8; while (false)\nelse while (true) throw 1',
    );
    expect(exports['sum']).toBe(15);
  });

  it('keeps arrows that return arrows, and calls within template strings', () => {
    const { exports } = evaluate(
      'export const add = (a: number) => (b: number) => `${[a, b].map((n) => n * 2)}`;\n',
    );
    expect((exports['add']!(1) as Callable)(2)).toBe('2,4');
  });

  it.each([
    ['an unfinished expression', 'const a = 1;\nconst b = ;\n', 2],
    ['a name declared twice', 'let a = 1;\n\nlet a = 2;\n', 3],
    ['a bracket too many', 'const a = 1;\n}\n', 2],
    ['an unterminated string', "const a = 'x;\n", 1],
  ])('rejects %s and says where', (_name, source, line) => {
    try {
      compile(source, '/x.ts');
      expect.unreachable();
    } catch (error) {
      expect(error).toBeInstanceOf(CompileError);
      expect((error as CompileError).line).toBe(line);
      expect((error as CompileError).frame).toContain(`> ${line} |`);
    }
  });

  it('detects a module that awaits at its top level', () => {
    expect(compile('await Promise.resolve();', '/x.ts').hasTopLevelAwait).toBe(true);
    expect(compile('export const f = async () => { await 1; };', '/x.ts').hasTopLevelAwait).toBe(false);
  });

  it('lets V8 name a function that does not exist', () => {
    const body = globalThis.eval(
      wrapModule(compile("import { gone } from './y.ts';\ngone(1);\n", '/x.ts'), '/x.ts'),
    );
    expect(() => body(() => ({}), {}, {})).toThrow(/gone\) is not a function/);
  });

  it('runs a file that begins with a shebang line', () => {
    expect(evaluate('#!/usr/bin/env tsx\nexport const one = 1;\n').exports['one']).toBe(1);
  });

  it('exports names from patterns, string names, and the default', () => {
    const { exports } = evaluate(
      [
        'export const { a, b: [c = 3, ...d], ...e } = { a: 1, b: [undefined, 4], f: 5 };',
        "export { a as 'a name' };",
        'export default [c, ...d]',
        'export enum Vote { Yes = 1 }',
        'export declare const nothing: string;',
      ].join('\n'),
    );
    expect({ ...exports }).toEqual({
      a: 1,
      c: 3,
      d: [4],
      e: { f: 5 },
      'a name': 1,
      default: [3, 4],
      Vote: { 1: 'Yes', Yes: 1 },
    });
  });

  it('exports a variable, not only its current value', () => {
    const { exports } = evaluate('export let n = 1;\nexport const next = () => { [n] = [n + 1]; };\n');
    exports['next']!();
    expect(exports['n']).toBe(2);
  });

  it('lets a program use the names exports, require and module', () => {
    const { exports } = evaluate(
      'const exports = { a: 1 };\nconst require = 2;\nconst module = { exports, require };\nexport { module };\n',
    );
    expect(exports['module']).toEqual({ exports: { a: 1 }, require: 2 });
  });

  it('calls the right function in code without semicolons', () => {
    others = { './log.ts': { log: (value: unknown) => calls.push(value) } };
    const calls: unknown[] = [];
    evaluate(
      "import { log } from './log.ts'\nconst x = 5\nlog(x)\nif (!x) log(1)\nelse log(2)\nfor (;;) { log(3)\nbreak }\n",
    );
    expect(calls).toEqual([5, 2, 3]);
  });

  it('replaces an import everywhere except where a local name hides it', () => {
    others = { './n.ts': { n: 1 } };
    const { exports } = evaluate(
      [
        "import { n } from './n.ts';",
        'export const seen = [n, { n }.n, ((n: number) => n)(2), `${n}`];',
        'for (const n of [3]) seen.push(n);',
        'try { throw 4; } catch (n) { seen.push(n as number); }',
        'seen.push((function () { { var n = 5; } return n; })());',
        'n: for (;;) break n;',
      ].join('\n'),
    );
    expect(exports['seen']).toEqual([1, 1, 2, '1', 3, 4, 5]);
  });
});

describe('a program that cannot run', () => {
  it.each([
    [
      'a syntax error inside an arrow function',
      'const f = (a: number) => {\n  const x = ;\n};\n',
      /^2: Unexpected token ;/,
    ],
    [
      'a missing bracket inside a callback',
      '[1].map((n): number => {\n  if (n > 1 {\n  }\n});\n',
      /^2: .*expected "\)"/,
    ],
    ['a bracket that is never closed', 'if (1) {\n', /^2: Unexpected token: the file ends/],
    ['a decorator', 'class A {\n  @log b() {}\n}\n', /^2: .*decorators/],
    ['accessor', 'class A {\n  accessor b = 1;\n}\n', /^2: .*`accessor`/],
    ['using', '\n{ using file = open(); }\n', /^2: .*`using`/],
    ['import.meta', '\nconsole.log(import.meta.url);\n', /^2: .*`import\.meta`/],
    ['import(…)', "\nawait import('./x.ts');\n", /^2: .*does not support import\(…\)/],
    ['a namespace that holds a value', '\nnamespace A.B { export const c = 1; }\n', /^2: .*namespaces/],
    ['JSX', 'const a = (\n  <p>text</p>\n);\n', /^2: .*HTML or JSX/],
    ['a React component', 'const a = () => (\n  <Lab size={1} />\n);\n', /^2: .*HTML or JSX/],
    ['a Markdown fence', '```ts\nconst a = 1;\n```\n', /^1: This line is Markdown/],
    ['a conflict that git left', 'const a = 1;\n<<<<<<< HEAD\n', /^2: .*conflict marker/],
    ['syntax that is newer than Node 20', 'const a = /(?i:b)/;\n', /^1: Invalid regular expression/],
    ['a zero-width space', 'const a = 1;\nconst\u200b b = 2;\n', /^2: .*U\+200B, a zero-width space/],
    ['a line separator', "const a = 1;\nconst b = 'c\u2028';\n", /^2: .*U\+2028/],
    [
      'curly quotation marks',
      'const a = \u201cb\u201d;\n',
      /^1: The character \u201c is U\+201C, .* Write " instead\.$/,
    ],
    ['a quotation mark that does not close', "const a = 'b\u2019;\n", /^1: .*U\+2019.* Write ' instead/],
    ['full-width letters', '\uff43onst a = 1;\n', /^1: .*U\+FF43.* looks like c/],
    ['a full-width bracket', 'const a = [1\uff3d;\n', /^1: .*U\+FF3D.* looks like \]/],
    ['a character that no program has', 'const a = 1 \u2603;\n', /^1: Unexpected (character|token) \u2603/],
  ])('with %s gets an explanation on its line', (_name, source, expected) => {
    expect(compileErrorOf(source)).toMatch(expected);
  });

  it('gets an explanation when an expression is too long for the parser', () => {
    expect(compileErrorOf(`const a = ${'['.repeat(10_000)}${']'.repeat(10_000)};\n`)).toMatch(
      /too many parts/,
    );
  });

  it.each([
    ['a namespace of types', 'namespace A { export type B = 1; export interface C {} }\n'],
    [
      'a namespace that is only declared',
      'declare namespace A { const b: number; namespace C { let d: 1; } }\n',
    ],
    ['the word namespace in a text', "const namespace = 'namespace A { const b = 1 }';\n"],
    ['non-breaking spaces and a byte order mark', '\ufeffconst\u00a0a = 1;\ufeff const b = 2;\n'],
    ['non-ASCII characters in strings and comments', "const a = '\uff41\u201c'; // \u2019\n"],
  ])('is accepted with %s', (_name, source) => {
    expect(compileErrorOf(source)).toBe('compiles');
  });
});
