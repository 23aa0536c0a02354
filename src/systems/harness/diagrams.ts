import { AuctionService } from '#solution/aeron-cluster/first-service';
import { followerWith } from '../../../test/exercises/raft/append-entries/system.ts';
import { voterWith } from '../../../test/exercises/raft/request-vote/system.ts';
import { runScenario, type Scenario, type System, type Trace } from '../../sim/index.ts';
import { membersOf } from '../aeron/cluster.ts';
import type { AeronMemberState } from '../aeron/consensus/state.ts';
import { observedAuctionSystem, findPriceMismatch } from '../aeron/services/observed-auction.ts';
import { receiverSolution } from '../ordering/index.ts';
import { replicaIds, sequencedCounterSystem } from '../ordering/sequenced/counter.ts';
import { slowTiming } from '../raft/slow-timing.ts';
import { learnerService } from './aeron-cluster/service.ts';
import type { ExerciseSystem, LearnerExports } from './exercise-system.ts';
import { explainAbortedRun, isUnfinished, withResultDiagnostics } from './reference-fallback.ts';
import { checkedRaftCluster } from './raft/cluster.ts';
import { withLearnerBuffer } from './total-ordering/learner-receiver.ts';
import { deliveryOrderViolation } from './total-ordering/sequenced-system.ts';

const servers = ['n1', 'n2', 'n3'];

/** By exercise, the system in which a live diagram runs the learner's code. */
const builders: Readonly<Record<string, ExerciseSystem['build']>> = {
  'aeron-cluster/first-service': (learnerExports, onFallback): System => ({
    ...observedAuctionSystem(
      learnerService(learnerExports, { name: 'AuctionService', Reference: AuctionService }, onFallback),
    ),
    invariant: ({ state }) =>
      membersOf(3)
        .map((id) => findPriceMismatch(state(id) as AeronMemberState))
        .find(Boolean),
  }),
  'raft/request-vote': (learnerExports, onFallback) =>
    checkedRaftCluster(servers, () => voterWith(learnerExports, onFallback, slowTiming)),
  'raft/append-entries': (learnerExports, onFallback) =>
    checkedRaftCluster(servers, () => followerWith(learnerExports, onFallback, slowTiming)),
  'total-ordering/in-order-delivery': (learnerExports, onFallback): System => ({
    ...sequencedCounterSystem(withLearnerBuffer(receiverSolution, learnerExports, onFallback)),
    invariant: (world) => deliveryOrderViolation(replicaIds, world),
  }),
};

export interface DiagramRun {
  readonly trace: Trace;
  /** The functions that the run needed and the solution doesn't implement. The reference stood in for them. */
  readonly unfinished: readonly string[];
  /** The invariant violation that ended the run. */
  readonly violation: string | undefined;
  /** The invalid result that ended the run. */
  readonly error: string | undefined;
}

/**
 * Runs a diagram's scenario with a learner's exports. Call it only in the sandbox.
 *
 * @throws whatever the solution throws, so that the sandbox can report its line and recognize an endless loop
 */
export function runInDiagram(
  exercise: string,
  learnerExports: LearnerExports,
  scenario: Scenario,
): DiagramRun {
  const unfinished = new Set<string>();
  const thrown: unknown[] = [];
  const wrapped = Object.fromEntries(
    Object.entries(learnerExports).map(([name, value]) => [name, recordingErrors(value, thrown)]),
  );
  // Checks at the end would blame the solution for requests that the reader's crashes left unanswered.
  const { finalCheck: _, ...system } = withResultDiagnostics(
    builders[exercise]!(wrapped, (name) => unfinished.add(name)),
  );
  const { trace, failure, error } = runScenario(system, scenario);
  // A reference method that stands in for an unfinished one can fail on the learner's fields.
  if (failure?.source === 'error' && thrown.length > 0 && unfinished.size === 0) throw thrown[0];
  return {
    trace,
    unfinished: [...unfinished],
    violation: failure?.source === 'invariant' ? failure.message : undefined,
    error: error && explainAbortedRun(trace, error).message,
  };
}

/**
 * Collects what a function or the methods of a class throw, because the simulator keeps only an error's
 * message and drops its stack.
 */
function recordingErrors(value: unknown, thrown: unknown[]): unknown {
  if (typeof value !== 'function') return value;
  function record<Result>(run: () => Result): Result {
    try {
      return run();
    } catch (error) {
      if (!isUnfinished(error)) thrown.push(error);
      throw error;
    }
  }
  return new Proxy(value, {
    apply: (target, self, inputs) => record(() => Reflect.apply(target, self, inputs) as unknown),
    construct: (target, inputs) =>
      new Proxy(
        record(() => Reflect.construct(target, inputs) as object),
        {
          get(instance, key) {
            const member: unknown = Reflect.get(instance, key);
            return typeof member === 'function' ? recordingErrors(member.bind(instance), thrown) : member;
          },
        },
      ),
  });
}
