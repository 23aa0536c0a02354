import { historyOf, type Trace } from '../../sim/index.ts';
import { commandLabel } from '../raft/description/server-state.ts';

/**
 * A liveness check: describes the first request that never got a result. Faults must end early enough for
 * every client to retry.
 */
export function findUnansweredRequest(trace: Trace): string | undefined {
  const pending = historyOf(trace).find(({ response }) => !response);
  return pending && `${pending.client}’s request “${commandLabel(pending.command)}” never completed.`;
}
