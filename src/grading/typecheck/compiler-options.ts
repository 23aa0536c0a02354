import ts from 'typescript';

/**
 * Learners' code is checked as strictly as the course itself (tsconfig.json; compiler-options.test.ts compares the two), but
 * for a program that runs outside a page.
 */
export const learnerCompilerOptions: ts.CompilerOptions = {
  target: ts.ScriptTarget.ES2022,
  lib: ['lib.es2023.d.ts'],
  types: [],
  module: ts.ModuleKind.ESNext,
  moduleResolution: ts.ModuleResolutionKind.Bundler,
  moduleDetection: ts.ModuleDetectionKind.Force,
  strict: true,
  noUncheckedIndexedAccess: true,
  noImplicitOverride: true,
  noFallthroughCasesInSwitch: true,
  allowUnreachableCode: false, // `language-service.ts` uses this error to find unreachable code
  exactOptionalPropertyTypes: false,
  verbatimModuleSyntax: true,
  isolatedModules: true,
  allowImportingTsExtensions: true,
  skipLibCheck: true,
  noEmit: true,
};
