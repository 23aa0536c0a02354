import { deepEqual } from '../../lib/data/deep-equal.ts';
import type { DifferentialChecker, BankViolation } from './differential-check.ts';
import { feeRules, formatMoney, nextFeeRules } from './fees.ts';
import { toBankMachine, type BankComponents } from './components.ts';

/**
 * Checks that replaying the log with the next release, which has more fee rules, produces the same audit
 * trail.
 */
export function checkNextRelease(
  components: BankComponents,
  { applied, after, length }: DifferentialChecker,
): BankViolation | undefined {
  const { trail } = after(length - 1)!;
  const next = toBankMachine(components, nextFeeRules);
  let bank = next.initial;
  for (const { text } of applied) bank = next.apply(bank, text).state;
  if (deepEqual(bank.trail, trail)) return undefined;
  const at = trail.findIndex((entry, index) => !deepEqual(entry, bank.trail[index]));
  const [was, is] = [trail[at], bank.trail[at]].map((entry) =>
    entry
      ? entry.postings.map(({ account, cents }) => `${account} ${formatMoney(cents)}`).join(', ')
      : 'nothing',
  );
  return {
    property: 'release',
    sentence: `The next release of the bank has ${nextFeeRules.size} fee rules instead of ${feeRules.size}. Replaying the log with it changes history: request ${trail[at]?.key} originally moved ${was}, but now moves ${is}.`,
  };
}
