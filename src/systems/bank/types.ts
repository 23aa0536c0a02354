import type { Entry } from '#solution/capstone/audit-trail';
import type { IdempotencyRecord } from '#solution/capstone/idempotency-keys';
import type { Account } from '#solution/state-machines/bank-account';
import type { StateMachine } from '../voting/index.ts';

export type { Entry } from '#solution/capstone/audit-trail';
export type { Bank, BankCommand, FeeRules } from '#solution/capstone/fault-injection';
export type { PaymentRequest } from '#solution/capstone/idempotency-keys';
export type { Command } from '#solution/capstone/ledger';
export type { Statement } from '#solution/capstone/statement';

/** A `Bank` as immutable data that JSON can represent, which the simulator and Raft's snapshots require. */
export interface BankSnapshot {
  readonly accounts: Readonly<Record<string, Account>>;
  readonly today: number;
  readonly records: Readonly<Record<string, IdempotencyRecord>>;
  readonly feeRule: number;
  readonly trail: readonly Entry[];
}

/** Its commands and responses are text. */
export type BankMachine = StateMachine<BankSnapshot, string, string>;

export type Transition = ReturnType<BankMachine['apply']>;
