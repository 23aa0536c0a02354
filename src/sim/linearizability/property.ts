import type { CheckResult } from '../check-result.ts';
import type { Trace } from '../trace/trace.ts';
import { checkLinearizable } from './check.ts';
import { historyOf } from './history.ts';
import type { SequentialModel } from './search.ts';

/** Creates an `finalCheck` check that a run's history is linearizable. */
export const linearizable =
  <State, Command, Reply>(model: SequentialModel<State, Command, Reply>, budget?: number) =>
  (trace: Trace): CheckResult =>
    checkLinearizable(model, historyOf<Command, Reply>(trace), { budget });
