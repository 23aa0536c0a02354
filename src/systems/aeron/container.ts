import { formatValueCompactly as inWords } from '../../lib/text/describe-value.ts';
import { seededRandom, WorldError, withFakeGlobals } from '../../sim/index.ts';
import { ExpandableArrayBuffer, byteLengthOf, type Bytes } from './buffer.ts';
import { callbackByEventKind, deliverEntry } from './callbacks.ts';
import type { AeronLogEntry } from './log.ts';
import { createServiceCluster, type CallbackContext, type ServiceCall } from './service-cluster.ts';
import type { ClusteredService, Role } from './service.ts';
import { createSnapshotImage, createSnapshotPublication } from './snapshot-stream.ts';

export interface ContainerOptions {
  readonly memberId: number;
  readonly service: () => ClusteredService;
  /**
   * How many times back pressure rejects an offer or a timer request before it's accepted. The default is 0.
   */
  readonly rejections?: number;
  /** Formats a message that a service has sent, for the trace. */
  readonly describe?: (bytes: Bytes) => string;
}

export interface ServiceContainer {
  /** Creates a new service, as a new process does. @param snapshot the messages of the last snapshot */
  start(context: CallbackContext, snapshot: readonly Bytes[] | null): void;
  /** Passes an entry to the service. @throws Error that names the member, callback and position if the service throws */
  apply(entry: AeronLogEntry, context: CallbackContext): readonly ServiceCall[];
  takeSnapshot(context: CallbackContext): SnapshotResult;
  /** Calls `onRoleChange` if the role has changed. */
  changeRole(context: CallbackContext): void;
  fields(): unknown;
}

interface SnapshotResult {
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
  rejections = 0,
  describe = (bytes) => `${byteLengthOf(bytes)} bytes`,
}: ContainerOptions): ServiceContainer {
  let service: ClusteredService;
  const host = createServiceCluster({ memberId, rejections, describe });
  let random = seededRandom(memberId + 1);
  let role: Role = 'FOLLOWER';

  function runCallback(
    callback: keyof ClusteredService,
    context: CallbackContext,
    run: () => void,
  ): readonly ServiceCall[] {
    const clockReads: ServiceCall[] = [];
    function now() {
      clockReads[0] = {
        kind: 'note',
        text: `reads the member’s own clock, ${context.clock} ms, for an entry with the timestamp ${context.timestamp} ms`,
      };
      return context.clock;
    }
    try {
      const calls = withFakeGlobals({ now, random: () => random.next() }, () =>
        host.recordCalls(callback, context, run),
      );
      return [...clockReads, ...calls];
    } catch (error) {
      if (error instanceof WorldError) throw error;
      const reason = error instanceof Error ? error.message : inWords(error);
      throw new WorldError(
        `The service of member ${memberId} threw in ${callback} at log position ${context.logPosition}: ${reason}`,
        undefined,
        error,
      );
    }
  }

  return {
    start(context, snapshot) {
      random = seededRandom(memberId + 1);
      role = 'FOLLOWER';
      service = create();
      runCallback('onStart', context, () =>
        service.onStart(host.cluster, snapshot && createSnapshotImage(snapshot)),
      );
    },

    apply(entry, context) {
      const callback = callbackByEventKind[entry.kind];
      return callback === null
        ? []
        : runCallback(callback, context, () => deliverEntry(entry, service, host));
    },

    takeSnapshot(context) {
      const messages: Bytes[] = [];
      const publication = createSnapshotPublication(messages, host.isBackPressured);
      const calls = runCallback('onTakeSnapshot', context, () => service.onTakeSnapshot(publication));
      return { messages, calls };
    },

    changeRole(context) {
      if (context.role === role) return;
      role = context.role;
      runCallback('onRoleChange', context, () => service.onRoleChange(role));
    },

    fields: () => fieldsOf(service, [host.cluster, host.cluster.idleStrategy]),
  };
}

/**
 * The fields of a service as plain data, for the trace. Functions, buffers and the objects in `excluded` are
 * omitted. Maps and sets become arrays in iteration order.
 */
function fieldsOf(service: object, excluded: readonly unknown[], depth = 6): unknown {
  const toPlain = (value: unknown, depthLeft: number): unknown => {
    if (typeof value === 'function' || value instanceof ExpandableArrayBuffer || excluded.includes(value))
      return undefined;
    if (typeof value !== 'object' || value === null)
      return typeof value === 'bigint' || typeof value === 'symbol' || isNonFinite(value)
        ? String(value)
        : value;
    if (depthLeft === 0) return '…';
    if (value instanceof Map)
      return [...value].map((entry) => entry.map((part) => toPlain(part, depthLeft - 1) ?? null));
    if (value instanceof Set || Array.isArray(value))
      return [...(value as Iterable<unknown>)].map((part) => toPlain(part, depthLeft - 1) ?? null);
    return Object.fromEntries(
      Object.entries(value).flatMap(([key, part]) => {
        const converted = toPlain(part, depthLeft - 1);
        return converted === undefined ? [] : [[key, converted]];
      }),
    );
  };
  return toPlain(service, depth) ?? {};
}

const isNonFinite = (value: unknown): boolean => typeof value === 'number' && !Number.isFinite(value);
