import { sameState } from '../voting/index.ts';
import type { Audit, BankViolation } from './audit.ts';
import { feeRules, inMoney, nextFeeRules } from './line.ts';
import { machineOf, type BankParts } from './parts.ts';

/** The next release knows more fee rules. When it replays the log, the past must stay as it was. */
export function flawOfRelease(
  parts: BankParts,
  { applied, after, length }: Audit,
): BankViolation | undefined {
  const { trail } = after(length - 1)!;
  const next = machineOf(parts, nextFeeRules);
  let bank = next.initial;
  for (const { text } of applied) bank = next.apply(bank, text).state;
  if (sameState(bank.trail, trail)) return undefined;
  const at = trail.findIndex((entry, nth) => !sameState(entry, bank.trail[nth]));
  const [was, is] = [trail[at], bank.trail[at]].map((entry) =>
    entry ? entry.postings.map(({ account, cents }) => `${account} ${inMoney(cents)}`).join(', ') : 'nothing',
  );
  return {
    promise: 'release',
    sentence: `The next release of the bank has ${Object.keys(nextFeeRules).length} fee rules instead of ${Object.keys(feeRules).length}. Replaying the log with it changes history: order ${trail[at]?.order} originally moved ${was}, but now moves ${is}.`,
  };
}
