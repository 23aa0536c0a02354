import type { FeeRules } from './types.ts';

/** The first rule is free, and the second takes one percent. */
export const feeRules: FeeRules = new Map([
  [1, () => 0],
  [2, (cents: number) => Math.floor(cents / 100)],
]);

/** The fee rules of the next release. Replaying the log with them must not change history. */
export const nextFeeRules: FeeRules = new Map([...feeRules, [3, () => 100]]);

/** Formats cents as `40.00`. */
export function formatMoney(cents: number): string {
  const text = String(Math.abs(cents)).padStart(3, '0');
  return `${cents < 0 ? '−' : ''}${text.slice(0, -2)}.${text.slice(-2)}`;
}
