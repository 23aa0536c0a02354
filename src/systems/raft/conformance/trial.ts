import type { Intervention, LinkFaults, NodeId, Random, Time, World } from '../../../sim/index.ts';
import { observe, type Observed } from '../server-view.ts';
import type { LogIndex } from '../types.ts';
import { trafficOf, type Traffic } from './traffic.ts';

/** Identifies a client's request. */
export interface Asked {
  readonly client: NodeId;
  readonly request: number;
}

/**
 * Controls a cluster of any servers by hand, because only the run itself shows which server leads, and so which one to
 * cut off. Everything that is done to the cluster is added to the script of its world, so that the run can be described
 * and repeated.
 */
export interface ClusterTest {
  readonly servers: readonly NodeId[];
  /** Null for a server that is down. */
  look(server: NodeId): Observed | null;
  /** The servers that are up and not cut off. */
  connected(): readonly NodeId[];
  traffic(): Traffic;

  wait(time: Time): void;
  /** Lets time pass until `find` returns something. `lack` says what is missing if it never does. */
  until<Found>(lack: string, find: () => Found | undefined): Found;
  /** The leader with the latest term among the connected servers. Waits for one if necessary. */
  leader(): NodeId;

  /** Sends a command to the leader, or to the server in `to`. */
  ask(command: string, options?: { readonly client?: NodeId; readonly to?: NodeId }): Asked;
  isAnswered(asked: Asked): boolean;
  /** Waits until all of these requests are answered. */
  answered(asked: readonly Asked[]): void;
  /** Also waits until this many servers know all committed entries; all connected servers by default. */
  agree(asked?: readonly Asked[], servers?: number): void;

  /** Cuts off these servers from all others, and from each other. Clients can still reach every server. */
  cutOff(...servers: readonly NodeId[]): void;
  rejoin(...servers: readonly NodeId[]): void;
  crash(...servers: readonly NodeId[]): void;
  restart(...servers: readonly NodeId[]): void;
  do(what: Intervention): void;

  /** @throws TrialError with the sentence if `holds` is false */
  expect(holds: boolean, sentence: string): void;
}

/** A trial. Its title says what the servers must do. */
export interface ClusterTestCase {
  readonly title: string;
  readonly servers: number;
  /** The faults of the network from the start. */
  readonly network?: Partial<LinkFaults>;
  drive(trial: ClusterTest, random: Random): void;
}

/** The servers have not done something that they should have done by now. No invariant is broken. */
export class TrialError extends Error {
  override readonly name = 'TrialError';
}

/** How long a trial waits for something that the cluster can do, and how often it checks, in milliseconds. */
const patience: Time = 2_000;
const glance: Time = 5;

/**
 * @param run lets time pass up to a moment, and throws if an invariant breaks on the way
 * @param committed returns the highest index that is committed so far
 */
export function createTrial(
  world: World,
  run: (until: Time) => void,
  committed: () => LogIndex,
): ClusterTest {
  let apart: readonly NodeId[] = [];
  const requests = new Map<NodeId, number>();
  const isAnswered = answersIn(world);

  function look(server: NodeId): Observed | null {
    if (world.status(server) === 'down') return null;
    const seen = observe(world.state(server));
    if (seen) return seen;
    throw new TrialError(
      `The state of ${server} no longer has currentTerm, role, log and commitIndex, which the tests read.`,
    );
  }
  const connected = () =>
    world.nodes.filter((each) => world.status(each) !== 'down' && !apart.includes(each));
  const wait = (time: Time) => run(world.now + time);

  function until<Found>(lack: string, find: () => Found | undefined): Found {
    const end = world.now + patience;
    for (;;) {
      const found = find();
      if (found !== undefined) return found;
      if (world.now >= end) throw new TrialError(`After ${patience} ms ${lack}.`);
      wait(glance);
    }
  }

  const leader = () =>
    until('there is no leader, although a majority is connected', () => leading(connected(), look));

  function ask(command: string, { client = 'c1', to = leader() } = {}): Asked {
    const request = (requests.get(client) ?? 0) + 1;
    requests.set(client, request);
    world.do({ kind: 'request', client, to, command });
    return { client, request };
  }

  const answered = (asked: readonly Asked[]) =>
    void until('a request has no response', () => asked.every(isAnswered) || undefined);

  function cutOff(...servers: readonly NodeId[]): void {
    if (apart.length > 0) world.do({ kind: 'heal-all' });
    apart = servers;
    const rest = world.nodes.filter((node) => !servers.includes(node));
    const groups = [...servers.map((server) => [server]), rest].filter(({ length }) => length > 0);
    if (servers.length > 0) world.do({ kind: 'partition', groups });
  }

  return {
    servers: world.nodes,
    look,
    connected,
    traffic: () => trafficOf(world.trace()),
    wait,
    until,
    leader,
    ask,
    isAnswered,
    answered,
    agree(asked = [ask('add x 1')], servers) {
      answered(asked);
      // A leader that was elected since then learns what is committed only with the next request.
      let patient = world.now + patience / 4;
      until('not all servers have the latest commit index', () => {
        if (world.now > patient) {
          ask('add x 1');
          patient = Infinity;
        }
        const reachable = connected();
        const informed = reachable.filter((server) => look(server)!.commitIndex >= committed());
        return informed.length >= (servers ?? reachable.length) || undefined;
      });
    },
    cutOff,
    rejoin: (...servers) => cutOff(...apart.filter((server) => !servers.includes(server))),
    crash: (...servers) => servers.forEach((node) => world.do({ kind: 'crash', node })),
    restart: (...servers) => servers.forEach((node) => world.do({ kind: 'restart', node })),
    do: (what) => world.do(what),
    expect(holds, sentence) {
      if (!holds) throw new TrialError(sentence);
    },
  };
}

function leading(servers: readonly NodeId[], look: ClusterTest['look']): NodeId | undefined {
  const seen = servers.map((server) => look(server)!);
  const latest = Math.max(...seen.map(({ currentTerm }) => currentTerm));
  return servers.find((_, at) => seen[at]!.role === 'leader' && seen[at]!.currentTerm === latest);
}

/** Whether a request has been answered. The trace grows, and each event is read only once. */
function answersIn(world: World): (asked: Asked) => boolean {
  const answered = new Set<string>();
  let read = 0;
  return ({ client, request }) => {
    if (read < world.recorded)
      for (const event of world.trace().events.slice(read))
        if (event.kind === 'return') answered.add(`${event.node} ${event.request}`);
    read = world.recorded;
    return answered.has(`${client} ${request}`);
  };
}
