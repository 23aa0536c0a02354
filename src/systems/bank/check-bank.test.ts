import { describe, expect, it } from 'vitest';
import { raftServer } from '../raft/index.ts';
import { runToCompletion, parseScenario, runScenario } from '../../sim/index.ts';
import { bankSystem } from './cluster.ts';
import type { BankParts } from './parts.ts';
import { reference } from './reference.ts';
import { stormInSteps } from './check-bank.ts';
import type { BankMachine } from './types.ts';

/** The first storm that breaks a promise of this bank. */
function firstBroken(parts: Partial<BankParts>) {
  for (let seed = 1; seed <= 60; seed++) {
    const broken = runToCompletion(stormInSteps({ ...reference, ...parts }, seed));
    if (broken) return broken;
  }
  return null;
}

type Apply = BankParts['applyLine'];

const forgetful: Partial<BankParts> = {
  applyLine(bank, text, rules) {
    const { state, output } = reference.applyLine(bank, text, rules);
    const isDay = text.startsWith('day ');
    return { state: isDay ? { ...state, book: { ...state.book, receipts: {} } } : state, output };
  },
};

const twice = firstBroken(forgetful)!;

describe('the story of a storm', () => {
  it('tells in money how often somebody paid', () => {
    const { promise, story } = twice;
    expect(promise).toBe('once');
    expect(story).toMatch(
      /^With seed \d+: (Ana|Ben|Cleo) .+ once and was (charged|credited) twice, because order [abc]\d+ came from \S+/,
    );
  });

  it('contains a scenario that breaks the same promise', () => {
    const { scenario, story } = twice;
    const system = bankSystem({ ...reference, ...forgetful });
    const { failure } = runScenario(system, parseScenario(scenario, system));
    expect(story).toContain(failure!.sentence);
  });

  it('names the function and the line if the bank throws', () => {
    const applyLine: Apply = (bank, text, rules) => {
      if (text.includes('withdraw')) throw new RangeError('no cash today');
      return reference.applyLine(bank, text, rules);
    };
    const { promise, story } = firstBroken({ applyLine })!;
    expect(promise).toBe('rules');
    expect(story).toMatch(/applyLine threw at “[abc]\d+ on day \d: withdraw .+”: RangeError: no cash today/);
  });

  it.each<[string, RegExp, Apply]>([
    ['reads the clock', /applyLine called Date\.now/, (bank) => ({ state: bank, output: `${Date.now()}` })],
    ['returns nothing', /applyLine did not return/, () => undefined as never],
    [
      'makes half cents',
      /applyLine left Ana with 0.5 cents/,
      (bank) => ({
        state: { ...bank, book: { ...bank.book, accounts: { Ana: { status: 'open', balance: 0.5 } } } },
        output: 'done',
      }),
    ],
    [
      'changes the bank in place',
      /applyLine mutated its arguments at “/,
      (bank) => {
        (bank.trail as unknown[]).push(0);
        return { state: bank, output: 'done' };
      },
    ],
  ])('says so if the bank %s', (_, sentence, applyLine) => {
    expect(firstBroken({ applyLine })!.story).toMatch(sentence);
  });

  it('blames the Raft server if the bank survives on the course’s', () => {
    const createRaftNode = (machine: BankMachine) =>
      raftServer(machine, {
        preVote: false,
        snapshotAfter: Infinity,
        rules: { grantVote: () => true },
      });
    const { promise, story } = firstBroken({ createRaftNode })!;
    expect(promise).toBe('raft');
    expect(story).toContain('The bug isn’t in your bank: this run passes on the reference Raft servers');
  });
});
