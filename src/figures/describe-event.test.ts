import { describe, expect, it } from 'vitest';
import { describeLatestStep, indexedRaftTrace } from './testing.ts';

const sentencesOf = (count: number, lines: string, options?: object): string[] => {
  const indexedTrace = indexedRaftTrace(count, lines, options);
  return indexedTrace.steps.map(({ end }) => describeLatestStep(indexedTrace, end));
};

describe('the description of a step', () => {
  const lines = sentencesOf(
    3,
    `at 100ms fire election of n1
     at 200ms client c sends set x 1 to n2
     at 300ms cut n1 -> n2
     at 305ms fire election of n3
     until 400ms`.replace(/^ +/gm, ''),
  );

  it.each([
    ['a timeout', 'n1’s election timer fires: it becomes a candidate in term 1.'],
    ['a vote', 'n2 receives RequestVote of term 1 from n1: it advances to term 1, and votes for n1.'],
    [
      'a victory, and the entry that the new leader puts into its log',
      'n1 receives RequestVoteReply of term 1 from n2 (yes): it wins the election, becomes leader of term 1, and appends entry 1.',
    ],
    [
      'an entry that a follower stores',
      'n2 receives AppendEntries of term 1 from n1: it follows n1, and appends entry 1.',
    ],
    [
      'a commit',
      'n1 receives AppendEntriesReply of term 1 from n2 (log matches up to entry 1): it learns that entry 1 is committed.',
    ],
    [
      'a server that does not lead',
      'n2 receives request “set x 1” from c: it responds with “redirect to n1”.',
    ],
    [
      'a leader that steps down',
      'n1 receives RequestVote of term 2 from n3: it steps down, advances to term 2, and votes for n3.',
    ],
    ['a leader’s regular work every 50 ms', 'n1’s heartbeat timer fires: it sends 2 messages.'],
    ['an intervention', 'The link from n1 to n2 is cut.'],
  ])('describes %s', (_, sentence) => {
    expect(lines).toContain(sentence);
  });

  it('says that a vote is rejected', () => {
    const refused = sentencesOf(3, 'at 100ms fire election of n1\nat 100ms fire election of n2\nuntil 300ms');
    expect(refused).toContain('n1 receives RequestVote of term 1 from n2: it rejects the request.');
  });

  it('says which entries a follower removes because the leader has different ones', () => {
    const repaired = sentencesOf(
      3,
      `at 100ms fire election of n1
at 150ms partition n1 | n2 n3
at 151ms client c sends set x 1 to n1
at 152ms client d sends set x 2 to n1
at 160ms fire election of n2
at 250ms heal everything
until 500ms`,
    );
    expect(repaired.join('\n')).toMatch(
      /n1 receives AppendEntries of term 2 from n2: it .*removes entries 2 and 3, appends entry 2/,
    );
  });

  it('describes the latest event in the middle of a step', () => {
    const indexedTrace = indexedRaftTrace(3, 'at 100ms fire election of n1\nuntil 120ms');
    const send = indexedTrace.trace.events.findIndex(({ kind }) => kind === 'send');
    expect(describeLatestStep(indexedTrace, send + 1)).toBe('n1 sends RequestVote of term 1 to n2.');
    expect(describeLatestStep(indexedTrace, 0)).toBe('');
  });
});
