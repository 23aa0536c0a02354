import { describe, expect, it } from 'vitest';
import {
  changeSettings,
  faultKinds,
  isLogDelivered,
  transactionAmounts,
  initialState,
  deliverNextLogEntry,
  toggleFaultKind,
  buildVotingView,
  type VotingState,
  type VotingSettings,
} from './model.ts';

const voting = (settings: Partial<VotingSettings>, delivered = transactionAmounts.length): VotingState => ({
  settings: { replicas: 3, faulty: 0, kinds: [], commonBug: false, ...settings },
  delivered,
});
const opinions = (voting: VotingState) => buildVotingView(voting).lanes.map(({ voteStatus }) => voteStatus);

describe('the initial state', () => {
  it('shows a suspect before the learner changes anything', () => {
    expect(opinions(initialState)).toEqual(['agrees', 'agrees', 'suspect']);
    expect(buildVotingView(initialState).description).toBe(
      'Agreed. After entry 5, 2 of 3 replicas report 95. Replica 3 is suspected to be faulty.',
    );
  });
});

describe('the voter', () => {
  it('agrees with correct replicas at every entry', () => {
    for (let delivered = 0; delivered <= transactionAmounts.length; delivered++) {
      expect(opinions(voting({}, delivered))).toEqual(['agrees', 'agrees', 'agrees']);
    }
  });

  it('cannot tell which of two is wrong', () => {
    const two = voting({ replicas: 2, faulty: 1, kinds: ['wrong-value'] });
    expect(opinions(two)).toEqual(['undecided', 'undecided']);
    expect(buildVotingView(two).description).toContain('the voter can’t tell which is wrong');
  });

  it('distinguishes a late replica from a wrong one', () => {
    const late = voting({ faulty: 1, kinds: ['lagging'] });
    expect(opinions(late)).toEqual(['agrees', 'agrees', 'lagging']);
    expect(buildVotingView(late).lanes[2]!.cells.every((cell) => !cell?.wrong)).toBe(true);
    expect(buildVotingView(late).description).toContain('Replica 3 is lagging.');
  });

  it('waits while too few replicas have reached the entry', () => {
    const waiting = buildVotingView(voting({ faulty: 2, kinds: ['lagging'] })).description;
    expect(waiting).toContain('Only one replica has reached entry 8, and a majority is 2.');
  });

  it('accepts a bug that all replicas share, and the figure says so', () => {
    const bug = buildVotingView(voting({ commonBug: true }));
    expect(bug.lanes.map(({ voteStatus }) => voteStatus)).toEqual(['agrees', 'agrees', 'agrees']);
    expect(bug.correctnessNote).toBe('The correct balance is 175. The voter is wrong, and can’t detect it.');
  });

  it.each([1, 2, 3, 4, 5, 6, 7])(
    'never suspects a correct replica of %i while more than half are correct',
    (replicas) => {
      for (let faulty = 0; 2 * faulty < replicas; faulty++) {
        for (const kinds of [['wrong-value'], ['skipped-input'], ['wrong-value', 'skipped-input']] as const) {
          const { lanes, correctnessNote } = buildVotingView(voting({ replicas, faulty, kinds }));
          const suspects = lanes
            .filter(({ voteStatus }) => voteStatus === 'suspect')
            .map(({ replica }) => replica);
          expect(suspects).toEqual(
            Array.from({ length: faulty }, (_, index) => replicas - faulty + 1 + index),
          );
          expect(correctnessNote).toContain('the voter is right');
        }
      }
    },
  );

  it('never sees independent faults agree, however many there are', () => {
    for (let replicas = 2; replicas <= 7; replicas++) {
      for (const kind of ['wrong-value', 'skipped-input'] as const) {
        const { lanes } = buildVotingView(voting({ replicas, faulty: replicas, kinds: [kind] }));
        expect(new Set(lanes.map(({ cells }) => cells.at(-1)!.balance)).size).toBe(replicas);
      }
    }
  });
});

describe('the figure', () => {
  it('stops at the end of the log', () => {
    const end = transactionAmounts.reduce(deliverNextLogEntry, voting({}, 0));
    expect(isLogDelivered(end)).toBe(true);
    expect(deliverNextLogEntry(end)).toBe(end);
  });

  it('switches every kind of fault on and off', () => {
    const all = faultKinds.reduce(toggleFaultKind, voting({ faulty: 1 }));
    expect(all.settings.kinds).toEqual([...faultKinds]);
    expect(toggleFaultKind(all, 'skipped-input').settings.kinds).toEqual(['wrong-value', 'lagging']);
  });

  it('gives a single faulty replica every kind of fault that is on', () => {
    const { cells } = buildVotingView(voting({ faulty: 1, kinds: [...faultKinds] })).lanes[2]!;
    expect(cells.map((cell) => cell?.injectedFault)).toContain('wrong-value');
    expect(cells.filter((cell) => cell === undefined)).toHaveLength(2);
  });

  it('never has more faulty replicas than replicas', () => {
    expect(changeSettings(voting({ replicas: 5, faulty: 5 }), { replicas: 2 }).settings.faulty).toBe(2);
  });
});
