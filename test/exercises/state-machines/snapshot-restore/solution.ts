/**
 * A replica restarts on Tuesday, and its balances are right to the cent. On
 * Thursday, Ana's phone retries Monday's payment, and this replica pays the
 * bill again. Fix its snapshots, and then write `recover`.
 *
 * ```text
 * Monday    payment 2, −€30   → receipt 2, Ana has €70
 * Tuesday   restart from a snapshot
 * Thursday  payment 2 again   → must be receipt 2, and Ana still has €70
 * ```
 *
 * - A restored ledger behaves like one that never restarted. It has the same
 *   position and balances, and returns the same receipt for every later payment.
 * - A snapshot is text, and it's all that survives a restart. Taking one
 *   doesn't change the ledger.
 * - `recover` returns the ledger as it is after the whole log. Each entry
 *   counts once, whether it's in the snapshot or comes after it.
 */

export interface Payment {
  id: number; // the idempotency key: a retry has the same one
  account: string;
  cents: number; // negative for a bill
}

export interface Ledger {
  position: number; // how many log entries have been applied
  balances: Map<string, number>;
  receipts: Map<number, number>; // payment ID → receipt number
  nextReceipt: number;
}

export function newLedger(): Ledger {
  return {
    position: 0,
    balances: new Map(),
    receipts: new Map(),
    nextReceipt: 1,
  };
}

/** Applies the next log entry, and returns its receipt number. */
export function applyPayment(ledger: Ledger, payment: Payment): number {
  ledger.position++;
  const stored = ledger.receipts.get(payment.id);
  if (stored !== undefined) return stored;
  const balance = ledger.balances.get(payment.account) ?? 0;
  ledger.balances.set(payment.account, balance + payment.cents);
  const receipt = ledger.nextReceipt++;
  ledger.receipts.set(payment.id, receipt);
  return receipt;
}

export function takeSnapshot(ledger: Ledger): string {
  // JSON turns a `Map` into `{}`, so `[...map]` converts it to a list of pairs.
  // BEGIN SOLUTION: save the ledger
  // The state is everything that `applyPayment` reads or changes, not only
  // the money.
  return JSON.stringify({
    position: ledger.position,
    balances: [...ledger.balances],
    receipts: [...ledger.receipts],
    nextReceipt: ledger.nextReceipt,
  });
  // END SOLUTION
}

export function restore(snapshot: string): Ledger {
  // BEGIN SOLUTION: read the ledger back
  const saved = JSON.parse(snapshot);
  const ledger = newLedger();
  ledger.position = saved.position;
  ledger.balances = new Map(saved.balances);
  ledger.receipts = new Map(saved.receipts);
  ledger.nextReceipt = saved.nextReceipt;
  return ledger;
  // END SOLUTION
}

/** @param log every entry since the beginning, including those in the snapshot */
export function recover(snapshot: string, log: Payment[]): Ledger {
  // BEGIN SOLUTION: restore the snapshot, and replay the rest of the log
  const ledger = restore(snapshot);
  const rest = log.slice(ledger.position);
  for (const payment of rest) applyPayment(ledger, payment);
  return ledger;
  // END SOLUTION
}
