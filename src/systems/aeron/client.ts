import {
  reply,
  send,
  setTimer,
  note,
  type Effect,
  type NodeId,
  type Program,
  type Time,
} from '../../sim/index.ts';
import {
  bufferOf,
  bytesOf,
  ExpandableArrayBuffer,
  byteLengthOf,
  type Bytes,
  type DirectBuffer,
  type MutableDirectBuffer,
} from './buffer.ts';
import type { Payload } from './log.ts';
import type { ClusterMessage, EgressMessage, ClusterMessageOf } from './messages.ts';
import type { Timings } from './timings.ts';

/** How an application's clients encode requests and decode responses. */
export interface ClientMessageCodec {
  /**
   * Encodes a request that a scenario gives as text.
   *
   * @returns its length in bytes
   * @throws Error if the text isn't a valid request
   */
  encode(text: string, correlationId: number, buffer: MutableDirectBuffer): number;
  /**
   * Decodes a response into text and the correlation ID of its request. The ID is null for an
   * unsolicited message.
   */
  decode(
    buffer: DirectBuffer,
    length: number,
  ): { readonly correlationId: number | null; readonly text: string };
}

export interface AeronClientState {
  readonly members: readonly NodeId[];
  readonly leaderMemberId: number;
  readonly leadershipTermId: number;
  readonly clusterSessionId: number | null;
  readonly lastConnectId: number;
  readonly lastRequestId: number;
  /** Requests that are still waiting for a response. */
  readonly pending: readonly PendingRequest[];
  /** When the client sent its first message since it last received one, or null if it has sent none since. */
  readonly silentSince: Time | null;
}

interface PendingRequest {
  readonly user: NodeId;
  readonly request: number;
  readonly correlationId: number;
  readonly payload: Payload;
  readonly wasOffered: boolean;
}

export interface AeronClientOptions {
  readonly members: readonly NodeId[];
  readonly protocol: ClientMessageCodec;
  readonly timings: Timings;
  /**
   * Whether to resend pending requests, with the same correlation IDs, to a new leader or in a new session. A
   * service that doesn't deduplicate requests executes them twice.
   */
  readonly retries: boolean;
}

type Effects = Effect<ClusterMessage, string>[];

/**
 * An Aeron Cluster client process. It holds a session, tracks the leader, and forwards its users' requests.
 *
 * In Aeron, the transport notifies the client that its leader is gone. The client waits for a new leader for
 * twice the leader heartbeat timeout, 20 s by default. Then it closes, and the application must reconnect.
 * This model has no transport, so a client that has sent a message and receives nothing for that long assumes
 * that the leader is gone, and reconnects. A message that's lost while the leader is running isn't resent.
 */
export function aeronClientProgram(
  options: AeronClientOptions,
): Program<AeronClientState, ClusterMessage, string, string> {
  const { members, protocol, timings, retries } = options;
  const newLeaderTimeout = 2 * timings.leaderHeartbeatTimeout;
  const connect = (state: AeronClientState, leaderMemberId: number): [AeronClientState, Effects] => {
    const correlationId = state.lastConnectId + 1;
    return [
      { ...state, lastConnectId: correlationId, leaderMemberId, clusterSessionId: null, silentSince: null },
      [
        send(members[leaderMemberId]!, { kind: 'SessionConnectRequest', correlationId }),
        setTimer('connect', timings.leaderHeartbeatTimeout >> 1),
      ],
    ];
  };
  const nextMemberId = ({ leaderMemberId }: AeronClientState): number =>
    (leaderMemberId + 1) % members.length;

  const offer = (
    { leaderMemberId, leadershipTermId, clusterSessionId }: AeronClientState,
    payload: Payload,
  ): Effects =>
    clusterSessionId === null
      ? []
      : [
          send(members[leaderMemberId]!, {
            kind: 'SessionMessage',
            clusterSessionId,
            leadershipTermId,
            payload,
          }),
        ];
  const resendPending = (state: AeronClientState): Effects =>
    retries ? state.pending.flatMap(({ payload }) => offer(state, payload)) : [];

  function onEgress(state: AeronClientState, message: EgressMessage): [AeronClientState, Effects] {
    switch (message.kind) {
      case 'SessionEgress':
        return onResponse(state, message.payload.bytes);
      case 'NewLeaderEvent': {
        if (message.clusterSessionId !== state.clusterSessionId) return [state, []];
        const { leaderMemberId, leadershipTermId } = message;
        const updated = { ...state, leaderMemberId, leadershipTermId };
        return [updated, [setTimer('keep-alive', timings.sessionTimeout >> 2), ...resendPending(updated)]];
      }
      case 'SessionEvent':
        return onSessionEvent(state, message);
    }
  }

  function onSessionEvent(
    state: AeronClientState,
    {
      code,
      clusterSessionId,
      correlationId,
      leaderMemberId,
      leadershipTermId,
      detail,
    }: ClusterMessageOf<'SessionEvent'>,
  ): [AeronClientState, Effects] {
    const isConnectResponse = state.clusterSessionId === null && correlationId === state.lastConnectId;
    if (code === 'REDIRECT' && isConnectResponse) return connect(state, leaderMemberId);
    if (code === 'OK' && isConnectResponse) {
      const connected = {
        ...state,
        clusterSessionId,
        leaderMemberId,
        leadershipTermId,
        pending: state.pending.map((request) => ({ ...request, wasOffered: true })),
      };
      // Requests that arrived before there was a session are sent here for the first time.
      const toSend = state.pending.filter(({ wasOffered }) => retries || !wasOffered);
      const effects = toSend.flatMap(({ payload }) => offer(connected, payload));
      return [connected, [setTimer('keep-alive', timings.sessionTimeout >> 2), ...effects]];
    }
    if (code === 'CLOSED' && clusterSessionId === state.clusterSessionId) {
      const [reconnecting, effects] = connect(state, state.leaderMemberId);
      return [reconnecting, [note(`its session is closed: ${detail}`), ...effects]];
    }
    return [state, code === 'ERROR' ? [note(`is rejected: ${detail}`)] : []];
  }

  function onResponse(state: AeronClientState, bytes: Bytes): [AeronClientState, Effects] {
    const { correlationId, text } = protocol.decode(bufferOf(bytes), byteLengthOf(bytes));
    const match = state.pending.find((each) => each.correlationId === correlationId);
    if (!match) return [state, [note(`receives: ${text}`)]];
    const pending = state.pending.filter((other) => other !== match);
    return [{ ...state, pending }, [reply({ client: match.user, request: match.request }, text)]];
  }

  function onRequest(
    state: AeronClientState,
    user: NodeId,
    request: number,
    text: string,
  ): [AeronClientState, Effects] {
    const existing = state.pending.find((each) => each.user === user && each.request === request);
    if (existing) return [state, offer(state, existing.payload)];
    const buffer = new ExpandableArrayBuffer();
    const correlationId = state.lastRequestId + 1;
    const length = protocol.encode(text, correlationId, buffer);
    const payload = { bytes: bytesOf(buffer, 0, length), text };
    const next = {
      ...state,
      lastRequestId: correlationId,
      pending: [
        ...state.pending,
        { user, request, correlationId, payload, wasOffered: state.clusterSessionId !== null },
      ],
    };
    return [next, offer(next, payload)];
  }

  return {
    init: () => ({
      members,
      leaderMemberId: 0,
      leadershipTermId: -1,
      clusterSessionId: null,
      lastConnectId: 0,
      lastRequestId: 0,
      pending: [],
      silentSince: null,
    }),
    step(before, input) {
      const [state, effects] = ((): [AeronClientState, Effects] => {
        switch (input.kind) {
          case 'start':
            // A restarted client has lost its counters. It starts them from its clock, so that it never
            // reuses a correlation ID and can't match a late response to a new request.
            return connect({ ...before, lastConnectId: input.clock, lastRequestId: input.clock }, 0);
          case 'message':
            return onEgress({ ...before, silentSince: null }, input.message as EgressMessage);
          case 'request':
            return onRequest(before, input.client, input.request, input.command);
          case 'timer':
            return onTimer(before, input.timer, input.clock);
        }
      })();
      const isOffering = effects.some(
        (effect) => effect.kind === 'send' && effect.message.kind === 'SessionMessage',
      );
      return {
        state: isOffering ? { ...state, silentSince: state.silentSince ?? input.clock } : state,
        effects,
      };
    },
  };

  function onTimer(state: AeronClientState, timer: string, clock: Time): [AeronClientState, Effects] {
    if (timer === 'connect' && state.clusterSessionId === null) return connect(state, nextMemberId(state));
    if (timer !== 'keep-alive' || state.clusterSessionId === null) return [state, []];
    const { clusterSessionId, leadershipTermId, leaderMemberId, silentSince } = state;
    if (silentSince !== null && silentSince + newLeaderTimeout <= clock) {
      const [reconnecting, effects] = connect(state, nextMemberId(state));
      return [
        reconnecting,
        [note(`has received nothing for ${newLeaderTimeout} ms, so it reconnects`), ...effects],
      ];
    }
    return [
      state,
      [
        send(members[leaderMemberId]!, { kind: 'SessionKeepAlive', clusterSessionId, leadershipTermId }),
        setTimer('keep-alive', timings.sessionTimeout >> 2),
      ],
    ];
  }
}
