import { describe, expect, it } from 'vitest';
import { commandListMachine, testServerWith, requestVote, createStepper } from './testing.ts';
import { raftServer } from './step.ts';

describe('raftServer', () => {
  it('rejects an election timeout that is shorter than the time between two heartbeats', () => {
    expect(() => raftServer(commandListMachine, { heartbeatEvery: 200 })).toThrow(
      'A heartbeat every 200 ms is too slow for an election timeout of 150 ms. Make the election timeout several times longer.',
    );
  });

  it('rejects counts of zero', () => {
    expect(() => raftServer(commandListMachine, { snapshotAfter: 0 })).toThrow(
      'snapshotAfter must be at least 1, but received 0.',
    );
    expect(() => raftServer(commandListMachine, { maxSessions: Number.NaN })).toThrow(
      'maxSessions must be at least 1',
    );
    expect(() => raftServer(commandListMachine, { snapshotAfter: Infinity })).not.toThrow();
  });

  it('uses other rules if it is given some', () => {
    const { receive } = createStepper({ rules: { grantVote: () => true } });
    const voter = testServerWith({ currentTerm: 1, votedFor: 'n3' });
    expect(receive(voter, 'n2', requestVote(1, 0, 0)).server.votedFor).toBe('n2');
  });

  it('starts with some of the nodes as members, while the others wait', () => {
    const program = raftServer(commandListMachine, { members: ['n1', 'n2'] });
    expect(program.init('n3', ['n1', 'n2', 'n3'])).toMatchObject({ self: 'n3', members: ['n1', 'n2'] });
  });
});
