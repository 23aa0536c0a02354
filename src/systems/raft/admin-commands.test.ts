import { describe, expect, it } from 'vitest';
import { isAdminCommand } from './admin-commands.ts';
import { parseScenario, startScenario } from '../../sim/index.ts';
import { raftSystem } from './cluster.ts';
import {
  testLeaderWith,
  logWithTerms,
  testServerWith,
  requestVote,
  createStepper,
  successfulAppendReply,
} from './testing.ts';

const { receive, submit, fire } = createStepper();
const committed = { commitIndex: 1, lastApplied: 1, machine: ['c1'] };
const leader = testLeaderWith({ log: logWithTerms(1), ...committed });
const add = { kind: 'add-server', server: 'n4' } as const;
const remove = (server: string) => ({ kind: 'remove-server', server }) as const;

describe('isAdminCommand', () => {
  it('distinguishes an admin command from a state machine command', () => {
    expect([add, { kind: 'put', server: 'n4' }, 'add-server', null].map(isAdminCommand)).toEqual([true, false, false, false]); // oxfmt-ignore
  });
});

describe('a membership change', () => {
  it('applies immediately, and gets a response when it is committed', () => {
    const pending = submit(leader, add, 'adm');
    expect(pending.server.members).toEqual(['n1', 'n2', 'n3', 'n4']);
    expect(pending.sent.map(([to]) => to)).toEqual(['n2', 'n3', 'n4']);
    // With four members, three are a majority.
    const one = receive(pending.server, 'n2', successfulAppendReply(1, 2));
    expect(one.replies).toEqual([]);
    const two = receive(one.server, 'n4', successfulAppendReply(1, 2));
    expect(two.replies).toEqual([{ kind: 'done', output: ['n1', 'n2', 'n3', 'n4'] }]);
  });

  it('sends a new server the entries that it lacks, like any other server that is behind', () => {
    const pending = submit(leader, add, 'adm').server;
    const conflict = { term: null, index: 1 };
    const refused = { kind: 'AppendEntriesReply', term: 1, round: 1, success: false, conflict } as const;
    const { sent } = receive(pending, 'n4', refused);
    expect(sent).toMatchObject([['n4', { prevLogIndex: 0, entries: [{ command: 'c1' }, { kind: 'configuration' }] }]]); // oxfmt-ignore
  });

  it('waits for an entry of the leader’s own term (the correction of 2015)', () => {
    const fresh = testLeaderWith({ log: logWithTerms(1, 2), ...committed });
    const { server, replies } = submit(fresh, add);
    expect(replies).toEqual([
      { kind: 'refused', why: 'This leader has committed nothing in its term yet. Retry in a moment.' },
    ]);
    expect(server).toBe(fresh);
  });

  it('waits for an earlier change, and only confirms its leadership if the change was already made', () => {
    const pending = submit(leader, add, 'adm', 1).server;
    expect(submit(pending, remove('n2'), 'adm', 2).replies).toMatchObject([{ kind: 'refused' }]);
    expect(submit(pending, add, 'adm', 1).effects).toEqual([]);
    expect(submit(pending, add, 'bo', 1).replies).toMatchObject([{ kind: 'refused' }]);
    const done = receive(
      receive(pending, 'n2', successfulAppendReply(1, 2)).server,
      'n3',
      successfulAppendReply(1, 2),
    ).server;
    const retried = submit(done, add, 'adm', 1);
    expect(retried.replies).toEqual([]);
    expect(retried.server.log).toBe(done.log);
    const confirmed = receive(
      receive(retried.server, 'n2', successfulAppendReply(1, 2, 2)).server,
      'n3',
      successfulAppendReply(1, 2, 2),
    );
    expect(confirmed.replies).toEqual([{ kind: 'done', output: ['n1', 'n2', 'n3', 'n4'] }]);
  });

  it('does not remove the last member', () => {
    const alone = testLeaderWith({
      log: logWithTerms(1),
      ...committed,
      members: ['n1'],
      initialMembers: ['n1'],
    });
    expect(submit(alone, remove('n1')).replies).toEqual([
      { kind: 'refused', why: 'n1 is the only member. Add another first.' },
    ]);
  });

  it('that removes the leader makes it step down when it is committed', () => {
    const pending = submit(leader, remove('n1'), 'adm').server;
    expect(pending.role.kind).toBe('leader');
    // The leader’s own log no longer counts, so both n2 and n3 are needed.
    const half = receive(pending, 'n2', successfulAppendReply(1, 2)).server;
    expect(half.commitIndex).toBe(1);
    const { server, replies } = receive(half, 'n3', successfulAppendReply(1, 2));
    expect(replies).toEqual([{ kind: 'done', output: ['n2', 'n3'] }]);
    expect(server).toMatchObject({ commitIndex: 2, role: { kind: 'follower' } });
  });
});

describe('a leadership transfer', () => {
  const to = (server: string) => ({ kind: 'transfer-leadership', server }) as const;

  it('rejects new requests, and sends TimeoutNow once the target has the whole log', () => {
    const pending = submit(leader, to('n2'), 'adm');
    expect(pending.sent).toEqual([]);
    const refused = [{ kind: 'not-leader', leader: null }];
    expect([submit(pending.server, 'c2').replies, submit(pending.server, 'look').replies]).toEqual([
      refused,
      refused,
    ]);
    expect(submit(pending.server, add, 'adm', 2).replies).toEqual(refused);
    const complete = receive(pending.server, 'n2', successfulAppendReply(1, 1));
    expect(complete.sent).toEqual([['n2', { kind: 'TimeoutNow', term: 1 }]]);
  });

  it('redirects the administrator to the target, which confirms the transfer', () => {
    const pending = submit(leader, to('n2'), 'adm').server;
    expect(receive(pending, 'n2', requestVote(2, 1, 1)).replies).toEqual([
      { kind: 'not-leader', leader: 'n2' },
    ]);
    expect(submit(leader, to('n1')).replies).toEqual([{ kind: 'done', output: 'n1' }]);
  });

  it('is abandoned after an election timeout, and the leader accepts requests again', () => {
    const pending = submit(leader, to('n2'), 'adm').server;
    const { server, replies } = fire(receive(pending, 'n3', successfulAppendReply(1, 1)).server, 'election');
    expect(replies).toEqual([
      { kind: 'refused', why: 'n2 did not take over within an election timeout, so n1 still leads.' },
    ]);
    expect(submit(server, 'c2').sent).toHaveLength(2);
  });

  it('makes the target request votes without pre-votes', () => {
    const { receive: receiveWithPreVote } = createStepper({ preVote: true });
    const follower = testServerWith({ currentTerm: 1, role: { kind: 'follower', leader: 'n2' } });
    const { server, sent } = receiveWithPreVote(follower, 'n2', { kind: 'TimeoutNow', term: 1 });
    expect(server).toMatchObject({ currentTerm: 2, role: { kind: 'candidate' } });
    expect(sent.map(([, { kind }]) => kind)).toEqual(['RequestVote', 'RequestVote']);
    expect(receiveWithPreVote(follower, 'n2', { kind: 'TimeoutNow', term: 0 }).server).toBe(follower);
  });

  it('is rejected if the server is not a member', () => {
    expect(submit(leader, to('n9')).replies).toEqual([
      { kind: 'refused', why: 'n9 is not a member. The members are n1, n2, n3.' },
    ]);
  });

  it('succeeds while 500 payments a second arrive, and none waits for an election timeout', () => {
    const payments = Array.from(
      { length: 300 },
      (_, n) => `at ${400 + 2 * n}ms client c${n} sends add paid 10 to n1`,
    );
    for (let seed = 1; seed <= 5; seed++) {
      const script = [
        'fire election of n1',
        ...payments,
        `at ${700 + seed}ms client admin sends transfer to n2 to n1`,
      ];
      const scenario = parseScenario(`seed ${seed}\nlatency 1ms to 3ms\n${script.join('\n')}`);
      const world = startScenario(raftSystem({ electionTimeout: [1_000, 2_000] }), scenario, {
        checks: false,
      });
      world.run({ until: 1_500 });
      expect(world.state('n2'), `seed ${seed}`).toMatchObject({
        role: { kind: 'leader' },
        machine: { paid: 3_000 },
      });
    }
  });
});

describe('an admin command', () => {
  it('is accepted only by the leader, except for a snapshot, which each server takes for itself', () => {
    const follower = testServerWith({
      log: logWithTerms(1),
      ...committed,
      role: { kind: 'follower', leader: 'n2' },
    });
    expect(submit(follower, add).replies).toEqual([{ kind: 'not-leader', leader: 'n2' }]);
    expect(submit(follower, { kind: 'take-snapshot' }).replies).toEqual([{ kind: 'done', output: 1 }]);
  });
});
