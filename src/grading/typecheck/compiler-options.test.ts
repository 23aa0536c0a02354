import ts from 'typescript';
import { expect, it } from 'vitest';
import { repoRoot } from '../../lib/node/repo-root.ts';
import { learnerCompilerOptions } from './compiler-options.ts';

it('checks learners’ code as strictly as tsconfig.json checks the course', () => {
  const { config } = ts.readConfigFile(`${repoRoot}/tsconfig.json`, ts.sys.readFile);
  const course = ts.parseJsonConfigFileContent(config, ts.sys, repoRoot).options;
  // Intended differences: a learner’s program has no DOM, no Node, no JSX, and only the lesson’s files beside it.
  const own: ts.CompilerOptions = { ...learnerCompilerOptions };
  for (const key of [
    'lib',
    'types',
    'paths',
    'jsx',
    'resolveJsonModule',
    'configFilePath',
    'pathsBasePath',
  ]) {
    delete course[key];
    delete own[key];
  }
  expect(own).toEqual(course);
  expect(learnerCompilerOptions.lib).toEqual(['lib.es2023.d.ts']);
  expect(learnerCompilerOptions.types).toEqual([]);
});
