import {
  receiverSolution,
  sequencedSystem,
  sequencerSolution,
  type ReplicaState,
} from '../../ordering/index.ts';
import { toCheckResult, type NodeId, type System, type Trace, type World } from '../../../sim/index.ts';
import { withReferenceFallback } from '../reference-fallback.ts';
import type { LearnerExports } from '../exercise-system.ts';
import { findUnansweredRequest } from '../liveness.ts';
import { withLearnerBuffer } from './learner-receiver.ts';

type FallbackListener = (name: string) => void;

/**
 * Builds a system that runs the learner's sequencer and hold-back buffer. Fallbacks to the
 * reference are reported separately for each.
 */
export function learnerSequencedSystem(
  learnerExports: LearnerExports,
  onFallback: Partial<Record<'sequencer' | 'buffer', FallbackListener>>,
  replicas: readonly NodeId[] = ['r1', 'r2', 'r3'],
): System {
  const { sequencer = () => {}, buffer } = onFallback;
  // A learner's class adds its calls to the state, which a model check of another exercise can't afford.
  let receiver = receiverSolution;
  if (buffer || 'HoldBackBuffer' in learnerExports)
    receiver = withLearnerBuffer(receiver, learnerExports, buffer ?? (() => {}));
  return {
    ...sequencedSystem({
      replicas,
      // Only one replica responds, so clients often miss the response and retry.
      responders: replicas.slice(0, 1),
      sequencer: withReferenceFallback(learnerExports, sequencerSolution, sequencer),
      receiver,
    }),
    clients: { retryAfter: 150, retriesSameNode: true, maxAttempts: 40 },
    invariant: (world) => sequencerViolation(replicas, world) ?? deliveryOrderViolation(replicas, world),
    finalCheck: (trace, world) =>
      toCheckResult(findUnappliedRequest(replicas, trace, world) ?? findUnansweredRequest(trace)),
  };
}

type Replica = ReplicaState<unknown, unknown>;

const nameOf = (client: string, command: unknown): string => `${client}’s “${String(command)}”`;

const replicaIn = (world: World, name: string) => world.state(name) as Replica;

/** The sequencer's invariant: requests and sequence numbers correspond one to one. */
function sequencerViolation(replicas: readonly NodeId[], world: World): string | undefined {
  const byNumber = new Map<number, Replica['received'][number]>();
  const byRequest = new Map<string, number>();
  for (const entry of replicas.flatMap((name) => replicaIn(world, name).received)) {
    const { sequence, client, id, command } = entry;
    const other = byNumber.get(sequence) ?? entry;
    if (other.client !== client || other.id !== id)
      return `The sequencer assigned sequence number ${sequence} to two requests: ${nameOf(other.client, other.command)} and ${nameOf(client, command)}.`;
    const first = byRequest.get(`${client} ${id}`) ?? sequence;
    if (first !== sequence)
      return `The sequencer assigned two sequence numbers to ${nameOf(client, command)}: ${first} and ${sequence}.`;
    byNumber.set(sequence, entry);
    byRequest.set(`${client} ${id}`, sequence);
  }
  return undefined;
}

/** The receiver's invariant: it applies every sequence number once, in order, without gaps. */
export function deliveryOrderViolation(replicas: readonly NodeId[], world: World): string | undefined {
  for (const name of replicas) {
    const { applied } = replicaIn(world, name);
    const at = applied.findIndex(({ sequence }, index) => sequence !== index + 1);
    if (at < 0) continue;
    const { sequence } = applied[at]!;
    return sequence <= at
      ? `${name} applied sequence number ${sequence} twice.`
      : `${name} applied sequence number ${sequence} before ${at + 1}.`;
  }
  return undefined;
}

function findUnappliedRequest(
  replicas: readonly NodeId[],
  { events }: Trace,
  world: World,
): string | undefined {
  for (const event of events) {
    if (event.kind !== 'invoke') continue;
    const lagging = replicas.find((name) => {
      const { received, applied } = replicaIn(world, name);
      const entry = received.find(({ client, id }) => client === event.node && id === event.request);
      return !applied.some(({ sequence }) => sequence === entry?.sequence);
    });
    if (lagging !== undefined)
      return `${lagging} never applied ${event.node}’s request ${event.request}, “${String(event.command)}”.`;
  }
  return undefined;
}

/**
 * The workload. Each client sends some commands twice, as separate requests that must not be deduplicated.
 */
export const sequencerWorkload = `
at 10ms client Ana sends deposit 5 to sequencer
at 15ms client Ben sends deposit 3 to sequencer
at 20ms client Ana sends deposit 5 to sequencer
at 100ms client Ben sends withdraw 1 to sequencer
at 105ms client Ana sends withdraw 2 to sequencer
at 110ms client Ben sends deposit 3 to sequencer
at 220ms client Ana sends deposit 7 to sequencer
at 230ms client Ben sends withdraw 4 to sequencer
at 450ms client Ana sends deposit 1 to sequencer
at 460ms client Ben sends deposit 6 to sequencer
at 620ms client Ana sends withdraw 3 to sequencer
at 630ms client Ben sends withdraw 2 to sequencer
until 2s`;
