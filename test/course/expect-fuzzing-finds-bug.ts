const maxFuzzCases = 2_000;

/**
 * Asserts that the fuzz case with a planted bug's recorded seed still finds the bug.
 *
 * @throws Error if it doesn't. The message suggests another seed that does.
 */
export function expectFuzzingFindsBug(
  { seed }: { readonly seed: number },
  findsBug: (seed: number) => boolean,
): void {
  if (findsBug(seed)) return;
  let other = 1;
  while (other <= maxFuzzCases && !findsBug(other)) other += 1;
  throw new Error(
    other > maxFuzzCases
      ? `None of ${maxFuzzCases} fuzz cases finds this bug. Either the fuzz cases no longer trigger it, or no invariant notices it.`
      : `The fuzz case of seed ${seed} no longer finds this bug. Write seed ${other} instead, which does.`,
  );
}
