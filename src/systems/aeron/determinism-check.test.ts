import { describe, expect, it } from 'vitest';
import type { Application } from './cluster.ts';
import { checkDeterminism } from './determinism-check.ts';
import type { ClientSession, Cluster, ClusteredService, ExclusivePublication, Image } from './service.ts';
import { ExpandableArrayBuffer, type DirectBuffer } from './buffer.ts';
import { auction, AuctionClusteredService, auctionProtocol } from './services/auction.ts';

const requests = [100, 90, 120, 130, 130, 110, 150, 160].map(
  (price, index) => `bid ${price} by ${index % 3}`,
);
const check = (service: () => ClusteredService, more = {}) =>
  checkDeterminism({ service, protocol: auctionProtocol }, { requests, ...more });
/** An auction with a bug. */
const withBug = (
  overrides: (service: AuctionClusteredService) => Partial<ClusteredService>,
): Application['service'] => {
  return () => {
    const service = new AuctionClusteredService();
    return Object.assign(service, overrides(service));
  };
};

describe('the determinism check', () => {
  it.each([1, 2, 3, 4, 5, 6])('finds nothing wrong with a correct auction (seed %i)', (seed) => {
    const { violation, responses } = checkDeterminism(auction, { requests, seed, rejections: seed % 2 });
    expect(violation).toBeNull();
    expect(responses).toHaveLength(requests.length);
    expect(responses.at(-1)).toBe('accepted, best is 160 by 1');
  });

  it('finds a service that reads the clock', () => {
    const service = withBug((it) => {
      const { onSessionMessage } = AuctionClusteredService.prototype;
      return {
        onSessionMessage(...values: Parameters<typeof onSessionMessage>) {
          onSessionMessage.apply(it, values);
          Object.assign(it, { lastBidAt: Date.now() });
        },
      };
    });
    expect(check(service).violation).toMatch(
      /^Member \d differs from member \d at log position \d+, after “.*”: lastBidAt is \d+ on member \d, and \d+ on member \d\. Both applied/,
    );
  });

  it('finds a service that uses random numbers', () => {
    const service = withBug((it) => ({
      onSessionOpen: () => Object.assign(it, { ticket: Math.floor(1_000_000 * Math.random()) }),
    }));
    expect(check(service).violation).toMatch(/after SessionOpenEvent: ticket is/);
  });

  it('finds a service whose state depends on its role', () => {
    const service = withBug((it) => {
      let cluster: Cluster;
      return {
        onStart: (given: Cluster, image: Image | null) => {
          cluster = given;
          AuctionClusteredService.prototype.onStart.call(it, given, image);
        },
        onNewLeadershipTermEvent: () => Object.assign(it, { wasLeader: cluster.role === 'LEADER' }),
      };
    });
    expect(check(service).violation).toMatch(/wasLeader is (true|false)/);
  });

  it('finds state that is not in the snapshot, and names the snapshot', () => {
    const service = withBug((it) => {
      const { onSessionMessage } = AuctionClusteredService.prototype;
      return {
        onSessionMessage(...values: Parameters<typeof onSessionMessage>) {
          onSessionMessage.apply(it, values);
          const { bids = 0 } = it as { bids?: number };
          Object.assign(it, { bids: bids + 1 });
        },
      };
    });
    expect(check(service).violation).toMatch(
      /bids is .*Member \d had been restarted, from the snapshot at position \d+ and the log\./,
    );
  });

  it('finds a snapshot that is read but not restored', () => {
    const service = withBug((it) => ({
      onStart: (cluster: Cluster, image: Image | null) => {
        AuctionClusteredService.prototype.onStart.call(it, cluster, null);
        while (image && !image.isEndOfStream) image.poll(() => undefined, 1);
      },
    }));
    expect(check(service).violation).toMatch(/auction\.bestPrice is \d+ on member \d, and \d+ on member \d/);
  });

  it('finds a service that ignores a rejected offer, because its snapshot lacks the state', () => {
    const service = withBug(() => ({
      onTakeSnapshot: (publication: ExclusivePublication) => {
        const buffer = new ExpandableArrayBuffer();
        publication.offer(buffer, 0, 16);
      },
    }));
    expect(check(service, { rejections: 1 }).violation).toMatch(/auction\.bestPrice is 0 on member \d/);
  });

  it.each([
    'onStart',
    'onSessionOpen',
    'onSessionMessage',
    'onTakeSnapshot',
    'onRoleChange',
    'onNewLeadershipTermEvent',
  ] as const)('names the member, callback and position when a service throws in %s', (callback) => {
    const service = withBug(() => ({
      [callback]: () => {
        throw new Error('the file is missing');
      },
    }));
    expect(check(service).violation).toMatch(
      new RegExp(`The service of member \\d threw in ${callback} at log position \\d+: the file is missing`),
    );
  });

  it('does not let a service schedule a timer in a callback without a log entry', () => {
    const service = withBug((it) => ({
      onStart: (cluster: Cluster, image: Image | null) => {
        AuctionClusteredService.prototype.onStart.call(it, cluster, image);
        cluster.scheduleTimer(1, 100);
      },
    }));
    expect(check(service).violation).toMatch(/scheduling timers is not allowed from onStart/);
  });

  it('passes messages at an offset: a service that reads from 0 reads the wrong bytes', () => {
    const service = withBug((it) => ({
      onSessionMessage: (
        session: ClientSession | null,
        timestamp: number,
        buffer: DirectBuffer,
        _offset: number,
        length: number,
      ) => AuctionClusteredService.prototype.onSessionMessage.call(it, session, timestamp, buffer, 0, length),
    }));
    expect(check(service).responses).not.toContain('accepted, best is 160 by 1');
  });
});
