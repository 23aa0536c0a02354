import { describe, expect, it } from 'vitest';
import { compileProgram } from './compile-program.ts';

describe('compileProgram', () => {
  const account = 'export interface Account { id: string }\nexport const open = 1;\n';

  it('names an import that does not exist before anything runs', () => {
    const files = {
      '/a.ts': "// See './account.ts'.\nimport { close } from './account.ts';\nclose();\n",
      '/account.ts': account,
    };
    expect(() => compileProgram(files, '/a.ts')).toThrow(
      expect.objectContaining({
        line: 2,
        message: expect.stringMatching(/^'\.\/account\.ts' does not export close/),
      }),
    );
  });

  it('requires no value for a type that is imported or exported again', () => {
    const files = {
      '/a.ts':
        "import { Account, open } from './account.ts';\nexport { Account };\nexport const a: Account = { id: `${open}` };\n",
      '/account.ts': account,
    };
    expect(Object.keys(compileProgram(files, '/a.ts').modules)).toEqual(['/a.ts', '/account.ts']);
  });

  it('handles modules that import each other', () => {
    const files = {
      '/a.ts': "import { b } from './b.ts';\nexport const a = () => b;\n",
      '/b.ts': "import { a } from './a.ts';\nexport const b = () => a;\n",
    };
    expect(Object.keys(compileProgram(files, '/a.ts').modules)).toEqual(['/a.ts', '/b.ts']);
  });
});

it('doesn’t claim that a file outside the example is missing', () => {
  expect(() => compileProgram({ '/a.ts': "import './b.ts';" }, '/a.ts')).toThrow(/isn’t allowed.*files=/);
});
