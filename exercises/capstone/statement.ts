/**
 * Ida gets her statements on paper, so Monday's must not say something else on
 * Tuesday. Write the read model that builds them from the audit trail. It can
 * lag, so it has to know when a statement is safe to print.
 *
 * ```text
 * apply: day 1, Ida +5000     apply: day 2, Ida −1200
 * getStatement('Ida', 1) → opening    0, closing 5000, one line, final
 * getStatement('Ida', 2) → opening 5000, closing 3800, one line, not final
 * ```
 *
 * - A statement lists the account's postings of that day, in the trail's order.
 * - It has the balances at the start and end of the day, as far as the read
 *   model knows. That goes for any day and account. Balances start at 0.
 * - A final statement never changes. Set `isFinal` as soon as no future entry
 *   can affect the statement, and no earlier.
 */
// Lesson: docs/09-capstone/02-transfers-and-audit-trail/index.mdx
import { unfinished } from '#course/unfinished';
import type { Entry } from '#exercise/capstone/audit-trail';

export interface StatementLine {
  key: string; // of the request
  cents: number; // negative if money left the account
}

export interface Statement {
  opening: number;
  lines: StatementLine[];
  closing: number;
  isFinal: boolean;
}

export class StatementReadModel {
  // The state of the read model:

  /** Called once for each entry, in order. Days never decrease. */
  apply(entry: Entry): void {
    unfinished('record the postings');
  }

  getStatement(account: string, day: number): Statement {
    unfinished('return the statement for this day');
  }
}
