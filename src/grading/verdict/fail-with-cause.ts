import { chai } from 'vitest';

/**
 * Fails the test with a message that explains an exception from the solution. Part of `#suite`.
 *
 * @param cause what the solution threw, so that the grader can show it and its line
 */
export function failWithCause(message: string, cause: unknown): never {
  throw Object.assign(new chai.AssertionError(message), { cause });
}
