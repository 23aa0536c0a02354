import type { Time } from '../../sim/index.ts';
import { createContainer, type ContainerOptions } from './container.ts';
import { frameLength, type LogEvent } from './log.ts';
import type { Role } from './service.ts';

/** One member with a service and three clients, without a cluster around it: enough to compare two services. */
export interface SingleMember {
  /**
   * Passes a log entry to the service.
   *
   * @returns `session N receives` → the messages sent to that session
   */
  apply(event: LogEvent, timestamp: Time): Readonly<Record<string, readonly string[]>>;
  /** The pending timers. The event of a timer removes it. */
  readonly timers: ReadonlyMap<number, Time>;
  changeRole(role: Role): void;
}

interface SingleMemberOptions extends Omit<ContainerOptions, 'memberId'> {
  /**
   * How far the member's clock is ahead of each entry's timestamp, in milliseconds. With the default of 0, as on a healthy
   * leader, a service that reads the clock gets the right result. Anything more exposes it, as a replay would.
   */
  readonly clockAheadMs?: number;
}

export function createSingleMember({ clockAheadMs = 0, ...options }: SingleMemberOptions): SingleMember {
  const container = createContainer({ memberId: 0, ...options });
  const timers = new Map<number, Time>();
  const sessions = [1, 2, 3].map((id) => ({ id, responseChannel: `client-${id}`, isClosing: false }));
  let context = { role: 'LEADER' as Role, clock: 0, logPosition: 0, timestamp: 0, sessions };
  container.start(context, null);
  container.changeRole(context);
  return {
    timers,
    apply(event, timestamp) {
      const position = context.logPosition + frameLength(event);
      context = { ...context, clock: timestamp + clockAheadMs, logPosition: position, timestamp };
      if (event.kind === 'TimerEvent') timers.delete(event.correlationId);
      const received: Record<string, string[]> = {};
      for (const call of container.apply({ ...event, position, leadershipTermId: 0, timestamp }, context)) {
        if (call.kind === 'schedule') timers.set(call.correlationId, call.deadline);
        if (call.kind === 'cancel') timers.delete(call.correlationId);
        if (call.kind === 'egress')
          (received[`session ${call.clusterSessionId} receives`] ??= []).push(call.payload.text);
      }
      return received;
    },
    changeRole(role) {
      context = { ...context, role };
      container.changeRole(context);
    },
  };
}
