import { chai } from 'vitest';

/**
 * Fails the test with a message that explains an exception from the solution. Part of `#suite`.
 *
 * @param cause what the solution threw, so that the grader can show it and its line
 */
export function failWithCause(message: string, cause: unknown): never {
  throw Object.assign(new chai.AssertionError(message), { cause });
}

/**
 * Fails the test, and says which requirement the solution violates. It's for a check that's about another requirement
 * than the test that runs it. Part of `#suite`.
 *
 * @param requirement its position in the task's list, starting at 1. If it's undefined, the test's own applies.
 */
export function failRequirement(requirement: number | undefined, message: string): never {
  throw Object.assign(new chai.AssertionError(message), { requirement });
}

/** Like Vitest's `assert`, but fails with `failRequirement`. Part of `#suite`. */
export function assertRequirement(
  requirement: number | undefined,
  isOk: unknown,
  message: string,
): asserts isOk {
  if (!isOk) failRequirement(requirement, message);
}
