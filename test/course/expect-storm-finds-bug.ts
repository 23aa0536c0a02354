const maxStorms = 2_000;

/**
 * Asserts that the storm with a planted bug's recorded seed still finds the bug.
 *
 * @throws Error if it doesn't. The message suggests another seed that does.
 */
export function expectStormFindsBug(
  { seed }: { readonly seed: number },
  findsBug: (seed: number) => boolean,
): void {
  if (findsBug(seed)) return;
  let other = 1;
  while (other <= maxStorms && !findsBug(other)) other += 1;
  throw new Error(
    other > maxStorms
      ? `None of ${maxStorms} storms finds this bug. Either the storms no longer trigger it, or no invariant notices it.`
      : `The storm of seed ${seed} no longer finds this bug. Write seed ${other} instead, which does.`,
  );
}
