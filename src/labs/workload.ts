import type { CompiledAnswer } from './sandboxed-solution.ts';
import type { Findings } from './bank/audit.ts';

/** What a lab runs on an engine: a machine, and the commands that it gets. */
export interface Task {
  readonly whose: 'own' | 'reference';
  /** Such as `bank account`. */
  readonly name: string;
  /** Why some of it is not the learner's, in sentences. */
  readonly why: readonly string[];
  readonly machine: CompiledAnswer;
  commandOf(id: number): unknown;
  /**
   * Checks what the machine has done, beyond what all labs check.
   *
   * @param ids the commands in the order of the log
   */
  audit?(ids: readonly number[]): Promise<Findings>;
}
