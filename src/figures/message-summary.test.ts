import { describe, expect, it } from 'vitest';
import { formatMessageSummary, abbreviateMessage, summarizeMessage } from './message-summary.ts';

describe('a message', () => {
  it.each([
    [
      { kind: 'RequestVote', term: 3, lastLogIndex: 5, lastLogTerm: 2 },
      'vote',
      'RequestVote of term 3: the sender’s last entry is 5, of term 2',
    ],
    [
      { kind: 'PreVote', term: 3, lastLogIndex: 0, lastLogTerm: 0 },
      'pre-vote',
      'PreVote of term 3: the sender’s log is empty',
    ],
    [{ kind: 'RequestVoteReply', term: 3, voteGranted: true }, 'granted', 'RequestVoteReply of term 3: yes'],
    [{ kind: 'RequestVoteReply', term: 3, voteGranted: false }, 'refused', 'RequestVoteReply of term 3: no'],
    [
      { kind: 'AppendEntries', term: 3, prevLogIndex: 5, prevLogTerm: 2, entries: [], leaderCommit: 4 },
      'heartbeat',
      'a heartbeat of term 3: after entry 5 of term 2; committed up to 4',
    ],
    [
      {
        kind: 'AppendEntries',
        term: 3,
        prevLogIndex: 0,
        prevLogTerm: 0,
        entries: [{ term: 1 }, { term: 1 }],
        leaderCommit: 0,
      },
      'append',
      'AppendEntries of term 3: entries 1 and 2, from the start; committed up to 0',
    ],
    [
      { kind: 'AppendEntriesReply', term: 3, success: true, matchIndex: 7 },
      'granted',
      'AppendEntriesReply of term 3: log matches up to entry 7',
    ],
    [
      { kind: 'AppendEntriesReply', term: 3, success: false, conflict: { term: null, index: 4 } },
      'refused',
      'AppendEntriesReply of term 3: its log ends before entry 4',
    ],
    [
      { kind: 'AppendEntriesReply', term: 3, success: false, conflict: { term: 2, index: 4 } },
      'refused',
      'AppendEntriesReply of term 3: its entries from 4 on are of term 2',
    ],
    [
      { kind: 'InstallSnapshot', term: 3, snapshot: { last: { index: 9, term: 2 } } },
      'snapshot',
      'InstallSnapshot of term 3: the state after entry 9, of term 2',
    ],
    [{ kind: 'TimeoutNow', term: 3 }, 'timeout-now', 'TimeoutNow of term 3: start an election immediately'],
    [{ kind: 'store', position: 3 }, 'other', 'store 3'],
    ['ping', 'other', 'ping'],
    [null, 'other', 'null'],
    [
      { kind: 'AppendEntries' },
      'heartbeat',
      'a heartbeat: after entry undefined of term undefined; committed up to undefined',
    ],
  ])('%j is %s', (message, kind, words) => {
    const summary = summarizeMessage(message, 'message');
    expect(summary.kind).toBe(kind);
    expect(formatMessageSummary(summary)).toBe(words);
  });

  it('from a client is a request, and the one back to it a response', () => {
    expect(formatMessageSummary(summarizeMessage('set x 1', 'request'))).toBe('request “set x 1”');
    expect(formatMessageSummary(summarizeMessage({ kind: 'done', output: 1 }, 'reply'))).toBe('response “1”');
    expect(formatMessageSummary(summarizeMessage({ kind: 'not-leader', leader: 'n2' }, 'reply'))).toBe(
      'response “redirect to n2”',
    );
    expect(formatMessageSummary(summarizeMessage({ kind: 'not-leader', leader: null }, 'reply'))).toBe(
      'response “leader unknown”',
    );
  });
});

describe('an abbreviated message', () => {
  it.each([
    ['ping', 'ping'],
    [7, '7'],
    [null, 'null'],
    [{ kind: 'heartbeat' }, 'heartbeat'],
    [{ kind: 'entry', entry: { client: 'A', request: 1, command: 'F', sequence: 2 } }, 'entry F'],
    [{ kind: 'copied', last: 1 }, 'copied 1'],
    [{ position: 1, output: 1 }, 'position 1'],
    [{ key: 'ana', command: { kind: 'deposit', amount: 5 } }, 'deposit'],
    [{ kind: 'store', entries: [{ command: 'A' }, { command: 'F' }] }, 'store A F'],
    [{ kind: 'facts', events: [{ event: { type: 'OrderPaid' }, position: 3 }] }, 'facts OrderPaid'],
    [{ kind: 'ask', task: 'ana/3', about: 'order 7' }, 'ask order 7'],
    [{ kind: 'publish', event: { type: 'OrderPaid', data: { version: 2 } } }, 'publish OrderPaid'],
    [
      { kind: 'SessionMessage', clusterSessionId: 1, payload: { bytes: '01', says: 'bid 110 by 7' } },
      'bid 110 by 7',
    ],
    [{ kind: 'Vote', candidateTermId: 3, logPosition: 288, vote: true }, 'Vote 3'],
    [
      { kind: 'Log', from: 192, entries: [{ position: 288, kind: 'TimerEvent', correlationId: 1 }] },
      'Log 288',
    ],
    [{ ok: true }, 'ok'],
    [undefined, 'undefined'],
    ['a very long message that goes on', 'a very long messa…'],
  ])('%j is “%s”', (message, words) => {
    expect(abbreviateMessage(message)).toBe(words);
  });
});
