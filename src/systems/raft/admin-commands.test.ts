import { describe, expect, it } from 'vitest';
import { isAdministration } from './admin-commands.ts';
import { parseScenario, startScenario } from '../../sim/index.ts';
import { raftSystem } from './cluster.ts';
import { leading, logOf, node, requestVote, steps, stored } from './testing.ts';

const { hear, ask, fire } = steps();
const committed = { commitIndex: 1, lastApplied: 1, machine: ['c1'] };
const leader = leading({ log: logOf(1), ...committed });
const add = { kind: 'add-server', server: 'n4' } as const;
const remove = (server: string) => ({ kind: 'remove-server', server }) as const;

describe('isAdministration', () => {
  it('distinguishes an administrator’s request from a command of the machine', () => {
    expect([add, { kind: 'put', server: 'n4' }, 'add-server', null].map(isAdministration)).toEqual([true, false, false, false]); // oxfmt-ignore
  });
});

describe('a change of the members', () => {
  it('applies immediately, and is answered when it is committed', () => {
    const asked = ask(leader, add, 'adm');
    expect(asked.server.members).toEqual(['n1', 'n2', 'n3', 'n4']);
    expect(asked.sent.map(([to]) => to)).toEqual(['n2', 'n3', 'n4']);
    // With four members, three are a majority.
    const one = hear(asked.server, 'n2', stored(1, 2));
    expect(one.told).toEqual([]);
    const two = hear(one.server, 'n4', stored(1, 2));
    expect(two.told).toEqual([{ kind: 'done', output: ['n1', 'n2', 'n3', 'n4'] }]);
  });

  it('sends a new server the entries that it lacks, like any other server that is behind', () => {
    const asked = ask(leader, add, 'adm').server;
    const conflict = { term: null, index: 1 };
    const refused = { kind: 'AppendEntriesReply', term: 1, round: 1, success: false, conflict } as const;
    const { sent } = hear(asked, 'n4', refused);
    expect(sent).toMatchObject([['n4', { prevLogIndex: 0, entries: [{ command: 'c1' }, { kind: 'configuration' }] }]]); // oxfmt-ignore
  });

  it('waits for an entry of the leader’s own term (the correction of 2015)', () => {
    const fresh = leading({ log: logOf(1, 2), ...committed });
    const { server, told } = ask(fresh, add);
    expect(told).toEqual([
      { kind: 'refused', why: 'This leader has committed nothing in its term yet. Retry in a moment.' },
    ]);
    expect(server).toBe(fresh);
  });

  it('waits for an earlier change, and only confirms its leadership if the change was already made', () => {
    const asked = ask(leader, add, 'adm', 1).server;
    expect(ask(asked, remove('n2'), 'adm', 2).told).toMatchObject([{ kind: 'refused' }]);
    expect(ask(asked, add, 'adm', 1).effects).toEqual([]);
    expect(ask(asked, add, 'bo', 1).told).toMatchObject([{ kind: 'refused' }]);
    const done = hear(hear(asked, 'n2', stored(1, 2)).server, 'n3', stored(1, 2)).server;
    const retried = ask(done, add, 'adm', 1);
    expect(retried.told).toEqual([]);
    expect(retried.server.log).toBe(done.log);
    const confirmed = hear(hear(retried.server, 'n2', stored(1, 2, 2)).server, 'n3', stored(1, 2, 2));
    expect(confirmed.told).toEqual([{ kind: 'done', output: ['n1', 'n2', 'n3', 'n4'] }]);
  });

  it('does not remove the last member', () => {
    const alone = leading({ log: logOf(1), ...committed, members: ['n1'], initialMembers: ['n1'] });
    expect(ask(alone, remove('n1')).told).toEqual([
      { kind: 'refused', why: 'n1 is the only member. Add another first.' },
    ]);
  });

  it('that removes the leader is led by it until it is committed, and no longer', () => {
    const asked = ask(leader, remove('n1'), 'adm').server;
    expect(asked.role.kind).toBe('leader');
    // The leader’s own log no longer counts, so both n2 and n3 are needed.
    const half = hear(asked, 'n2', stored(1, 2)).server;
    expect(half.commitIndex).toBe(1);
    const { server, told } = hear(half, 'n3', stored(1, 2));
    expect(told).toEqual([{ kind: 'done', output: ['n2', 'n3'] }]);
    expect(server).toMatchObject({ commitIndex: 2, role: { kind: 'follower' } });
  });
});

describe('a transfer of leadership', () => {
  const to = (server: string) => ({ kind: 'transfer-leadership', server }) as const;

  it('takes no more requests, and lets the next leader stand for election once it has the whole log', () => {
    const asked = ask(leader, to('n2'), 'adm');
    expect(asked.sent).toEqual([]);
    const refused = [{ kind: 'not-leader', leader: null }];
    expect([ask(asked.server, 'c2').told, ask(asked.server, 'look').told]).toEqual([refused, refused]);
    expect(ask(asked.server, add, 'adm', 2).told).toEqual(refused);
    const complete = hear(asked.server, 'n2', stored(1, 1));
    expect(complete.sent).toEqual([['n2', { kind: 'TimeoutNow', term: 1 }]]);
  });

  it('sends the administrator to the next leader, who says whether it leads', () => {
    const asked = ask(leader, to('n2'), 'adm').server;
    expect(hear(asked, 'n2', requestVote(2, 1, 1)).told).toEqual([{ kind: 'not-leader', leader: 'n2' }]);
    expect(ask(leader, to('n1')).told).toEqual([{ kind: 'done', output: 'n1' }]);
  });

  it('is given up after an election timeout, and the leader takes requests again', () => {
    const asked = ask(leader, to('n2'), 'adm').server;
    const { server, told } = fire(hear(asked, 'n3', stored(1, 1)).server, 'election');
    expect(told).toEqual([
      { kind: 'refused', why: 'n2 did not take over within an election timeout, so n1 still leads.' },
    ]);
    expect(ask(server, 'c2').sent).toHaveLength(2);
  });

  it('makes that member request votes without pre-votes', () => {
    const { hear: hearCarefully } = steps({ preVote: true });
    const follower = node({ currentTerm: 1, role: { kind: 'follower', leader: 'n2' } });
    const { server, sent } = hearCarefully(follower, 'n2', { kind: 'TimeoutNow', term: 1 });
    expect(server).toMatchObject({ currentTerm: 2, role: { kind: 'candidate' } });
    expect(sent.map(([, { kind }]) => kind)).toEqual(['RequestVote', 'RequestVote']);
    expect(hearCarefully(follower, 'n2', { kind: 'TimeoutNow', term: 0 }).server).toBe(follower);
  });

  it('is refused if the server is not a member', () => {
    expect(ask(leader, to('n9')).told).toEqual([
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

describe('a request of an administrator', () => {
  it('is accepted only by the leader, except for a snapshot, which each server takes for itself', () => {
    const follower = node({ log: logOf(1), ...committed, role: { kind: 'follower', leader: 'n2' } });
    expect(ask(follower, add).told).toEqual([{ kind: 'not-leader', leader: 'n2' }]);
    expect(ask(follower, { kind: 'take-snapshot' }).told).toEqual([{ kind: 'done', output: 1 }]);
  });
});
