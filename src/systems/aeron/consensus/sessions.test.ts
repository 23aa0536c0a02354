import { describe, expect, it } from 'vitest';
import type { ClusterMessage } from '../messages.ts';
import type { ClientSession, Cluster, ClusteredService } from '../service.ts';
import { auction } from '../services/auction.ts';
import { echo, echoProtocol, EchoService } from '../services/echo.ts';
import { createTestMember, runCluster, type TestMember } from '../testing.ts';
import { defaultTimings } from '../timings.ts';
import { leaderWithCommittedTerm } from './testing.ts';

const connectRequest = (correlationId: number): ClusterMessage => ({
  kind: 'SessionConnectRequest',
  correlationId,
});
const sessionMessage = (clusterSessionId: number, bytes = '00'): ClusterMessage => ({
  kind: 'SessionMessage',
  clusterSessionId,
  leadershipTermId: 0,
  payload: { bytes, text: 'hello' },
});
const events = ({ sent }: TestMember) =>
  sent.flatMap(([to, message]) =>
    message.kind === 'SessionEvent'
      ? [{ to, code: message.code, detail: message.detail, id: message.clusterSessionId }]
      : [],
  );
/** A follower acknowledges the whole log. With the leader, that is a majority. */
const commit = (member: TestMember, clock?: number) =>
  member.receive(
    'm1',
    { kind: 'AppendPosition', leadershipTermId: 0, logPosition: member.state.log.at(-1)!.position },
    clock,
  );

function withSession(application = echo): TestMember {
  const member = leaderWithCommittedTerm(application);
  member.receive('ana', connectRequest(7));
  commit(member);
  return member;
}

describe('a client that connects', () => {
  it('gets its session when the event that opens it is committed', () => {
    const member = leaderWithCommittedTerm();
    member.receive('ana', connectRequest(7));
    expect(events(member)).toEqual([]);
    commit(member);
    expect(events(member)).toEqual([{ to: 'ana', code: 'OK', detail: '', id: 1 }]);
    expect(member.state.sessions).toMatchObject([{ id: 1, responseChannel: 'ana' }]);
  });

  it('gets one session, even if it repeats its request', () => {
    const member = leaderWithCommittedTerm();
    member.receive('ana', connectRequest(7));
    member.receive('ana', connectRequest(7));
    commit(member);
    member.receive('ana', connectRequest(7));
    expect(events(member)).toMatchObject([{ code: 'OK', id: 1 }]);
    expect(member.state.log.filter(({ kind }) => kind === 'SessionOpenEvent')).toHaveLength(1);
  });

  it('is redirected by a member that knows the leader, and gets no response from one that does not', () => {
    const member = createTestMember();
    member.start();
    member.receive('ana', connectRequest(7));
    expect(member.effects).toEqual([]);
    const { sent } = runCluster(echo, ['until 600ms']);
    const [redirect] = sent('SessionEvent').filter(({ message }) => message.code === 'REDIRECT');
    expect(redirect).toMatchObject({ from: 'm1', message: { leaderMemberId: 0 } });
    expect(sent('SessionConnectRequest').find(({ at }) => at > redirect!.at)).toMatchObject({ to: 'm0' });
  });

  it('is rejected when there are ten sessions', () => {
    const member = leaderWithCommittedTerm();
    for (let index = 1; index <= 11; index++) member.receive(`c${index}`, connectRequest(1));
    expect(events(member)).toMatchObject([{ to: 'c11', code: 'ERROR', detail: 'concurrent session limit' }]);
    commit(member);
    expect(member.state.sessions).toHaveLength(10);
  });
});

describe('a session', () => {
  it('is closed on all members when its client is silent for the length of the timeout', () => {
    const { members, notes } = runCluster(echo, ['at 600ms stop client', 'until 2500ms']);
    expect(members.map(({ sessions }) => sessions.length)).toEqual([0, 0, 0]);
    expect(members[1]!.log).toContainEqual(
      expect.objectContaining({ kind: 'SessionCloseEvent', closeReason: 'TIMEOUT' }),
    );
    expect(notes.filter((text) => text.startsWith('client:'))).toEqual([]);
  });

  it('stays open while its client sends keep-alive messages', () => {
    const member = withSession();
    const half = defaultTimings.sessionTimeout / 2;
    member.receive('ana', { kind: 'SessionKeepAlive', clusterSessionId: 1, leadershipTermId: 0 }, half);
    member.fire('sessions', defaultTimings.sessionTimeout);
    expect(member.state.inFlight.closes).toEqual([]);
    member.fire('sessions', half + defaultTimings.sessionTimeout);
    commit(member);
    expect(member.state.sessions).toEqual([]);
    expect(events(member)).toMatchObject([{ to: 'ana', code: 'CLOSED', detail: 'TIMEOUT' }]);
  });

  it('ignores messages with an earlier term: its client does not know the new leader yet', () => {
    const member = withSession();
    member.receive('ana', {
      kind: 'SessionMessage',
      clusterSessionId: 1,
      leadershipTermId: -1,
      payload: { bytes: '00', text: '' },
    });
    expect(member.effects).toEqual([]);
    expect(member.state.log.map(({ kind }) => kind)).toEqual(['NewLeadershipTermEvent', 'SessionOpenEvent']);
  });

  it('that its service closes is closing immediately, and closed when the log entry is applied', () => {
    const closing: boolean[] = [];
    const member = withSession({
      service: () =>
        Object.assign(new EchoService(), {
          onSessionMessage: (session: ClientSession | null) => session?.close(),
          onSessionClose: (session: ClientSession) => closing.push(session.isClosing),
        }),
      protocol: echoProtocol,
    });
    member.receive('ana', sessionMessage(1));
    commit(member);
    expect(member.state.sessions).toMatchObject([{ isClosing: true }]);
    commit(member);
    expect(member.state.sessions).toEqual([]);
    expect(events(member)).toMatchObject([{ code: 'CLOSED', detail: 'SERVICE_ACTION' }]);
    expect(closing).toEqual([true]);
  });

  it('is reported as closed if it is unknown or belongs to another client', () => {
    const member = withSession();
    member.receive('ana', sessionMessage(9));
    expect(events(member)).toMatchObject([{ to: 'ana', code: 'CLOSED', detail: 'unknown session' }]);
    member.receive('eve', sessionMessage(1));
    expect(events(member)).toMatchObject([{ to: 'eve', code: 'CLOSED' }]);
    expect(member.state.log.some(({ kind }) => kind === 'SessionMessage')).toBe(false);
  });
});

describe('a response', () => {
  const bid = ['at 600ms client ana sends "bid 110 by 7" to client'];
  const egress = (lines: readonly string[]) =>
    runCluster(auction, lines)
      .sent('SessionEgress')
      .map(({ from }) => from);

  it('comes only from the leader', () => {
    expect(egress([...bid, 'until 900ms'])).toEqual(['m0']);
  });

  it('returns MOCKED_OFFER on a follower, and the position of the client’s publication on the leader', () => {
    const results: unknown[] = [];
    const application = {
      ...echo,
      service: () => {
        let cluster: Cluster;
        const service: Partial<ClusteredService> = {
          onStart: (given: Cluster) => void (cluster = given),
          onSessionMessage: (session, _timestamp, buffer, offset, length) =>
            results.push([cluster.role, session!.offer(buffer, offset, length)]),
        };
        return Object.assign(new EchoService(), service);
      },
    };
    runCluster(application, ['at 600ms client ana sends hello to client', 'until 900ms']);
    expect(results).toEqual([
      ['LEADER', 96],
      ['FOLLOWER', 1],
      ['FOLLOWER', 1],
    ]);
  });

  it('is not sent again by a leader that replays its log', () => {
    const restarts = ['at 900ms stop m0', 'at 900ms stop m1', 'at 900ms stop m2'];
    const again = ['m0', 'm1', 'm2'].map((member) => `at 1s restart ${member}`);
    const { members, sent } = runCluster(auction, [...bid, ...restarts, ...again, 'until 1800ms']);
    expect(members.map(({ service }) => service)).toMatchObject(
      Array(3).fill({ auction: { bestPrice: 110, currentWinningCustomerId: 7 } }),
    );
    expect(sent('SessionEgress')).toHaveLength(1);
  });
});

describe('a new leader', () => {
  it('is announced to all clients, and their sessions continue', () => {
    const { members, sent, responses } = runCluster(auction, [
      'at 600ms stop m0',
      'at 1500ms client ana sends "bid 110 by 7" to client',
      'until 1700ms',
    ]);
    expect(sent('NewLeaderEvent')).toMatchObject([
      { from: 'm2', to: 'client', message: { leaderMemberId: 2 } },
    ]);
    expect(members[1]!.sessions).toMatchObject([{ id: 1 }]);
    expect(responses).toEqual(['accepted, best is 110 by 7']);
  });

  it('restarts the timeout of every session', () => {
    const { members } = runCluster(auction, ['at 600ms stop m0', 'at 620ms stop client', 'until 2000ms']);
    expect(members[2]!.sessions).toHaveLength(1);
  });

  it('closes the sessions of all clients if its own process has just started', () => {
    const all = ['m0', 'm1', 'm2'];
    const { members, sent, notes } = runCluster(echo, [
      ...all.map((member) => `at 700ms stop ${member}`),
      ...all.map((member) => `at 800ms restart ${member}`),
      'until 1300ms',
    ]);
    expect(members[0]!.log).toContainEqual(
      expect.objectContaining({ kind: 'SessionCloseEvent', clusterSessionId: 1, closeReason: 'TIMEOUT' }),
    );
    expect(notes).toContain('client: its session is closed: TIMEOUT');
    expect(members.map(({ sessions }) => sessions.map(({ id }) => id))).toEqual([[2], [2], [2]]);
    expect(sent('NewLeaderEvent')).toEqual([]);
  });
});

describe('a client that crashes in the middle of a request', () => {
  it('does not stop its request, and its session ends with the timeout', () => {
    const { members, responses } = runCluster(auction, [
      'at 600ms client ana sends "bid 110 by 7" to client',
      'at 625ms stop client',
      'until 2500ms',
    ]);
    expect(responses).toEqual([]);
    expect(members.map(({ service }) => service)).toMatchObject(
      Array(3).fill({ auction: { bestPrice: 110, currentWinningCustomerId: 7 } }),
    );
    expect(members.map(({ sessions }) => sessions)).toEqual([[], [], []]);
  });

  it('opens a new session when it returns, and does not mistake a late response for one of its own', () => {
    const { members, notes } = runCluster(auction, [
      'at 600ms client ana sends "bid 110 by 7" to client',
      'at 625ms stop client',
      'at 630ms restart client',
      'until 1300ms',
    ]);
    const [, second] = members[0]!.sessions;
    expect(members[0]!.sessions.map(({ id }) => id)).toEqual([1, 2]);
    expect(second!.correlationId).toBeGreaterThan(600);
    expect(notes).toContain('client: receives: accepted, best is 110 by 7');
  });
});
