/** A benchmark ran but was too slow. A crash exits with 1, so `.ci/nightly` can tell the two apart. */
export const missedTargetExitCode = 2;
