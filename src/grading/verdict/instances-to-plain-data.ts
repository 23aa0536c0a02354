import { createPlainDataConverter } from '../../lib/data/to-plain-data.ts';

/**
 * Converts instances of a solution's own classes to plain data. It costs nothing if the solution declares no class.
 *
 * @param solutionCode the solution and the solutions that it imports, as JavaScript
 * @param exerciseCode the test suite and the reference solution. A getter is a field if they use a field of that name.
 */
export function createInstanceConverter(
  solutionCode: string,
  exerciseCode: string,
): (result: unknown) => unknown {
  const declarations = solutionCode.matchAll(
    /\bclass\s+([\w$]+)\s*(?:extends\b|\{)|\b([\w$]+)\s*=\s*class\b/g,
  );
  const classNames = new Set([...declarations].map(([, declared, assigned]) => declared ?? assigned));
  if (classNames.size === 0) return (result) => result;
  const fieldNames = new Set(exerciseCode.match(/(?<=[{,]\s*)\w+(?=\s*:)|(?<=[\w)\]]\.)\w+\b(?!\()/g));
  return createPlainDataConverter({
    isRecordClass: (name) => classNames.has(name),
    isField: (name) => fieldNames.has(name),
  });
}
