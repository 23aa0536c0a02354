import { describe, it, TestRunner } from 'vitest';

/**
 * Like `describe.each`, for exercises, pages, figures or scenarios that `defineTests` loads by name. If it throws, the
 * error becomes a failing test under that name. So `-t <name>` reports it, and the other content is still tested.
 */
export function describeContent(
  names: Iterable<string>,
  defineTests: (name: string) => void | Promise<void>,
): void {
  for (const name of names)
    describe(name, async () => {
      try {
        await defineTests(name);
        // Vitest rejects an empty group, such as that of a lesson without examples.
        if (TestRunner.getCurrentSuite().tasks.length === 0) it.skip('has nothing to test', () => {});
      } catch (error) {
        it('can be loaded', () => Promise.reject(error));
      }
    });
}
