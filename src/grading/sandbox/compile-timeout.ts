import type { Failure } from '../verdict/verdict.ts';

export const compileTimeoutFailure: Failure = {
  kind: 'timed-out',
  name: 'TimeoutError',
  message:
    'Compiling the code took too long and was stopped. Look for a very large file, or for deeply nested expressions or types.',
};
