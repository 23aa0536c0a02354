import { describe, expect, it } from 'vitest';
import type { Application } from '../cluster.ts';
import { ExpandableArrayBuffer } from '../buffer.ts';
import type { Cluster, ClusteredService, ExclusivePublication, Image } from '../service.ts';
import { auction } from '../services/auction.ts';
import { echo, echoProtocol, EchoService } from '../services/echo.ts';
import { runCluster } from '../testing.ts';
import { appendPositionMessage, leaderWithCommittedTerm } from './testing.ts';

const bids = [
  'at 450ms client ana sends "bid 110 by 7" to client',
  'at 700ms client ben sends "bid 120 by 8" to client',
];
const all = ['m0', 'm1', 'm2'];
const best = (price: number, customer: number) =>
  Array(3).fill({ auction: { bestPrice: price, currentWinningCustomerId: customer } });

describe('a snapshot', () => {
  it('is taken by all members at the same log position when an operator requests it from the leader', () => {
    const { members, notes } = runCluster(auction, [...bids, 'at 600ms fire snapshot of m0', 'until 1s']);
    expect(notes.filter((text) => text.includes('snapshot'))).toEqual(
      all.map((member) => `${member}: takes a snapshot at position 384`),
    );
    for (const { recordingLog } of members)
      expect(recordingLog.filter(({ type }) => type === 'SNAPSHOT')).toMatchObject([
        { logPosition: 384, serviceId: 0 },
        { logPosition: 384, serviceId: -1 },
      ]);
  });

  it('is not taken when an operator sends the request to a follower: its position would differ from the others', () => {
    const { members, notes } = runCluster(auction, [...bids, 'at 600ms fire snapshot of m1', 'until 1s']);
    expect(notes).toContain('m1: ignores SNAPSHOT: it isn’t the leader');
    expect(members[1]!.recordingLog).toHaveLength(1);
  });

  it('is not requested again while a request is in progress', () => {
    const member = leaderWithCommittedTerm();
    member.fire('snapshot');
    member.fire('snapshot');
    expect(member.notes).toEqual(['ignores SNAPSHOT: SNAPSHOT is in progress']);
  });

  it('is loaded when a member starts, which then replays only later entries', () => {
    const { trace, members } = runCluster(auction, [
      ...bids,
      'at 600ms fire snapshot of m0',
      ...all.map((member) => `at 900ms stop ${member}`),
      ...all.map((member) => `at 1s restart ${member}`),
      'until 1500ms',
    ]);
    const applied = trace.events.flatMap((event) =>
      event.kind === 'apply' && event.node === 'm1' && event.at > 1_000 ? [event.position] : [],
    );
    expect(applied[0]).toBe(480);
    expect(members.map(({ service }) => service)).toMatchObject(best(120, 8));
  });

  // The effects are the snapshot, two records in the recording log, and those before and after them.
  it.each([1, 2, 3, 4, 5, 6])(
    'that a crash interrupts after %i effects is complete or does not count: the member reaches the same state',
    (effects) => {
      const { members } = runCluster(auction, [
        ...bids,
        'at 600ms fire snapshot of m0',
        `at 625ms crash m1 after effect ${effects}`,
        'at 900ms restart m1',
        'until 1500ms',
      ]);
      expect(members.map(({ service }) => service)).toMatchObject(best(120, 8));
      expect(members.map(({ commitPosition }) => commitPosition)).toEqual(Array(3).fill(480));
    },
  );

  it('contains the sessions: a member that starts from it serves the same clients', () => {
    const { responses, members } = runCluster(auction, [
      bids[0]!,
      'at 600ms fire snapshot of m0',
      'at 700ms stop m1',
      'at 800ms restart m1',
      'at 1200ms stop m0',
      'at 2500ms client ben sends "bid 120 by 8" to client',
      'until 3s',
    ]);
    expect(responses).toEqual(['accepted, best is 110 by 7', 'accepted, best is 120 by 8']);
    expect(members[1]!.sessions.map(({ id }) => id)).toEqual([1]);
  });

  it('returns a long message in several fragments, and a short one in a single fragment', () => {
    const lengths: number[] = [];
    const long: Application = {
      service: () =>
        Object.assign(new EchoService(), {
          onStart: (_cluster: Cluster, image: Image | null) =>
            image?.poll((_buffer, _offset, length) => lengths.push(length), 10),
          onTakeSnapshot: (publication: ExclusivePublication) => {
            const buffer = new ExpandableArrayBuffer(5_000);
            for (const length of [5_000, 24]) while (publication.offer(buffer, 0, length) < 0);
          },
        }),
      protocol: echoProtocol,
    };
    runCluster(long, [
      'at 600ms fire snapshot of m0',
      'at 700ms stop m1',
      'at 800ms restart m1',
      'until 900ms',
    ]);
    expect(lengths).toEqual([1_376, 1_376, 1_376, 872, 24]);
  });
});

describe('the role of a member', () => {
  it('is reported to its service when it starts or stops leading, but not when it is a candidate', () => {
    const roleChanges: string[] = [];
    const roleRecorder: Application = {
      ...echo,
      service: () => {
        let cluster: Cluster;
        return Object.assign(new EchoService(), {
          onStart: (given: Cluster) => void (cluster = given),
          onRoleChange: (role: string) => roleChanges.push(`m${cluster.memberId} ${role} ${cluster.role}`),
        });
      },
    };
    runCluster(roleRecorder, ['at 600ms partition m0 | m1 m2 client', 'at 2s heal everything', 'until 3s']);
    expect(roleChanges).toEqual(['m0 LEADER LEADER', 'm0 FOLLOWER FOLLOWER', 'm2 LEADER LEADER']);
  });
});

/** Offers each client's message to the cluster, and counts the messages that arrive without a session. */
const relay: Application = {
  service: () => {
    let cluster: Cluster;
    const service: Partial<ClusteredService> & { relayed: string[] } = {
      relayed: [],
      onStart: (given) => void (cluster = given),
      onSessionMessage: (session, _timestamp, buffer, offset, length) => {
        if (session === null) service.relayed.push(buffer.getStringAscii(offset + 8));
        else while (cluster.offer(buffer, offset, length) < 0);
      },
    };
    return Object.assign(new EchoService(), service);
  },
  protocol: echoProtocol,
};
const relayed = ({ members }: ReturnType<typeof runCluster>) =>
  members.map(({ service }) => (service as { readonly relayed: readonly string[] }).relayed);

describe('a message that a service offers to the cluster', () => {
  const requestLine = (at: number, text: string) => `at ${at}ms client ana sends ${text} to client`;

  it('reaches every member once, without a session, in the order of the offers', () => {
    const run = runCluster(relay, [requestLine(500, 'one'), requestLine(501, 'two'), 'until 900ms']);
    expect(relayed(run)).toEqual(Array(3).fill(['one', 'two']));
    expect(run.members.map(({ serviceMessages }) => serviceMessages)).toEqual([[], [], []]);
  });

  it('is appended by the next leader if the first one crashes before it can', () => {
    // The first leader crashes in the step in which its service offers the message.
    const run = runCluster(relay, [
      requestLine(500, 'one'),
      'at 525ms crash m0 before append',
      'at 1500ms restart m0',
      'until 2s',
    ]);
    expect(relayed(run)).toEqual(Array(3).fill(['one']));
    expect(run.members[0]!.log.filter(({ kind }) => kind === 'ServiceMessage')).toMatchObject([
      { leadershipTermId: 1 },
    ]);
  });

  it('is not appended again by a leader that already has it in its log', () => {
    const run = runCluster(relay, [
      requestLine(500, 'one'),
      'at 565ms stop m0',
      'at 1500ms restart m0',
      'until 2s',
    ]);
    expect(relayed(run)).toEqual(Array(3).fill(['one']));
    expect(run.members[0]!.log.filter(({ kind }) => kind === 'ServiceMessage')).toHaveLength(1);
  });
});

describe('entries that are committed together', () => {
  it('are each applied once, even if the service offers a message during the first one', () => {
    const member = leaderWithCommittedTerm(relay);
    const isAppended = () =>
      member.receive('m1', appendPositionMessage(0, member.state.log.at(-1)!.position));
    member.receive('ana', { kind: 'SessionConnectRequest', correlationId: 1 });
    isAppended();
    for (const text of ['one', 'two'])
      member.receive('ana', {
        kind: 'SessionMessage',
        clusterSessionId: 1,
        leadershipTermId: 0,
        payload: { bytes: '01', text },
      });
    isAppended();
    const applied = member.effects.flatMap((effect) => (effect.kind === 'apply' ? [effect.position] : []));
    expect(applied).toEqual(member.state.log.slice(2, 4).map(({ position }) => position));
  });
});

describe('back pressure', () => {
  it('does not change the result of a service that repeats rejected offers', () => {
    const lines = [...bids, 'at 600ms fire snapshot of m0', 'until 1s'];
    const withoutBackPressure = runCluster(auction, lines);
    const withBackPressure = runCluster(auction, lines, { rejections: 1 });
    expect(withBackPressure.responses).toEqual(withoutBackPressure.responses);
    expect(withBackPressure.members.map(({ service }) => service)).toMatchObject(best(120, 8));
  });

  it('is reported by offers and timer requests, and rejected requests have no effect', () => {
    const results: unknown[] = [];
    const withBackPressure: Application = {
      service: () => {
        let cluster: Cluster;
        const service: Partial<ClusteredService> = {
          onStart: (given) => void (cluster = given),
          onSessionMessage: (session, _timestamp, buffer, offset, length) => {
            if (cluster.memberId === 0)
              results.push(
                session!.offer(buffer, offset, length),
                session!.offer(buffer, offset, length) > 0,
                cluster.scheduleTimer(1, 0),
                cluster.scheduleTimer(1, 0),
              );
          },
        };
        return Object.assign(new EchoService(), service);
      },
      protocol: echoProtocol,
    };
    const member = leaderWithCommittedTerm(withBackPressure, { rejections: 1 });
    member.receive('ana', { kind: 'SessionConnectRequest', correlationId: 1 });
    const commit = () =>
      member.receive('m1', {
        kind: 'AppendPosition',
        leadershipTermId: 0,
        logPosition: member.state.log.at(-1)!.position,
      });
    commit();
    const payload = { bytes: '01', text: 'hello' };
    member.receive('ana', { kind: 'SessionMessage', clusterSessionId: 1, leadershipTermId: 0, payload });
    commit();
    expect(results).toEqual([-2, true, false, true]);
    expect(member.sent.filter(([, { kind }]) => kind === 'SessionEgress')).toHaveLength(1);
    expect(member.state.timers).toEqual([{ correlationId: 1, deadline: 0 }]);
  });
});
