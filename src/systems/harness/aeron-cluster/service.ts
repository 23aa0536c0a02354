import { clusterSystem, isMember, type Application, type AeronNodeState } from '../../aeron/cluster.ts';
import { clusterInvariants } from '../../aeron/invariants.ts';
import { replay } from '../../aeron/replay.ts';
import type { ClusteredService } from '../../aeron/index.ts';
import type { ClientMessageCodec } from '../../aeron/client.ts';
import { toCheckResult, WorldError, type System, type Trace, type World } from '../../../sim/index.ts';
import { withReferenceMethods, dedupeFallbackReports } from '../reference-fallback.ts';
import type { LearnerExports } from '../exercise-system.ts';

interface ServiceExercise<Service extends ClusteredService> {
  /** The name of the class that the learner exports. */
  readonly name: string;
  /** The reference solution. Each unimplemented method falls back to it separately. */
  readonly Reference: new () => Service;
  readonly protocol: ClientMessageCodec;
  /** Applies back pressure, for an exercise that requires retrying an offer. See `ContainerOptions`. The default is 0. */
  readonly rejections?: number;
}

/** Returns a factory for the learner's service, whose unimplemented methods fall back to the reference. */
export function learnerService<Service extends ClusteredService>(
  learnerExports: LearnerExports,
  { name, Reference }: Pick<ServiceExercise<Service>, 'name' | 'Reference'>,
  onFallback: (name: string) => void,
): () => Service {
  const reportFallback = dedupeFallbackReports(onFallback);
  const LearnerService = (learnerExports[name] ?? Reference) as typeof Reference;
  if (LearnerService === Reference) reportFallback(name);
  return () => {
    if (typeof LearnerService !== 'function' || !('prototype' in LearnerService))
      throw new WorldError(`${name} must be a class.`);
    return withReferenceMethods(new LearnerService(), new Reference(), reportFallback);
  };
}

/**
 * Builds a three-member cluster that runs the learner's service, with the clients `c1` and `c2`. At the end
 * of a run, their responses are compared with the reference service's.
 */
export function clusteredServiceSystem<Service extends ClusteredService>(
  learnerExports: LearnerExports,
  { name, Reference, protocol, rejections = 0 }: ServiceExercise<Service>,
  onFallback: (name: string) => void,
): System {
  const service = learnerService(learnerExports, { name, Reference }, onFallback);
  const reference: Application = { service: () => new Reference(), protocol };
  return {
    ...clusterSystem({ service, protocol }, { clients: ['c1', 'c2'], retries: true, rejections }),
    clients: { retryAfter: 1_000, retriesSameNode: true },
    invariant: clusterInvariants(),
    finalCheck: (trace, world) =>
      toCheckResult(checkResponses(reference, trace, world as World<AeronNodeState, string>)),
  };
}

/**
 * Replays the committed log on the reference service, and describes the first response that differs or is
 * missing.
 */
function checkResponses(
  reference: Application,
  { events }: Trace,
  { nodes, state }: World<AeronNodeState, string>,
): string | undefined {
  const [longest] = nodes
    .map(state)
    .filter(isMember)
    .sort((one, other) => other.commitPosition - one.commitPosition);
  const { log, commitPosition } = longest!;
  const { responses } = replay(
    reference,
    log.filter(({ position }) => position <= commitPosition),
  );
  const pending = new Map<string, string>();
  for (const event of events) {
    if (event.kind === 'invoke') pending.set(`${event.node} ${event.request}`, String(event.command));
    if (event.kind !== 'return') continue;
    const command = pending.get(`${event.node} ${event.request}`)!;
    const received = String(event.reply);
    const expected = responses.get(command) ?? [];
    if (!expected.includes(received))
      return `“${command}” received the response “${received}”. ${expected.length === 0 ? 'This request isn’t in the log, so the response belongs to a different one.' : `Expected “${[...new Set(expected)].join('” or “')}”.`}`;
    pending.delete(`${event.node} ${event.request}`);
  }
  const [unanswered] = pending.values();
  return unanswered && `“${unanswered}” never received a response with its correlation ID.`;
}

/** Faults that every clustered service must survive. They end before the run does. */
export const memberFaults = {
  crashEach: {
    name: 'Crash each member in turn, including the leader',
    lines: [0, 1, 2]
      .map((id) => `at ${1_600 + 1_000 * id}ms crash m${id}\nat ${2_000 + 1_000 * id}ms restart m${id}`)
      .join('\n'),
  },
  lossy: {
    name: 'Drop one message in ten',
    lines: 'at 0s loss 10%\nat 4s loss 0%',
  },
} as const;
