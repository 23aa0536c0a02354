/** Such as `1 hour` or `2.5 hours`. The noun's plural must end in a plain s. */
export const formatCount = (count: number, noun: string): string =>
  `${count} ${noun}${count === 1 ? '' : 's'}`;
