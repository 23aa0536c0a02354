import type { Time } from '../../sim/index.ts';
import { bytesOf, type Bytes, type DirectBuffer } from './buffer.ts';
import type { Payload } from './log.ts';
import { createPublication } from './publication.ts';
import {
  MOCKED_OFFER,
  NOT_CONNECTED,
  type ClientSession,
  type Cluster,
  type ClusteredService,
  type Role,
} from './service.ts';

/** A call that a service made to the cluster during a callback. Lists of calls are in call order. */
export type ServiceCall =
  | { readonly kind: 'schedule'; readonly correlationId: number; readonly deadline: Time }
  | { readonly kind: 'cancel'; readonly correlationId: number }
  /** For the trace: a read of the clock, or a timer call such as `cancelTimer(7) returns false`. */
  | { readonly kind: 'note'; readonly text: string }
  | { readonly kind: 'close'; readonly clusterSessionId: number }
  | { readonly kind: 'offer'; readonly payload: Payload }
  | { readonly kind: 'egress'; readonly clusterSessionId: number; readonly payload: Payload };

/** The member's state as a service sees it during one callback. */
export interface CallbackContext {
  readonly role: Role;
  /** The clock of the member, which a service must not read. */
  readonly clock: Time;
  readonly logPosition: number;
  readonly timestamp: Time;
  readonly sessions: readonly {
    readonly id: number;
    readonly responseChannel: string;
    readonly isClosing: boolean;
  }[];
}

/** The `Cluster` implementation that a service receives. It records the service's calls during a callback. */
export interface ServiceCluster {
  readonly cluster: Cluster;
  /**
   * Runs a callback.
   *
   * @returns the calls that the service made during it
   */
  recordCalls(
    callback: keyof ClusteredService,
    nextContext: CallbackContext,
    run: () => void,
  ): readonly ServiceCall[];
  sessionOf(id: number): ClientSession | null;
  /**
   * Removes a session from the cluster's list.
   *
   * @returns the session, or null if it's unknown
   */
  removeSession(id: number): ClientSession | null;
  /** Whether back pressure rejects the current offer. Each call counts as one attempt. */
  isBackPressured(): boolean;
}

export interface ServiceClusterOptions {
  readonly memberId: number;
  readonly rejections: number;
  readonly describe: (bytes: Bytes) => string;
}

export function createServiceCluster({
  memberId,
  rejections,
  describe,
}: ServiceClusterOptions): ServiceCluster {
  let context: CallbackContext;
  let callback: keyof ClusteredService | null = null;
  let calls: ServiceCall[] = [];
  let rejectedAttempts = 0;
  const sessions = new Map<number, ClientSession>();
  const isBackPressured = (): boolean => {
    if (rejectedAttempts >= rejections) {
      rejectedAttempts = 0;
      return false;
    }
    rejectedAttempts += 1;
    return true;
  };
  let publication = createPublication(isBackPressured);

  /** As in Aeron, a callback that runs only on one member must not add anything to the log that all members share. */
  function assertAllowed(method: string): void {
    if (callback === null)
      throw new Error(
        `${method} was called outside of a callback. A service can only act in response to a log event.`,
      );
    if (lifecycleCallbacks.includes(callback))
      throw new Error(`Sending messages or scheduling timers is not allowed from ${callback}.`);
  }

  function attempt(method: string, args: readonly number[], call: ServiceCall): boolean {
    assertAllowed(method);
    const isAccepted = !isBackPressured();
    calls.push({ kind: 'note', text: `${method}(${args.join(', ')}) returns ${isAccepted}` });
    if (isAccepted) calls.push(call);
    return isAccepted;
  }

  const payloadOf = (buffer: DirectBuffer, offset: number, length: number): Payload => {
    const bytes = bytesOf(buffer, offset, length);
    return { bytes, text: describe(bytes) };
  };

  function sessionOf(id: number): ClientSession | null {
    if (!context.sessions.some((session) => session.id === id)) return null;
    let session = sessions.get(id);
    if (!session) sessions.set(id, (session = createSession(id)));
    return session;
  }

  function removeSession(id: number): ClientSession | null {
    const session = sessionOf(id);
    context = { ...context, sessions: context.sessions.filter((other) => other.id !== id) };
    return session;
  }

  const createSession = (id: number): ClientSession => {
    const findSession = () => context.sessions.find((session) => session.id === id);
    const { responseChannel } = findSession()!;
    const egress = createPublication(isBackPressured);
    return {
      id,
      responseChannel,
      get isClosing() {
        return findSession()?.isClosing ?? true;
      },
      close: () => void (findSession() && cluster.closeClientSession(id)),
      offer(buffer, offset, length) {
        assertAllowed('offer');
        if (context.role !== 'LEADER') return MOCKED_OFFER;
        if (findSession() === undefined) return NOT_CONNECTED;
        const result = egress.claim(sessionHeaderLength + length);
        if (result > 0)
          calls.push({ kind: 'egress', clusterSessionId: id, payload: payloadOf(buffer, offset, length) });
        return result;
      },
    };
  };

  const cluster: Cluster = {
    memberId,
    get role() {
      return context.role;
    },
    get logPosition() {
      return context.logPosition;
    },
    time: () => context.timestamp,
    timeUnit: 'MILLISECONDS',
    getClientSession: (id) => sessionOf(id),
    clientSessions: () => context.sessions.map(({ id }) => sessionOf(id)!),
    closeClientSession(id) {
      assertAllowed('closeClientSession');
      if (sessionOf(id) === null) throw new Error(`There is no session ${id} to close.`);
      calls.push({ kind: 'close', clusterSessionId: id });
      return true;
    },
    scheduleTimer: (correlationId, deadline) =>
      attempt('scheduleTimer', [correlationId, deadline], { kind: 'schedule', correlationId, deadline }),
    cancelTimer: (correlationId) =>
      attempt('cancelTimer', [correlationId], { kind: 'cancel', correlationId }),
    offer(buffer, offset, length) {
      assertAllowed('offer');
      const result = publication.claim(sessionHeaderLength + length);
      if (result > 0) calls.push({ kind: 'offer', payload: payloadOf(buffer, offset, length) });
      return result;
    },
    idleStrategy: { reset: () => undefined, idle: () => undefined },
  };

  function recordCalls(
    name: keyof ClusteredService,
    nextContext: CallbackContext,
    run: () => void,
  ): readonly ServiceCall[] {
    context = nextContext;
    callback = name;
    calls = [];
    rejectedAttempts = 0;
    // A new service runs in a new process, without the objects of the old one.
    if (name === 'onStart') {
      sessions.clear();
      publication = createPublication(isBackPressured);
    }
    try {
      run();
    } finally {
      callback = null;
    }
    return calls;
  }

  return { cluster, recordCalls, sessionOf, removeSession, isBackPressured };
}

/** The length of the header that Aeron writes before each message of a service. */
const sessionHeaderLength = 32;

/** Aeron's lifecycle callbacks. `onTakeSnapshot` is not one of them, although Aeron's documentation forbids the same calls there. */
const lifecycleCallbacks: readonly (keyof ClusteredService)[] = ['onStart', 'onRoleChange'];
