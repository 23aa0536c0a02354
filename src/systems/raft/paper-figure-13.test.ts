import { describe, expect, it } from 'vitest';
import {
  command,
  testLeaderWith,
  logWithTerms,
  testServerWith,
  createStepper,
  type TestRaftMessage,
} from './testing.ts';
import type { Log, RaftSnapshot } from './types.ts';

/**
 * Figure 13 of the paper, and §7 around it. A snapshot is sent in one message here, so the rules for chunks (receiver 2
 * to 4) do not apply.
 */
const { receive, fire, submit } = createStepper();

const snapshot: RaftSnapshot<readonly string[]> = {
  last: { index: 3, term: 2 },
  members: ['n1', 'n2', 'n3', 'n4'],
  machine: ['c1', 'c2', 'c3'],
  sessions: [{ client: 'ana', request: 3, output: 3 }],
};
const install = (term = 2, sentSnapshot = snapshot): TestRaftMessage => ({
  kind: 'InstallSnapshot',
  term,
  snapshot: sentSnapshot,
  round: 7,
});
const afterSnapshot = (...entries: Log<string>['entries']): Log<string> => ({
  base: snapshot.last,
  entries,
});

describe('InstallSnapshot', () => {
  it('is sent to a follower that needs what the leader has discarded (Figure 13, §7)', () => {
    const leader = testLeaderWith(
      { log: afterSnapshot(command(2, 4)), snapshot },
      { nextIndex: { n2: 3, n3: 4 }, round: 6 },
    );
    const { sent } = fire(leader, 'heartbeat');
    expect(sent[0]).toEqual(['n2', install()]);
    expect(sent[1]).toMatchObject(['n3', { kind: 'AppendEntries', prevLogIndex: 3, prevLogTerm: 2 }]);
  });

  it('gets a reply with the term of the follower (Figure 13, results)', () => {
    expect(receive(testServerWith({ currentTerm: 5 }), 'n2', install()).sent).toMatchObject([
      ['n2', { term: 5 }],
    ]);
  });

  it('is rejected if its term is old (Figure 13, receiver 1)', () => {
    const follower = testServerWith({ currentTerm: 5 });
    expect(receive(follower, 'n2', install(4)).server).toBe(follower);
  });

  it('is written to the disk, and replaces an older one, before the reply (Figure 13, receiver 5)', () => {
    const { server, effects } = receive(testServerWith({ currentTerm: 2 }), 'n2', install());
    expect(server.snapshot).toBe(snapshot);
    expect(effects.map(({ kind }) => kind)).toEqual(['persist', 'send', 'setTimer']);
  });

  it('changes nothing if the follower has committed as much, because a follower never goes back (Figure 13, receiver 5)', () => {
    const follower = testServerWith({
      log: logWithTerms(1, 2, 2, 2),
      commitIndex: 4,
      lastApplied: 4,
      machine: ['newer'],
    });
    const { server, sent } = receive(follower, 'n2', install());
    expect(server).toMatchObject({ snapshot: null, commitIndex: 4, machine: ['newer'] });
    expect(sent).toMatchObject([['n2', { kind: 'InstallSnapshotReply', matchIndex: 3, round: 7 }]]);
  });

  it('keeps the entries after it if the log contains its last one (Figure 13, receiver 6)', () => {
    const follower = testServerWith({ log: logWithTerms(1, 2, 2, 2), commitIndex: 1, lastApplied: 1 });
    expect(receive(follower, 'n2', install()).server.log).toEqual(afterSnapshot(command(2, 4)));
  });

  it('replaces the whole log if it does not (Figure 13, receiver 7)', () => {
    for (const log of [logWithTerms(1), logWithTerms(1, 1, 1, 1)])
      expect(receive(testServerWith({ log, currentTerm: 2 }), 'n2', install()).server.log).toEqual(
        afterSnapshot(),
      );
  });

  it('restores the machine, the sessions and the members (Figure 13, receiver 8)', () => {
    const { server } = receive(testServerWith({ currentTerm: 2 }), 'n2', install());
    const { machine, sessions, members } = snapshot;
    expect(server).toMatchObject({ machine, sessions, members, commitIndex: 3, lastApplied: 3 });
  });
});

describe('a snapshot', () => {
  it('is taken by each server independently, of the entries that it has applied (§7)', () => {
    const { submit: submitWithSnapshots } = createStepper({ snapshotAfter: 3 });
    const applied = { log: logWithTerms(1, 1), commitIndex: 2, lastApplied: 2, machine: ['c1', 'c2'] };
    const alone = testLeaderWith({ ...applied, members: ['n1'], initialMembers: ['n1'] });
    const { server } = submitWithSnapshots(alone, 'x');
    expect(server.log).toEqual({ base: { index: 3, term: 1 }, entries: [] });
    expect(server.snapshot).toMatchObject({ last: { index: 3, term: 1 }, machine: ['c1', 'c2', 'x'] });
  });

  it('is not taken again until more entries are applied (§7)', () => {
    const follower = testServerWith({
      log: logWithTerms(1),
      commitIndex: 1,
      lastApplied: 1,
      machine: ['c1'],
    });
    const { server } = submit(follower, { kind: 'take-snapshot' });
    expect(submit(server, { kind: 'take-snapshot' }).server).toBe(server);
  });

  it('leaves uncommitted entries in the log (§7)', () => {
    const follower = testServerWith({
      log: logWithTerms(1, 1, 2),
      commitIndex: 2,
      lastApplied: 2,
      machine: ['c1', 'c2'],
    });
    const { server, replies } = submit(follower, { kind: 'take-snapshot' });
    expect(replies).toEqual([{ kind: 'done', output: 2 }]);
    expect(server.log).toEqual({ base: { index: 2, term: 1 }, entries: [command(2, 3)] });
    expect(server.snapshot?.machine).toEqual(['c1', 'c2']);
  });

  it('contains the members at its last entry, not those of a later change (§7)', () => {
    const change = {
      term: 1,
      kind: 'configuration',
      members: ['n1', 'n2'],
      client: 'adm',
      request: 1,
    } as const;
    const log = { base: { index: 0, term: 0 }, entries: [command(1, 1), change] };
    const follower = testServerWith({
      log,
      members: ['n1', 'n2'],
      commitIndex: 1,
      lastApplied: 1,
      machine: ['c1'],
    });
    const { server } = submit(follower, { kind: 'take-snapshot' });
    expect(server.snapshot?.members).toEqual(['n1', 'n2', 'n3']);
    expect(server.members).toEqual(['n1', 'n2']);
  });
});
