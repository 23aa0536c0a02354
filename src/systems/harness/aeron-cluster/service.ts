import { clusterSystem, isMember, type Application, type ClusterState } from '../../aeron/cluster.ts';
import { clusterInvariants } from '../../aeron/invariants.ts';
import { replay } from '../../aeron/replay.ts';
import type { ClusteredService } from '../../aeron/index.ts';
import type { Protocol } from '../../aeron/client.ts';
import { keptUnless, WorldError, type System, type Trace, type World } from '../../../sim/index.ts';
import { lendMethods, onlyOnce } from '../reference-fallback.ts';
import type { Exports } from '../exercise-system.ts';

/** What is wrong at the end, if these are the fields of the reference after the log. */
type FlawOfEnd = (fields: unknown, now: number) => string | undefined;

interface Answer<Service extends ClusteredService> {
  /** The name of the class that the learner exports. */
  readonly name: string;
  /** The solution of the exercise. Each of its methods can be lent alone. */
  readonly Reference: new () => Service;
  /** A field whose methods are the learner’s, too. */
  readonly part?: string;
  readonly protocol: Protocol;
  readonly flawOfEnd?: FlawOfEnd;
}

/** Three members that run the learner’s service, and two clients, `c1` and `c2`. The reference says what it should have answered. */
export function serviceOf<Service extends ClusteredService>(
  own: Exports,
  { name, Reference, part, protocol, flawOfEnd = () => undefined }: Answer<Service>,
  lent: (name: string) => void,
): System {
  const tell = onlyOnce(lent);
  const Own = (own[name] ?? Reference) as typeof Reference;
  if (Own === Reference) tell(name);
  const service = () => {
    if (typeof Own !== 'function' || !('prototype' in Own)) throw new WorldError(`${name} must be a class.`);
    const reference = new Reference();
    const service = lendMethods(new Own(), reference, tell);
    const partOf = (of: Service) => (of as unknown as Readonly<Record<string, object>>)[part!]!;
    if (part) lendMethods(partOf(service), partOf(reference), tell);
    return service;
  };
  const reference: Application = { service: () => new Reference(), protocol };
  return {
    ...clusterSystem({ service, protocol }, { clients: ['c1', 'c2'], retries: true, refusals: 1 }),
    clients: { retryAfter: 1_000, insists: true },
    always: clusterInvariants(),
    inTheEnd: (trace, world) =>
      keptUnless(flawOfAnswers(reference, flawOfEnd, trace, world as World<ClusterState, string>)),
  };
}

/** Compares each answer that a client has heard with that of the reference, which goes through the same log. */
function flawOfAnswers(
  reference: Application,
  flawOfEnd: FlawOfEnd,
  { events }: Trace,
  { nodes, state, now }: World<ClusterState, string>,
): string | undefined {
  const [longest] = nodes
    .map(state)
    .filter(isMember)
    .sort((one, other) => other.commitPosition - one.commitPosition);
  const { log, commitPosition } = longest!;
  const { answers, service } = replay(
    reference,
    log.filter(({ position }) => position <= commitPosition),
  );
  const open = new Map<string, string>();
  for (const event of events) {
    if (event.kind === 'invoke') open.set(`${event.node} ${event.request}`, String(event.command));
    if (event.kind !== 'return') continue;
    const asked = open.get(`${event.node} ${event.request}`)!;
    const heard = String(event.reply);
    const right = answers.get(asked) ?? [];
    if (!right.includes(heard))
      return `“${asked}” received the response “${heard}”. ${right.length === 0 ? 'This request isn’t in the log, so the response belongs to a different one.' : `Expected “${right.join('” or “')}”.`}`;
    open.delete(`${event.node} ${event.request}`);
  }
  const [unanswered] = open.values();
  return unanswered ? `“${unanswered}” never received a response.` : flawOfEnd(service, now);
}

/** Faults that every clustered service must survive. They end before the run does. */
export const memberFaults = {
  restartFromSnapshot: {
    name: 'Take a snapshot, and restart m1 from it',
    lines: [
      'at 1s fire snapshot of m0',
      'fire snapshot of m1',
      'fire snapshot of m2',
      'at 1200ms stop m1',
      'at 1400ms restart m1',
    ].join('\n'),
  },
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
