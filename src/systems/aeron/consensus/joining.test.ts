import { describe, expect, it } from 'vitest';
import type { AeronLog } from '../log.ts';
import type { ClusterMessageOf } from '../messages.ts';
import { createTestMember, memberDiskWith, logOf, term, timerEvent } from '../testing.ts';
import { defaultTimings } from '../timings.ts';

type NewTerm = ClusterMessageOf<'NewLeadershipTerm'>;

/** Member 1 leads term 5, which begins at 192 in its log; term 3 began at 128, term 0 at 0. */
const leaderLog = logOf(timerEvent(0), timerEvent(0), timerEvent(3), timerEvent(5));
const newTermMessage = (changes: Partial<NewTerm> = {}): NewTerm => ({
  kind: 'NewLeadershipTerm',
  logLeadershipTermId: 3,
  nextLeadershipTermId: 5,
  nextTermBaseLogPosition: 192,
  leadershipTermId: 5,
  termBaseLogPosition: 192,
  logPosition: 192,
  commitPosition: 128,
  ...changes,
});

function started(
  log: AeronLog = leaderLog.slice(0, 3),
  recordingLog = [term(0, 0), term(3, 128)],
  candidateTermId = 5,
) {
  const member = createTestMember();
  member.start(memberDiskWith(log, recordingLog, candidateTermId));
  return member;
}

const states = ({ notes }: { readonly notes: readonly string[] }) => notes.map((text) => text.split(':')[0]);
const writes = ({ effects }: ReturnType<typeof createTestMember>) =>
  effects.flatMap((effect) => (effect.kind === 'append' ? [effect.key] : []));

describe('a member that receives a leader’s term', () => {
  it('records the term before it reports how far its log goes', () => {
    const member = started();
    member.receive('m1', newTermMessage());
    expect(
      member.effects.flatMap(({ kind }) => (kind === 'append' || kind === 'send' ? [kind] : [])),
    ).toEqual(['append', 'send']);
    expect(member.state.recordingLog.at(-1)).toMatchObject({ leadershipTermId: 5, termBaseLogPosition: 192 });
    expect(member.sent).toEqual([['m1', { kind: 'AppendPosition', leadershipTermId: 5, logPosition: 192 }]]);
  });

  it('replays committed entries, and is ready when its log matches the leader’s', () => {
    const member = started();
    member.receive('m1', newTermMessage());
    expect(states(member)).toEqual(['FOLLOWER_REPLAY', 'FOLLOWER_LOG_INIT', 'FOLLOWER_READY', 'CLOSED']);
    expect(member.state).toMatchObject({ role: 'follower', leaderMemberId: 1, commitPosition: 128 });
  });

  it('replicates the log up to the beginning of the next term, and canvasses again', () => {
    const member = started(leaderLog.slice(0, 1), [term(0, 0)]);
    member.receive(
      'm1',
      newTermMessage({ logLeadershipTermId: 0, nextLeadershipTermId: 3, nextTermBaseLogPosition: 128 }),
    );
    expect(member.notes).toEqual(['FOLLOWER_LOG_REPLICATION: from position 64 to 128']);
    expect(member.sent).toEqual([
      ['m1', { kind: 'ReplicateLog', leadershipTermId: 5, from: 64, stopPosition: 128 }],
    ]);
    // It does not accept entries of the next term yet.
    member.receive('m1', { kind: 'Log', leadershipTermId: 5, from: 64, entries: leaderLog.slice(1) });
    expect(member.state.log).toEqual(leaderLog.slice(0, 2));
    expect(states(member)).toEqual(['CANVASS']);
  });

  it('joins term by term: it records a term in between, and canvasses to learn about the next', () => {
    const member = started(leaderLog.slice(0, 2), [term(0, 0)]);
    member.receive(
      'm1',
      newTermMessage({ logLeadershipTermId: 0, nextLeadershipTermId: 3, nextTermBaseLogPosition: 128 }),
    );
    expect(writes(member)).toEqual(['recording-log']);
    expect(member.notes).toEqual(['CANVASS: term 3 is recorded']);
    expect(member.sent[0]![1]).toMatchObject({ kind: 'CanvassPosition', logLeadershipTermId: 3 });
  });

  it('repeats its request if the log does not arrive, and canvasses after the timeout', () => {
    const member = started(leaderLog.slice(0, 2));
    member.receive('m1', newTermMessage());
    member.fire('replication', defaultTimings.leaderHeartbeatInterval);
    expect(member.sent).toEqual([
      ['m1', { kind: 'ReplicateLog', leadershipTermId: 5, from: 128, stopPosition: 192 }],
    ]);
    member.fire('election', defaultTimings.leaderHeartbeatTimeout);
    expect(member.notes).toEqual(['CANVASS: FOLLOWER_LOG_REPLICATION took too long']);
  });

  it('truncates entries that were never committed, also on disk', () => {
    const ownLog = logOf(timerEvent(0), timerEvent(0), timerEvent(3), timerEvent(3), timerEvent(3));
    const member = started(ownLog);
    member.receive('m1', newTermMessage());
    expect(member.state.log).toEqual(leaderLog.slice(0, 3));
    expect(member.effects).toContainEqual({
      kind: 'append',
      key: 'log',
      record: { truncatedTo: 192 },
    });
    expect(states(member).at(-1)).toBe('CLOSED');
  });

  it('still has its log truncated after a restart', () => {
    const records = [...logOf(timerEvent(0), timerEvent(0), timerEvent(3)), { truncatedTo: 64 }];
    const member = createTestMember();
    member.start({ log: records, 'recording-log': [term(0, 0)] });
    expect(member.state.log).toEqual(leaderLog.slice(0, 1));
  });

  it('throws an error instead of truncating committed entries', () => {
    const member = started();
    member.receive('m1', newTermMessage());
    member.fire('leader');
    const truncation = newTermMessage({
      logLeadershipTermId: 5,
      nextLeadershipTermId: 6,
      nextTermBaseLogPosition: 64,
    });
    expect(() => member.receive('m2', { ...truncation, leadershipTermId: 6 })).toThrow(
      'Member 0 can’t truncate its log at position 64, because position 128 is committed.',
    );
  });

  it('catches up with the leader’s later entries before it is ready', () => {
    const member = started();
    member.receive('m1', newTermMessage({ logPosition: 256, commitPosition: 256 }));
    expect(states(member)).toEqual(['FOLLOWER_REPLAY', 'FOLLOWER_CATCHUP_INIT', 'FOLLOWER_CATCHUP']);
    expect(member.sent.at(-1)).toEqual([
      'm1',
      { kind: 'CatchupPosition', leadershipTermId: 5, logPosition: 192 },
    ]);
    member.receive('m1', { kind: 'Log', leadershipTermId: 5, from: 192, entries: leaderLog.slice(3) });
    expect(states(member)).toEqual(['FOLLOWER_LOG_INIT', 'FOLLOWER_READY', 'CLOSED']);
    expect(member.state.commitPosition).toBe(256);
  });

  it('does not follow a leader of an earlier term than it has voted in', () => {
    const member = started(undefined, undefined, 6);
    member.receive('m1', newTermMessage());
    expect(member.state.electionState).toBe('CANVASS');
    expect(member.sent).toMatchObject([['m1', { kind: 'Vote', candidateTermId: 6, vote: false }]]);
  });

  it('starts an election first if it follows another leader', () => {
    const member = started();
    member.receive('m1', newTermMessage());
    member.receive('m2', newTermMessage({ leadershipTermId: 7, nextLeadershipTermId: 7 }));
    expect(member.notes).toEqual(['CANVASS: member 2 is the leader of term 7']);
  });
});

describe('a follower', () => {
  function follower() {
    const member = started();
    member.receive('m1', newTermMessage());
    return member;
  }

  it('does not accept entries that leave a gap in its log', () => {
    const member = follower();
    member.receive('m1', { kind: 'Log', leadershipTermId: 5, from: 256, entries: leaderLog.slice(3) });
    expect(member.state.log).toHaveLength(3);
  });

  it('appends an entry once, even if it arrives several times', () => {
    const member = follower();
    for (let time = 0; time < 2; time++)
      member.receive('m1', { kind: 'Log', leadershipTermId: 5, from: 128, entries: leaderLog.slice(2) });
    expect(member.state.log).toEqual(leaderLog);
  });

  it('applies only the entries that it has, even if more are committed', () => {
    const member = follower();
    member.receive('m1', { kind: 'CommitPosition', leadershipTermId: 5, logPosition: 256 });
    expect(member.state.commitPosition).toBe(192);
    member.receive('m1', { kind: 'Log', leadershipTermId: 5, from: 192, entries: leaderLog.slice(3) });
    expect(member.state.commitPosition).toBe(256);
  });

  it('writes an entry to disk before it acknowledges it', () => {
    const member = follower();
    member.receive('m1', { kind: 'Log', leadershipTermId: 5, from: 192, entries: leaderLog.slice(3) });
    expect(member.effects.map(({ kind }) => kind)).toEqual(['append', 'send']);
    expect(member.effects[0]).toMatchObject({ key: 'log' });
    expect(member.effects[0]).not.toHaveProperty('sync');
  });

  it('accepts no entries from the leader of another term', () => {
    const member = follower();
    member.receive('m2', { kind: 'Log', leadershipTermId: 4, from: 192, entries: leaderLog.slice(3) });
    expect(member.effects).toEqual([]);
  });

  it('canvasses when it receives nothing from its leader', () => {
    const member = follower();
    member.fire('leader', defaultTimings.leaderHeartbeatTimeout);
    expect(member.notes).toEqual(['CANVASS: no message from the leader']);
  });
});
