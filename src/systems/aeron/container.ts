import { describe as inWords } from '../../lib/text/describe-value.ts';
import { seededRandom, WorldError, withFakeGlobals } from '../../sim/index.ts';
import { ExpandableArrayBuffer, lengthOf, type Bytes } from './buffer.ts';
import { callbackFor, deliver } from './callbacks.ts';
import type { LogEntry } from './log.ts';
import { createServiceCluster, type Circumstances, type ServiceCall } from './service-cluster.ts';
import type { ClusteredService, Role } from './service.ts';
import { imageOf, publicationInto } from './snapshot-stream.ts';

export interface ContainerOptions {
  readonly memberId: number;
  readonly service: () => ClusteredService;
  /** How many times back-pressure refuses an offer or a timer request before it is accepted. The default is 0. */
  readonly refusals?: number;
  /** Describes a message that a service has sent, for readers of the run. */
  readonly describe?: (bytes: Bytes) => string;
}

export interface ServiceContainer {
  /** Creates a new service, as a new process does. @param snapshot the messages of the last snapshot */
  start(at: Circumstances, snapshot: readonly Bytes[] | null): void;
  /** Passes an entry to the service. @throws Error that names the member, callback and position if the service throws */
  apply(entry: LogEntry, at: Circumstances): readonly ServiceCall[];
  takeSnapshot(at: Circumstances): TakenSnapshot;
  /** Tells the service its role if the role has changed. */
  changeRole(at: Circumstances): void;
  terminate(at: Circumstances): void;
  fields(): unknown;
}

interface TakenSnapshot {
  readonly messages: readonly Bytes[];
  readonly calls: readonly ServiceCall[];
}

/**
 * Runs a service as a live object with its own memory, as in Java. The simulated world sees only its inputs and outputs.
 *
 * In a callback, the global clock is the clock of the member, and each member has its own random numbers. A service that
 * uses them gets a different result on each member, and the invariants detect the difference.
 */
export function createContainer({
  memberId,
  service: create,
  refusals = 0,
  describe = (bytes) => `${lengthOf(bytes)} bytes`,
}: ContainerOptions): ServiceContainer {
  let service: ClusteredService;
  const host = createServiceCluster({ memberId, refusals, describe });
  let random = seededRandom(memberId + 1);
  let role: Role = 'FOLLOWER';

  function within(
    callback: keyof ClusteredService,
    at: Circumstances,
    run: () => void,
  ): readonly ServiceCall[] {
    try {
      return withFakeGlobals({ now: () => at.clock, random: () => random.next() }, () =>
        host.during(callback, at, run),
      );
    } catch (error) {
      if (error instanceof WorldError) throw error;
      const reason = error instanceof Error ? error.message : inWords(error);
      throw new WorldError(
        `The service of member ${memberId} threw in ${callback} at log position ${at.logPosition}: ${reason}`,
        undefined,
        error,
      );
    }
  }

  return {
    start(at, snapshot) {
      random = seededRandom(memberId + 1);
      role = 'FOLLOWER';
      service = create();
      within('onStart', at, () => service.onStart(host.cluster, snapshot && imageOf(snapshot)));
    },

    apply(entry, at) {
      const callback = callbackFor[entry.kind];
      return callback === null ? [] : within(callback, at, () => deliver(entry, service, host));
    },

    takeSnapshot(at) {
      const messages: Bytes[] = [];
      const publication = publicationInto(messages, host.isRefused);
      const calls = within('onTakeSnapshot', at, () => service.onTakeSnapshot(publication));
      return { messages, calls };
    },

    changeRole(at) {
      if (at.role === role) return;
      role = at.role;
      within('onRoleChange', at, () => service.onRoleChange(role));
    },

    terminate: (at) => void within('onTerminate', at, () => service.onTerminate(host.cluster)),
    fields: () => fieldsOf(service, [host.cluster, host.cluster.idleStrategy]),
  };
}

/**
 * The fields of a service as plain data, for readers of a run. Functions, buffers and the objects in `without` are
 * omitted. Maps and sets become lists in their iteration order.
 */
function fieldsOf(service: object, without: readonly unknown[], depth = 6): unknown {
  const plain = (value: unknown, left: number): unknown => {
    if (typeof value === 'function' || value instanceof ExpandableArrayBuffer || without.includes(value))
      return undefined;
    if (typeof value !== 'object' || value === null)
      return typeof value === 'bigint' || typeof value === 'symbol' || isOdd(value) ? String(value) : value;
    if (left === 0) return '…';
    if (value instanceof Map)
      return [...value].map((entry) => entry.map((part) => plain(part, left - 1) ?? null));
    if (value instanceof Set || Array.isArray(value))
      return [...(value as Iterable<unknown>)].map((part) => plain(part, left - 1) ?? null);
    return Object.fromEntries(
      Object.entries(value).flatMap(([key, part]) => {
        const told = plain(part, left - 1);
        return told === undefined ? [] : [[key, told]];
      }),
    );
  };
  return plain(service, depth) ?? {};
}

const isOdd = (value: unknown): boolean => typeof value === 'number' && !Number.isFinite(value);
