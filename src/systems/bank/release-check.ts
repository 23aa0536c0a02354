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
  { applied, stateAfter, length }: DifferentialChecker,
): BankViolation | undefined {
  const { trail } = stateAfter(length - 1)!;
  const nextRelease = toBankMachine(components, nextFeeRules);
  let bank = nextRelease.initial;
  for (const { text } of applied) bank = nextRelease.apply(bank, text).state;
  if (deepEqual(bank.trail, trail)) return undefined;
  const mismatch = trail.findIndex((entry, index) => !deepEqual(entry, bank.trail[index]));
  const [original, replayed] = [trail[mismatch], bank.trail[mismatch]].map((entry) =>
    entry
      ? entry.postings.map(({ account, cents }) => `${account} ${formatMoney(cents)}`).join(', ')
      : 'nothing',
  );
  return {
    property: 'release',
    message: `The next release of the bank has ${nextFeeRules.size} fee rules instead of ${feeRules.size}. Replaying the log with it changes history: request ${trail[mismatch]?.key} originally moved ${original}, but now moves ${replayed}.`,
  };
}
