/**
 * The capstone's bank: the components that learners build in five stages, a test that injects random faults, and
 * failure reports in terms of money. It runs on any Raft server, the learner's or the reference.
 */
export { applyText, createBank, type BankComponents } from './components.ts';
export type * from './types.ts';
export { bankProperties, type BankProperty } from './differential-check.ts';
export { bankSystem } from './cluster.ts';
export { nextFeeRules } from './fees.ts';
export { generateBankScenario } from './generate-scenario.ts';
export { referenceBank } from './reference.ts';
export { checkSeedInSteps, findViolation, type FailingRun } from './check-bank.ts';
