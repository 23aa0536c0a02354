/** Work that yields after each step, so that it does not block its thread for long. */
export type Steps<Result> = Generator<void, Result>;

export function runToCompletion<Result>(steps: Steps<Result>): Result {
  for (;;) {
    const { done, value } = steps.next();
    if (done) return value;
  }
}
