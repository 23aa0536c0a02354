/**
 * The bank of the last chapter: what its learners build in five steps, a storm that tests it, and the story of a failure in money. It runs on
 * any Raft server, the learner’s or the course’s.
 */
export type { BankReport, Prevented, PreventedBy } from './report.ts';
export type { BankParts, View } from './parts.ts';
export type * from './types.ts';
export {
  promises,
  type BankProperty,
  /** @deprecated Use `BankProperty`. */
  type BankProperty as BankPromise,
} from './audit.ts';
export { bankSystem, type BankSystem } from './cluster.ts';
export { drawBankStorm } from './storm.ts';
export { reference } from './reference.ts';
export { reportOf } from './report.ts';
export { brokenBy, stormInSteps, type BrokenStorm } from './check-bank.ts';
export {
  recordStorm,
  type AccountRecord,
  type MemberRecord,
  type StormRecord,
  type Stretch,
} from './record.ts';
