import { describe, expect, it } from 'vitest';
import {
  diffValues,
  diffLists,
  formatValueOnOneLine,
  prettyPrintLines,
  maxDiffChanges,
  countUnchangedFields,
} from './diff.ts';

describe('what changed between two states', () => {
  it('is listed place by place', () => {
    const before = { term: 1, vote: null, log: [{ command: 'A' }], peers: { n2: 0, 'n 3': 0 } };
    const after = { term: 2, vote: 'n1', log: [{ command: 'A' }], peers: { n2: 4, 'n 3': 1 } };
    expect(diffValues(before, after)).toEqual([
      { path: 'term', before: 1, after: 2 },
      { path: 'vote', before: null, after: 'n1' },
      { path: 'peers.n2', before: 0, after: 4 },
      { path: "peers['n 3']", before: 0, after: 1 },
    ]);
    expect(countUnchangedFields(before, after)).toBe(1);
  });

  it('distinguishes new values from removed ones', () => {
    expect(diffValues({ a: 1 }, { b: 2 })).toEqual([
      { path: 'a', before: 1 },
      { path: 'b', after: 2 },
    ]);
  });

  it('recognizes that a list grew, without reporting every element as changed', () => {
    expect(diffValues({ log: ['A'] }, { log: ['A', 'F'] })).toEqual([{ path: 'log[1]', after: 'F' }]);
    expect(diffValues({ queue: ['A', 'F', 'G'] }, { queue: ['F', 'G'] })).toEqual([
      { path: 'queue[0]', before: 'A' },
    ]);
  });

  it('compares an element with the one that it replaced', () => {
    const change = diffValues([{ at: 1, by: 'A' }, 7], [{ at: 2, by: 'A' }, 7]);
    expect(change).toEqual([{ path: '[0].at', before: 1, after: 2 }]);
  });

  it('is empty for equal states', () => {
    expect(diffValues({ a: [1, { b: 2 }] }, { a: [1, { b: 2 }] })).toEqual([]);
  });
});

describe('prettyPrintLines', () => {
  it('stays on one line while it fits', () => {
    expect(prettyPrintLines({ kind: 'ack', number: 1 })).toEqual(["{ kind: 'ack', number: 1 }"]);
    expect(formatValueOnOneLine([])).toBe('[]');
  });

  it('breaks what does not fit into lines, and says how many are missing', () => {
    const long = {
      log: Array.from({ length: 300 }, (_, index) => ({ command: `deposit ${index}`, request: index })),
    };
    const lines = prettyPrintLines(long, 50);
    expect(lines[0]).toBe('{');
    expect(lines[2]).toBe("    { command: 'deposit 0', request: 0 }");
    expect(lines).toHaveLength(51);
    expect(lines.at(-1)).toBe('… 254 more lines');
  });
});

describe('the diff of very different states', () => {
  const numbers = (length: number, first = 0) => Array.from({ length }, (_, index) => first + index);

  it('stops after the first changes', () => {
    const [before, after] = [numbers(60_000), numbers(60_000, 1e6)];
    const changes = diffValues({ log: before }, { log: after });
    expect(changes).toHaveLength(maxDiffChanges);
    expect(changes[0]).toEqual({ path: 'log[0]', before: 0, after: 1e6 });
    expect(diffValues({ ...before }, { ...after })).toHaveLength(maxDiffChanges);
  });

  it('gives up looking for common elements, but keeps a common prefix', () => {
    const [before, after] = [0, 1e6].map((first) => ['start', ...numbers(500, first).map(String), 'end']);
    expect(diffLists(before!, after!).map(({ value }) => value.length)).toEqual([1, 501, 501]);
  });
});
