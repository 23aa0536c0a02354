import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  emptyJournal,
  appendCommand,
  replay,
  type CommandJournal,
  type ExecutionResult,
  type RuleVersions,
  type Rules,
} from './command-journal.ts';

/** Sells at a price and prints a receipt. Rules 1 take 10 % off above 100, and rules 2 take it off from 100. */
interface Sale {
  readonly cents: number;
}
interface Revenue {
  readonly cents: number;
}
const rules = (isReduced: (cents: number) => boolean): Rules<Revenue, Sale, string> => ({
  initialState: () => ({ cents: 0 }),
  execute(state, { cents }) {
    if (cents <= 0) return { kind: 'rejected', reason: `${cents} is no price.` };
    const price = isReduced(cents) ? cents - Math.floor(cents / 10) : cents;
    return { kind: 'done', state: { cents: state.cents + price }, effects: [`receipt over ${price}`] };
  },
});
const versions: RuleVersions<Revenue, Sale, string> = [
  rules((cents) => cents > 100),
  rules((cents) => cents >= 100),
];

const journalOf = (...entries: readonly (readonly [cents: number, rules: number])[]) =>
  entries.reduce<CommandJournal<Sale>>(
    (journal, [cents, version]) => appendCommand(journal, { cents }, version),
    emptyJournal,
  );
const outcomesOf = (...args: Parameters<typeof replay<Revenue, Sale, string>>) =>
  replay(...args).outcomes.map(({ outcome }) =>
    outcome.kind === 'done' ? outcome.effects[0] : outcome.reason,
  );

describe('a journal', () => {
  it('keeps every command with its position and its rules, and is immutable', () => {
    const one = journalOf([100, 1]);
    expect(appendCommand(one, { cents: -5 }, 2).entries).toEqual([
      { position: 1, command: { cents: 100 }, rules: 1 },
      { position: 2, command: { cents: -5 }, rules: 2 },
    ]);
    expect(one.entries).toHaveLength(1);
  });
});

describe('a replay', () => {
  it('executes each command under the rules that were in force at the time', () => {
    const replayed = replay(versions, journalOf([100, 1], [100, 2]));
    expect(replayed.state).toEqual({ cents: 190 });
    expect(outcomesOf(versions, journalOf([100, 1], [100, 2]))).toEqual([
      'receipt over 100',
      'receipt over 90',
    ]);
  });

  it('under a single set of rules rewrites what happened under another', () => {
    const journal = journalOf([100, 1], [100, 2]);
    expect(replay(versions, journal, 2).state).toEqual({ cents: 180 });
    expect(replay(versions, journal, 1).state).toEqual({ cents: 200 });
  });

  it('rejects the same commands again, and continues', () => {
    expect(outcomesOf(versions, journalOf([50, 1], [-5, 1], [60, 1]))).toEqual([
      'receipt over 50',
      '-5 is no price.',
      'receipt over 60',
    ]);
  });

  it('starts with the initial state of the first rules that it needs', () => {
    const startingAt = (cents: number) => ({ ...rules(() => false), initialState: () => ({ cents }) });
    const shops = [startingAt(1_000), startingAt(2_000)];
    expect(replay(shops, emptyJournal).state).toEqual({ cents: 1_000 });
    expect(replay(shops, journalOf([5, 2])).state).toEqual({ cents: 2_005 });
    expect(replay(shops, journalOf([5, 1]), 2).state).toEqual({ cents: 2_005 });
  });

  it('gives the original results, whatever the commands were and whenever the rules changed', () => {
    const entry = fc.tuple(fc.integer({ min: -10, max: 200 }), fc.constantFrom(1, 2));
    fc.assert(
      fc.property(fc.array(entry, { maxLength: 30 }), (commands) => {
        let state = versions[0]!.initialState();
        const original = commands.map(([cents, version]): ExecutionResult<Revenue, string> => {
          const outcome = versions[version - 1]!.execute(state, { cents });
          if (outcome.kind === 'done') ({ state } = outcome);
          return outcome;
        });
        const replayed = replay(versions, journalOf(...commands));
        expect(replayed.outcomes.map(({ outcome }) => outcome)).toEqual(original);
        expect(replayed.state).toEqual(state);
      }),
    );
  });

  it('needs every set of rules that was ever in force', () => {
    const advice = 'Keep every version that was ever used, because replays need them.';
    expect(() => replay(versions, journalOf([5, 1], [5, 3]))).toThrow(
      `The command at position 2 needs version 3 of the rules, but the latest version is 2. ${advice}`,
    );
    expect(() => replay(versions, journalOf([5, 1]), 3)).toThrow(
      `The replay needs version 3 of the rules, but the latest version is 2. ${advice}`,
    );
    expect(() => replay([], emptyJournal)).toThrow(
      `The replay needs version 1 of the rules, but the latest version is 0. ${advice}`,
    );
  });

  it('needs every command, in order', () => {
    const { entries } = journalOf([5, 1], [6, 1], [7, 1]);
    expect(() => replay(versions, { entries: [entries[0]!, entries[2]!] })).toThrow(
      'Expected position 2 next in the journal, but found position 3. A replay needs every command, in order.',
    );
    expect(() => replay(versions, { entries: entries.slice(1) })).toThrow(
      /position 1 next in the journal, but found position 2/,
    );
  });

  it('cannot read a clock, because every external response must be in the journal', () => {
    const withClock = {
      ...versions[0]!,
      execute: () => ({ kind: 'done', state: { cents: Date.now() }, effects: [] }) as const,
    };
    expect(() => replay([withClock], journalOf([5, 1]))).toThrow('execute called Date.now.');
  });
});
