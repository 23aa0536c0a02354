import type { CompiledSolution } from './sandboxed-solution.ts';
import type { AuditResult } from './bank/audit.ts';

/** What a lab runs on an engine: a state machine and its commands. */
export interface LabWorkload {
  readonly owner: 'own' | 'reference';
  /** Such as `bank account`. */
  readonly name: string;
  /** Says whose code runs. */
  readonly message: string;
  readonly machine: CompiledSolution;
  commandOf(id: number): unknown;
  /**
   * Additional checks of the state machine's behavior.
   *
   * @param ids the command IDs in log order
   */
  audit?(ids: readonly number[]): Promise<AuditResult>;
}
