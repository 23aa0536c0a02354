/** A benchmark ran but was too slow. A crash exits with 1, so `.ci/nightly` can tell the two apart. */
export const missedTargetExitCode = 2;

/** Returns the word to print for a target, and sets the exit code if it was missed. */
export function checkTarget(isMet: boolean): string {
  if (!isMet) process.exitCode = missedTargetExitCode;
  return isMet ? 'met' : 'MISSED';
}
