/** Checks the client history of a simulated Raft run with Porcupine. */
import { historyOf, type CheckResult, type Trace } from '../../src/sim/index.ts';
import type { Reply } from '../../src/systems/raft/index.ts';
import { startGoProcess } from './go-process.ts';

export type LinearizabilityVerdict = 'linearizable' | 'not linearizable' | 'undecided';

/** Our checker's result, in the same terms as Porcupine's. */
export const verdictOf = ({ kind }: Pick<CheckResult, 'kind'>): LinearizabilityVerdict =>
  ({ ok: 'linearizable', violated: 'not linearizable', unknown: 'undecided' } as const)[kind];

const stepsPerKey = 50_000;

/**
 * The key-value operations of a run. Only `done` counts as a response, because an earlier attempt of a rejected request
 * can have taken effect. A read without a response constrains nothing, and is left out.
 */
const operationsOf = (trace: Trace) =>
  historyOf<unknown, Reply>(trace).flatMap(({ command, invocation, response }) => {
    if (typeof command !== 'string') return [];
    const call = { command, call: invocation.order };
    if (response?.reply.kind === 'done')
      return [{ ...call, return: response.order, output: response.reply.output }];
    return command.startsWith('get ') ? [] : [call];
  });

/** Starts Porcupine, and returns a function that checks a trace. @throws GoSetupError */
export function startPorcupine(): (trace: Trace) => LinearizabilityVerdict {
  const check = startGoProcess<LinearizabilityVerdict>('porcupine');
  return (trace) => {
    const operations = operationsOf(trace);
    // An operation without a response doesn't have to take effect, and the search is much faster without those.
    const completed = operations.filter((operation) => 'return' in operation);
    const verdict = check({ stepsPerKey, operations: completed });
    return verdict === 'linearizable' || completed.length === operations.length
      ? verdict
      : check({ stepsPerKey, operations });
  };
}
