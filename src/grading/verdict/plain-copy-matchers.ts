import { chai } from 'vitest';
import { deepCopy } from './deep-values.ts';

/**
 * Makes Vitest's equality matchers compare plain copies. Otherwise, a solution could return an object with an
 * `asymmetricMatch` method, and `toEqual` would use it. The suite's own matchers, such as
 * `expect.any(String)`, still work.
 */
export function installPlainCopyMatchers(): void {
  chai.use(({ Assertion }, { overwriteMethod, flag }) => {
    for (const matcher of ['toEqual', 'toStrictEqual', 'toMatchObject', 'toContainEqual'])
      overwriteMethod(
        Assertion.prototype,
        matcher,
        (original: (this: object, expected: unknown) => unknown) =>
          function (this: object, expected: unknown) {
            flag(this, 'object', deepCopy(flag(this, 'object')));
            return original.call(this, deepCopy(expected));
          },
      );
  });
}
