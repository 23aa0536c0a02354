import { createPlainDataConverter } from '../../lib/data/to-plain-data.ts';

/** The names that some code uses for fields, in object literals and property accesses. */
export const fieldNamesIn = (code: string): string[] => [
  ...new Set(code.match(/(?<=[{,]\s*)\w+(?=\s*:)|(?<=[\w)\]]\.)\w+\b(?!\()/g)),
];

/**
 * Converts instances of a solution's own classes to plain data. It costs nothing if the solution declares no class.
 *
 * @param solutionCode the solution and the solutions that it imports, as JavaScript
 * @param fieldNames the getters that count as fields
 */
export function createInstanceConverter(
  solutionCode: string,
  fieldNames: readonly string[],
): (result: unknown) => unknown {
  const declarations = solutionCode.matchAll(
    /\bclass\s+([\w$]+)\s*(?:extends\b|\{)|\b([\w$]+)\s*=\s*class\b/g,
  );
  const classNames = new Set([...declarations].map(([, declared, assigned]) => declared ?? assigned));
  if (classNames.size === 0) return (result) => result;
  const fields = new Set(fieldNames);
  return createPlainDataConverter({
    isRecordClass: (name) => classNames.has(name),
    isField: (name) => fields.has(name),
  });
}
