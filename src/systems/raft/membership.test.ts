import { describe, expect, it } from 'vitest';
import { discardUpTo } from './log.ts';
import {
  uncommittedConfigurationEntry,
  hasLeftCluster,
  membersAfter,
  membersAt,
  validateChange,
} from './membership.ts';
import { command, logWithTerms, testServerWith } from './testing.ts';
import type { Entry, Log } from './types.ts';

const change = (term: number, ...members: string[]): Entry<string> => ({
  term,
  kind: 'configuration',
  members,
  client: 'adm',
  request: 1,
});
const log = (...entries: Entry<string>[]): Log<string> => ({ base: { index: 0, term: 0 }, entries });

describe('membersAt', () => {
  const server = testServerWith({ log: log(command(1, 1), change(1, 'n1', 'n2'), command(1, 3)) });

  it('returns the latest configuration up to an index, or the initial members', () => {
    expect(membersAt(server, 1)).toEqual(['n1', 'n2', 'n3']);
    expect(membersAt(server, 2)).toEqual(['n1', 'n2']);
    expect(membersAt(server, 3)).toEqual(['n1', 'n2']);
  });

  it('returns the members in the snapshot if the configuration was discarded from the log', () => {
    const last = { index: 2, term: 1 };
    const snapshot = { last, members: ['n1', 'n2'], machine: [], sessions: [] };
    expect(membersAt({ ...server, snapshot, log: discardUpTo(server.log, last) }, 3)).toEqual(['n1', 'n2']);
  });
});

describe('membersAfter', () => {
  const before = testServerWith({ log: logWithTerms(1) });

  it('applies a configuration as soon as it is stored', () => {
    expect(membersAfter(before, log(command(1, 1), change(1, 'n1', 'n2'), command(1, 3)))).toEqual([
      'n1',
      'n2',
    ]);
    expect(membersAfter(before, logWithTerms(1, 1, 1))).toBe(before.members);
  });

  it('returns to the previous configuration if the new one is overwritten', () => {
    const changed = testServerWith({ log: log(command(1, 1), change(1, 'n1', 'n2')), members: ['n1', 'n2'] });
    expect(membersAfter(changed, logWithTerms(1, 2))).toEqual(['n1', 'n2', 'n3']);
  });
});

describe('hasLeftCluster', () => {
  const removal = log(command(1, 1), change(1, 'n2', 'n3'));

  it('is true once the configuration without the server is committed, and not before', () => {
    expect(hasLeftCluster(testServerWith({ log: removal, members: ['n2', 'n3'], commitIndex: 1 }))).toBe(
      false,
    );
    expect(hasLeftCluster(testServerWith({ log: removal, members: ['n2', 'n3'], commitIndex: 2 }))).toBe(
      true,
    );
    expect(hasLeftCluster(testServerWith())).toBe(false);
  });

  it('is true for a server that has not been added yet', () => {
    expect(hasLeftCluster(testServerWith({ members: ['n2', 'n3'], initialMembers: ['n2', 'n3'] }))).toBe(
      true,
    );
  });
});

describe('validateChange', () => {
  it('requires a committed entry from the leader’s own term (the correction of 2015)', () => {
    expect(validateChange(logWithTerms(1, 2), 1, 2)).toMatch(/committed nothing in its term yet/);
    expect(validateChange(logWithTerms(1, 2), 2, 2)).toBeNull();
  });

  it('requires that the previous change is committed', () => {
    const changing = log(command(1, 1), change(1, 'n1', 'n2'), command(1, 3));
    expect(validateChange(changing, 1, 1)).toMatch(/not committed yet/);
    expect(uncommittedConfigurationEntry(changing, 1)).toMatchObject({ members: ['n1', 'n2'] });
    expect(validateChange(changing, 2, 1)).toBeNull();
    expect(uncommittedConfigurationEntry(changing, 2)).toBeUndefined();
  });
});
