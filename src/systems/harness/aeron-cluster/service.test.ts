import { expect, it } from 'vitest';
import { parseScenario, runScenario } from '../../../sim/index.ts';
import type { ClientMessageCodec } from '../../aeron/client.ts';
import type { ClusteredService, Role } from '../../aeron/index.ts';
import { clusteredServiceSystem } from './service.ts';

/** Offers each response once, and ignores the result. */
class Echo implements ClusteredService {
  onSessionMessage(...[session, , buffer, offset, length]: Parameters<ClusteredService['onSessionMessage']>) {
    session?.offer(buffer, offset, length);
  }
  onStart() {}
  onRoleChange(_role: Role) {}
  onSessionOpen() {}
  onSessionClose() {}
  onTimerEvent() {}
  onTakeSnapshot() {}
  onTerminate() {}
}

const protocol: ClientMessageCodec = {
  encode(_text, correlationId, buffer) {
    buffer.putLong(0, correlationId);
    return 8;
  },
  decode: (buffer) => ({ correlationId: buffer.getLong(0), text: 'pong' }),
};

function failureWith(options: { rejections?: number }, Service = Echo): string | undefined {
  const system = clusteredServiceSystem(
    { Echo: Service },
    { name: 'Echo', Reference: Echo, protocol, ...options },
    () => {},
  );
  const script = 'seed 1\nat 600ms client ana sends ping to c1\nuntil 1500ms';
  return runScenario(system, parseScenario(script, system)).failure?.message;
}

it('applies back pressure only if the exercise asks for it', () => {
  expect(failureWith({})).toBeUndefined();
  expect(failureWith({ rejections: 1 })).toContain('never received a response');
});

it('reports a service that remembers its role', () => {
  class RoleAwareEcho extends Echo {
    isLeader = false;
    override onRoleChange(role: Role) {
      this.isLeader = role === 'LEADER';
    }
  }
  expect(failureWith({}, RoleAwareEcho)).toContain('isLeader');
});
