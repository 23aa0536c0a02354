import type { SourceFiles } from '../../grading/sandbox/runner-types.ts';

export const sameFiles = (a: SourceFiles, b: SourceFiles): boolean => {
  const paths = Object.keys(a);
  return paths.length === Object.keys(b).length && paths.every((path) => a[path] === b[path]);
};
