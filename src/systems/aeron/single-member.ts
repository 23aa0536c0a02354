import type { Time } from '../../sim/index.ts';
import { createContainer, type ContainerOptions } from './container.ts';
import { frameLength, type LogEvent } from './log.ts';
import type { Role } from './service.ts';

/** One member with a service and three clients, without a cluster around it: enough to compare two services. */
export interface Solo {
  /** Passes an entry of the log to the service. @returns session → the messages that it hears */
  take(event: LogEvent, timestamp: Time): Readonly<Record<string, readonly string[]>>;
  /** The pending timers. The event of a timer removes it. */
  readonly timers: ReadonlyMap<number, Time>;
  become(role: Role): void;
  /** Starts the service again from a snapshot that it has just written. */
  restart(): void;
}

export function createSolo(options: Omit<ContainerOptions, 'memberId'>): Solo {
  const container = createContainer({ memberId: 0, ...options });
  const timers = new Map<number, Time>();
  const sessions = [1, 2, 3].map((id) => ({ id, responseChannel: `client-${id}`, isClosing: false }));
  let at = { role: 'LEADER' as Role, clock: 0, logPosition: 0, timestamp: 0, sessions };
  container.start(at, null);
  container.changeRole(at);
  return {
    timers,
    take(event, timestamp) {
      const position = at.logPosition + frameLength(event);
      // The clock of the member is ahead of the log.
      at = { ...at, clock: timestamp + 60_000, logPosition: position, timestamp };
      if (event.kind === 'TimerEvent') timers.delete(event.correlationId);
      const heard: Record<string, string[]> = {};
      for (const call of container.apply({ ...event, position, leadershipTermId: 0, timestamp }, at)) {
        if (call.kind === 'schedule') timers.set(call.correlationId, call.deadline);
        if (call.kind === 'cancel') timers.delete(call.correlationId);
        if (call.kind === 'egress')
          (heard[`session ${call.clusterSessionId} receives`] ??= []).push(call.payload.says);
      }
      return heard;
    },
    become(role) {
      at = { ...at, role };
      container.changeRole(at);
    },
    restart() {
      const { messages } = container.takeSnapshot(at);
      container.start({ ...at, role: 'FOLLOWER' }, messages);
      container.changeRole(at);
    },
  };
}
