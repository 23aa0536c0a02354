/** A crash exits with 1, so `.ci/nightly` can tell the two apart. */
const missedTargetExitCode = 2;

/** Returns the word to print for a target, and sets the exit code if it was missed. */
export function checkTarget(isMet: boolean): string {
  if (!isMet) process.exitCode = missedTargetExitCode;
  return isMet ? 'met' : 'MISSED';
}

/** Two measurements from the same run, in the same unit. */
export interface Comparison {
  readonly ours: number;
  readonly baseline: number;
}

export type RatioTarget = { readonly atMost: number } | { readonly atLeast: number };

/** Prints `ours / baseline` beside its target, and sets the exit code if it was missed. */
export function checkRatio(
  name: string,
  { ours, baseline }: Comparison,
  target: RatioTarget,
  unit = 'ms',
): void {
  const ratio = ours / baseline;
  const format = (value: number) => `${value.toFixed(value < 100 ? 1 : 0).padStart(7)} ${unit}`;
  const result =
    'atMost' in target
      ? `at most ${target.atMost}  ${checkTarget(ratio <= target.atMost)}`
      : `at least ${target.atLeast}  ${checkTarget(ratio >= target.atLeast)}`;
  console.log(
    `${name.padEnd(40)} ${format(ours)}  baseline ${format(baseline)}  ratio ${ratio.toFixed(3)}  ${result}`,
  );
}
