import { applyCommand, entriesAfter } from '#solution/capstone/fault-injection';
import { StatementReadModel } from '#solution/capstone/statement';
import { raftServer, type AnyServer } from '../raft/index.ts';
import type { BankComponents } from './components.ts';
import type { BankMachine, BankSnapshot } from './types.ts';

export { FEES } from '#solution/capstone/ledger';

export const balanceOf = (accounts: BankSnapshot['accounts'], name: string): number =>
  accounts[name]?.balance ?? 0;

export const totalBalance = (accounts: BankSnapshot['accounts']): number =>
  Object.values(accounts).reduce((sum, { balance }) => sum + balance, 0);

/** The servers have the same messages and the same log as those that learners write: no pre-votes, no snapshots. */
export const createRaftNode = (machine: BankMachine): AnyServer =>
  raftServer(machine, { preVote: false, snapshotAfter: Infinity });

/**
 * The reference solutions on the reference Raft servers. A run compares the learner's bank with this one after each
 * command. It's also the fallback for functions that the learner hasn't written yet.
 */
export const referenceBank: BankComponents = {
  applyCommand,
  entriesAfter,
  createRaftNode,
  StatementReadModel,
};
