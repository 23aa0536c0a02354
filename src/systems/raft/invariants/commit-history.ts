import type { NodeId, Time } from '../../../sim/index.ts';
import type { Entry, LogIndex, Term } from '../types.ts';

/** The entries that a run has committed so far, each as it was on the first server that knew it to be committed. */
export interface CommitHistory {
  readonly last: LogIndex;
  at(index: LogIndex): CommitRecord | undefined;
  /**
   * `commit` is undefined for an entry that was never observed, because a server appended, committed and
   * compacted it in one step.
   */
  add(index: LogIndex, commit: CommitRecord | undefined): void;
}

export interface CommitRecord {
  readonly entry: Entry<unknown>;
  /** The term of the first server that knew it to be committed. It can be later than the entry's term. */
  readonly commitTerm: Term;
  readonly node: NodeId;
  readonly at: Time;
}

export function createCommitHistory(): CommitHistory {
  const commits: (CommitRecord | undefined)[] = [];
  return {
    get last() {
      return Math.max(0, commits.length - 1);
    },
    at: (index) => commits[index],
    add(index, commit) {
      commits[index] = commit;
    },
  };
}
