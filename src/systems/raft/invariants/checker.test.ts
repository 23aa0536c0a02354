import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { NodeId } from '../../../sim/index.ts';
import { lastIndex, termAt } from '../log.ts';
import { observe, type RaftServerView } from '../server-view.ts';
import type { Entry } from '../types.ts';
import { createChecker, type InvariantViolation } from './checker.ts';

const entry = (term: number, command = `of ${term}`): Entry<string> => ({
  term,
  kind: 'command',
  client: 'c1',
  request: 1,
  command,
});

/** The state of a learner’s server. `terms` are the terms of its entries. */
const server = (part: Partial<RaftServerView> & { readonly terms?: readonly number[] }) => ({
  currentTerm: 1,
  votedFor: null,
  role: 'follower',
  log: (part.terms ?? []).map((term) => entry(term)),
  commitIndex: 0,
  lastApplied: part.lastApplied ?? part.commitIndex ?? 0,
  ...part,
});

type Step = readonly [node: NodeId, state: unknown];

/** The result of the last step. No earlier step can violate an invariant. */
function violationAfter(...steps: readonly Step[]): InvariantViolation | undefined {
  const checker = createChecker();
  const results = steps.map(([node, state], index) => checker.check(node, state, index * 10));
  expect(results.slice(0, -1).filter(Boolean)).toEqual([]);
  return results.at(-1);
}

describe('Election Safety', () => {
  const leader = (currentTerm: number) => server({ role: 'leader', currentTerm });

  it('is violated by two leaders of one term', () => {
    expect(violationAfter(['n1', leader(4)], ['n2', server({ currentTerm: 4 })], ['n3', leader(4)])).toEqual({
      invariant: 'Election Safety',
      message: 'n1 and n3 are both leaders of term 4.',
    });
  });

  it('is violated even when the first of the two has crashed or stepped down', () => {
    expect(violationAfter(['n1', leader(4)], ['n1', null], ['n3', leader(4)])?.invariant).toBe(
      'Election Safety',
    );
    expect(
      violationAfter(['n1', leader(4)], ['n1', server({ currentTerm: 4 })], ['n3', leader(4)])?.invariant,
    ).toBe('Election Safety');
  });

  it('allows leaders of different terms at the same time', () => {
    expect(violationAfter(['n1', leader(4)], ['n3', leader(5)])).toBeUndefined();
  });
});

describe('Only started rounds are acknowledged', () => {
  const leader = server({});
  const inRound2 = (n2: number) => ({ ...leader, role: { kind: 'leader', round: 2, ackedRound: { n2 } } });

  it('is violated by an acknowledgment of a later round, even if nothing else changes', () => {
    expect(violationAfter(['n1', inRound2(2)], ['n1', inRound2(3)])).toEqual({
      invariant: 'Only started rounds are acknowledged',
      message: 'n1 counts round 3 as acknowledged by n2, but has only started round 2 in this term.',
    });
  });
});

describe('One vote in a term', () => {
  const voted = (votedFor: string | null, currentTerm = 2) => server({ votedFor, currentTerm });

  it('is violated by a second vote, with a crash in between or without', () => {
    const message = 'n2 voted twice in term 2: for n1, and for n3.';
    expect(violationAfter(['n2', voted('n1')], ['n2', voted('n3')])?.message).toBe(message);
    expect(
      violationAfter(['n2', voted('n1')], ['n2', null], ['n2', voted(null)], ['n2', voted('n3')])?.message,
    ).toBe(message);
  });

  it('allows another vote in another term', () => {
    expect(violationAfter(['n2', voted('n1')], ['n2', voted('n3', 3)])).toBeUndefined();
  });
});

describe('Leader Append-Only', () => {
  const leader = (...terms: number[]) => server({ role: 'leader', currentTerm: 3, terms });

  it('is violated by a leader that shortens or rewrites its log', () => {
    expect(violationAfter(['n1', leader(1, 2, 3)], ['n1', leader(1, 2)])?.message).toBe(
      'n1, leader of term 3, deleted entry 3 of its own log.',
    );
    expect(violationAfter(['n1', leader(1, 2, 3)], ['n1', leader(1, 3, 3)])?.message).toBe(
      'n1, leader of term 3, overwrote entry 2 of its own log.',
    );
  });

  it('allows a leader to append entries, and to put the beginning of its log into a snapshot', () => {
    const compacted = {
      ...leader(),
      log: { base: { index: 2, term: 2 }, entries: [entry(3), entry(3)] },
      commitIndex: 2,
    };
    expect(violationAfter(['n1', leader(1, 2, 3)], ['n1', compacted])).toBeUndefined();
  });

  it('applies only to leaders', () => {
    expect(
      violationAfter(['n1', server({ terms: [1, 2, 3] })], ['n1', server({ terms: [1, 3] })]),
    ).toBeUndefined();
  });
});

describe('Log Matching', () => {
  it('is violated by two different entries with the same index and term', () => {
    const other = server({ log: [entry(1), entry(2, 'else')] as never });
    expect(violationAfter(['n1', server({ terms: [1, 2] })], ['n2', other])?.message).toBe(
      'The logs of n1 and n2 both have an entry 2 of term 2, but it’s “of 2” in one and “else” in the other.',
    );
  });

  it('is violated by an entry that follows a different entry in another log', () => {
    expect(
      violationAfter(['n1', server({ terms: [1, 1, 3] })], ['n2', server({ terms: [1, 2, 3] })])?.message,
    ).toBe(
      'The logs of n1 and n2 both have the entry 3 of term 3, but the preceding entry is from term 1 in one and term 2 in the other.',
    );
  });

  it('finds the same violations in the changes alone as in a comparison of all logs', () => {
    const node = fc.constantFrom('n1', 'n2', 'n3');
    const logs = fc.array(fc.integer({ min: 1, max: 3 }), { maxLength: 5 });
    // Some logs continue the previous one, so that they share entries by reference.
    const steps = fc.array(fc.tuple(node, logs, fc.boolean()), { maxLength: 8 });
    fc.assert(
      fc.property(steps, (steps) => {
        const checker = createChecker();
        const allStates: RaftServerView[] = [];
        const now = new Map<NodeId, readonly Entry<unknown>[]>();
        for (const [name, terms, extendsPrevious] of steps) {
          const prefix = extendsPrevious ? (now.get(name) ?? []) : [];
          const log = terms.map((term, index) =>
            prefix[index]?.term === term ? prefix[index] : entry(term),
          );
          now.set(name, log);
          const state = server({ log: log as never });
          const isViolated = checker.check(name, state, 0)?.invariant;
          allStates.push(observe(state)!);
          const expected = allStates.some((one) => allStates.some((other) => !match(one, other)));
          expect(isViolated).toBe(expected ? 'Log Matching' : undefined);
          if (expected) return;
        }
      }),
      { numRuns: 2000 },
    );
  });

  /** The property as Figure 3 states it. */
  function match(one: RaftServerView, other: RaftServerView): boolean {
    const end = Math.min(lastIndex(one.log), lastIndex(other.log));
    for (let index = 1; index <= end; index++) {
      if (termAt(one.log, index) !== termAt(other.log, index)) continue;
      for (let before = 1; before < index; before++)
        if (termAt(one.log, before) !== termAt(other.log, before)) return false;
    }
    return true;
  }
});

describe('State Machine Safety', () => {
  it('is violated if two servers consider different entries committed', () => {
    expect(
      violationAfter(
        ['n1', server({ terms: [1, 2], commitIndex: 2, currentTerm: 2 })],
        ['n3', server({ terms: [1, 3], commitIndex: 2, currentTerm: 3 })],
      )?.message,
    ).toBe('n3 applied “of 3” of term 3 as entry 2, where n1 committed “of 2” of term 2 at 0ms.');
  });

  it('is violated by an entry that changes between commit and apply', () => {
    expect(
      violationAfter(
        ['n1', server({ terms: [1, 2], commitIndex: 2, lastApplied: 1, currentTerm: 3 })],
        ['n1', server({ terms: [1, 3], commitIndex: 2, lastApplied: 2, currentTerm: 3 })],
      )?.invariant,
    ).toBe('State Machine Safety');
  });

  it('is violated by a server that considers an entry committed that it does not have', () => {
    expect(violationAfter(['n2', server({ terms: [1], commitIndex: 2, lastApplied: 1 })])?.message).toBe(
      'The commitIndex of n2 is 2, but its log ends at 1.',
    );
  });

  it('is violated by a server that applies an entry before it knows that it is committed', () => {
    expect(violationAfter(['n2', server({ terms: [1, 1], commitIndex: 1, lastApplied: 2 })])?.message).toBe(
      'n2 has applied entry 2, but its commitIndex is only 1.',
    );
  });

  it('is violated by a snapshot whose last entry is not the committed one', () => {
    const installed = {
      ...server({ commitIndex: 2, currentTerm: 3 }),
      log: { base: { index: 2, term: 3 }, entries: [] },
    };
    expect(
      violationAfter(
        ['n1', server({ terms: [1, 2], commitIndex: 2, currentTerm: 2 })],
        ['n3', { ...installed, log: { base: { index: 2, term: 2 }, entries: [] } }],
      ),
    ).toBeUndefined();
    expect(
      violationAfter(['n1', server({ terms: [1, 2], commitIndex: 2, currentTerm: 2 })], ['n3', installed])
        ?.message,
    ).toBe(
      'The snapshot of n3 ends with entry 2 of term 3, but entry 2 of term 2 was committed at 0ms by n1.',
    );
  });
});

describe('Leader Completeness', () => {
  const committed = server({ terms: [1, 2], commitIndex: 2, currentTerm: 2 });

  it('is violated by a later leader that lacks a committed entry', () => {
    expect(
      violationAfter(
        ['n5', server({ terms: [1], currentTerm: 3 })],
        ['n1', committed],
        ['n5', server({ terms: [1], currentTerm: 3, role: 'leader' })],
      ),
    ).toEqual({
      invariant: 'Leader Completeness',
      message:
        'Entry 2 of term 2 was committed at 10ms, but is missing from the log of n5, leader of term 3.',
    });
  });

  it('names the first entry that is missing', () => {
    const long = server({ terms: [1, 2, 2, 2], commitIndex: 4, currentTerm: 2 });
    expect(
      violationAfter(['n1', long], ['n5', server({ terms: [1, 3], currentTerm: 3, role: 'leader' })])
        ?.message,
    ).toContain('Entry 2 of term 2');
  });

  it('is also violated if a server in an earlier term commits an entry that the later leader lacks', () => {
    const leader = server({ terms: [1], currentTerm: 3, role: 'leader' });
    expect(violationAfter(['n5', leader], ['n1', committed])?.invariant).toBe('Leader Completeness');
  });

  it('skips an entry that was never observed', () => {
    const compacted = server({ commitIndex: 2, currentTerm: 2 });
    const log = { base: { index: 1, term: 1 }, entries: [entry(2)] };
    const leader = server({ terms: [1], currentTerm: 3, role: 'leader' });
    expect(violationAfter(['n1', { ...compacted, log }], ['n5', leader])?.message).toContain(
      'Entry 2 of term 2',
    );
  });

  it('does not apply to leaders that are down, or to those of earlier terms', () => {
    const late = server({ terms: [1], currentTerm: 3, role: 'leader' });
    expect(violationAfter(['n5', late], ['n5', null], ['n1', committed])).toBeUndefined();
    const stale = server({ terms: [1], currentTerm: 1, role: 'leader' });
    expect(violationAfter(['n1', committed], ['n4', stale])).toBeUndefined();
  });

  it('holds for a leader that has the entry in its snapshot', () => {
    const leader = {
      ...server({ role: 'leader', currentTerm: 3, commitIndex: 2 }),
      log: { base: { index: 2, term: 2 }, entries: [] },
    };
    expect(violationAfter(['n1', committed], ['n5', leader])).toBeUndefined();
  });
});

describe('the log of the cluster', () => {
  const compacted = (term: number) => ({
    ...server({ commitIndex: 2, currentTerm: 2 }),
    log: { base: { index: 2, term }, entries: [] },
  });
  const logAfter = (...steps: readonly Step[]) => {
    const checker = createChecker();
    steps.forEach(([node, state], index) => checker.check(node, state, index));
    return checker.log();
  };

  it('has the entries that were committed and compacted in one step, and what the latest leader has added', () => {
    const stale = server({ terms: [1, 1, 1] });
    const leader = server({ terms: [1, 2, 2], currentTerm: 2, role: 'leader' });
    expect(logAfter(['n1', stale], ['n2', leader], ['n3', compacted(2)])).toEqual({
      entries: [entry(1), entry(2), entry(2)],
      isReliable: true,
    });
  });

  it('has what the only member had before it was elected, and compacted everything', () => {
    const alone = { ...compacted(2), role: 'leader' };
    expect(logAfter(['n1', server({ terms: [1] })], ['n1', alone])).toEqual({
      entries: [entry(1), undefined],
      isReliable: false,
    });
  });

  it('is not certain if an entry was never observed, or if an invariant is violated', () => {
    expect(logAfter(['n1', compacted(2)])).toEqual({ entries: [undefined, undefined], isReliable: false });
    const leader = server({ terms: [1], role: 'leader' });
    expect(logAfter(['n1', leader], ['n2', leader]).isReliable).toBe(false);
  });
});

describe('monotonic state', () => {
  it('includes the term, even after a crash', () => {
    expect(
      violationAfter(['n1', server({ currentTerm: 4 })], ['n1', server({ currentTerm: 3 })])?.message,
    ).toBe('n1’s term decreased from 4 to 3.');
    expect(
      violationAfter(['n1', server({ currentTerm: 4 })], ['n1', null], ['n1', server({ currentTerm: 3 })])
        ?.message,
    ).toBe('n1’s term decreased from 4 to 3 after a restart.');
  });

  it('includes the commit index and the last applied index, until a crash', () => {
    const terms = [1, 1];
    expect(
      violationAfter(['n1', server({ terms, commitIndex: 2 })], ['n1', server({ terms, commitIndex: 1 })])
        ?.message,
    ).toBe('n1’s commit index decreased from 2 to 1.');
    expect(
      violationAfter(
        ['n1', server({ terms, commitIndex: 2 })],
        ['n1', server({ terms, commitIndex: 2, lastApplied: 1 })],
      )?.message,
    ).toBe('n1’s lastApplied decreased from 2 to 1.');
    expect(
      violationAfter(['n1', server({ terms, commitIndex: 2 })], ['n1', null], ['n1', server({ terms })]),
    ).toBeUndefined();
  });
});

describe('state machines that have applied the same entries', () => {
  const machine = (x: number) => server({ terms: [1, 1], commitIndex: 2, machine: { x } });

  it('must be equal, and the message shows how they differ', () => {
    expect(violationAfter(['n1', machine(1)], ['n2', machine(1)])).toBeUndefined();
    expect(violationAfter(['n1', machine(1)], ['n2', machine(2)])?.message).toBe(
      'After applying entries 1 to 2, the state of n1 is {x=1}, but the state of n2 is {x=2}.',
    );
  });

  it('must not change without an entry', () => {
    expect(violationAfter(['n1', machine(1)], ['n1', machine(2)])?.message).toBe(
      'After applying entries 1 to 2, the state of n1 was {x=1} before, but is {x=2} now.',
    );
  });
});

describe('a state that is not a server’s', () => {
  it('is ignored', () => {
    expect(
      violationAfter(['n1', { ballot: 1 }], ['n2', 'asleep'], ['n3', { currentTerm: 1, log: 'x' }]),
    ).toBeUndefined();
  });
});
