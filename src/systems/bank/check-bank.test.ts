import { describe, expect, it } from 'vitest';
import { raftServer } from '../raft/index.ts';
import { runToCompletion, parseScenario, runScenario } from '../../sim/index.ts';
import { bankSystem } from './cluster.ts';
import { applyText, createBank, type BankComponents } from './components.ts';
import { feeRules } from './fees.ts';
import { referenceBank } from './reference.ts';
import { checkSeedInSteps } from './check-bank.ts';
import type { BankMachine } from './types.ts';

/** The first run in which this bank violates a property. */
function firstFailure(components: Partial<BankComponents>) {
  for (let seed = 1; seed <= 60; seed++) {
    const failure = runToCompletion(checkSeedInSteps({ ...referenceBank, ...components }, seed));
    if (failure) return failure;
  }
  return null;
}

type Apply = BankComponents['applyCommand'];

/** Forgets each request that moved money at the end of the day. */
const clearsRecords: Partial<BankComponents> = {
  applyCommand(bank, command, rules) {
    if (command.kind === 'day') for (const { key } of bank.trail) bank.records.delete(key);
    return referenceBank.applyCommand(bank, command, rules);
  },
};

const duplicatePayment = firstFailure(clearsRecords)!;

it.each(['Ana pays a lot to Ben', 'a1 on day 1: open cash'])(
  'rejects “%s” without changing the bank',
  (text) => {
    const bank = createBank();
    expect(applyText(referenceBank, bank, text, feeRules)).toBe('invalid-command');
    expect(bank).toEqual(createBank());
  },
);

describe('the failure report of a run', () => {
  it('describes a duplicate payment with its amount', () => {
    const { property, report } = duplicatePayment;
    expect(property).toBe('idempotency');
    expect(report).toMatch(/^With seed \d+: The bank executed request [abc]\d+, .+, twice/);
  });

  it('contains a scenario that violates the same property', () => {
    const { scenario, report } = duplicatePayment;
    const system = bankSystem({ ...referenceBank, ...clearsRecords });
    const { failure } = runScenario(system, parseScenario(scenario, system));
    expect(report).toContain(failure!.message);
  });

  it('names the function and the command if the bank throws', () => {
    const applyCommand: Apply = (bank, command, rules) => {
      if (command.kind === 'request' && command.request.command.kind === 'withdraw')
        throw new RangeError('no cash today');
      return referenceBank.applyCommand(bank, command, rules);
    };
    const { property, report } = firstFailure({ applyCommand })!;
    expect(property).toBe('execution');
    expect(report).toMatch(
      /applyCommand threw at “[abc]\d+ on day \d: withdraw .+”: RangeError: no cash today/,
    );
  });

  let calls = 0;
  it.each<[string, RegExp, Apply]>([
    ['reads the clock', /applyCommand called Date\.now/, () => `${Date.now()}`],
    ['counts its calls', /applyCommand isn’t deterministic/, () => `${calls++}`],
    ['returns nothing', /applyCommand returned undefined instead of a response/, () => undefined as never],
    [
      'makes half cents',
      /applyCommand left Ana with 0.5 cents/,
      (bank) => {
        bank.accounts.set('Ana', { status: 'open', balance: 0.5 });
        return 'done';
      },
    ],
    [
      'edits the audit trail',
      /applyCommand changed an existing entry of the audit trail at “/,
      (bank, command, rules) => {
        for (const entry of bank.trail) entry.day = 0;
        return referenceBank.applyCommand(bank, command, rules);
      },
    ],
  ])('reports it if the bank %s', (_, message, applyCommand) => {
    expect(firstFailure({ applyCommand })!.report).toMatch(message);
  });

  it('reports a bank whose history changes in the next release', () => {
    const applyCommand: Apply = (bank, command, rules) =>
      referenceBank.applyCommand(
        bank,
        command.kind === 'fee-rule' ? { ...command, rule: rules.size } : command,
        rules,
      );
    expect(firstFailure({ applyCommand })!.property).toBe('release');
  });

  it('keeps the crash that a bug in recovery needs, and little else', () => {
    const { property, scenario } = firstFailure({
      restoreBank: (bank, snapshot) => void Object.assign(bank, snapshot, { feeRule: 1 }),
    })!;
    expect(property).toBe('recovery');
    expect(scenario).toMatch(/fee rule 2[^]*crash s1[^]*restart s1/);
    expect(scenario.match(/^at /gm)!.length).toBeLessThan(10);
  });

  // A request from a future day would be a misleading example.
  it('shows a wrongly dated entry with a request that arrives late', () => {
    const applyCommand: Apply = (bank, command, rules) => {
      const { length } = bank.trail;
      const response = referenceBank.applyCommand(bank, command, rules);
      if (command.kind === 'request')
        for (const entry of bank.trail.slice(length)) entry.day = command.request.day;
      return response;
    };
    const [, executed, recorded] = /on day (\d), but the audit trail says day (\d)/.exec(
      firstFailure({ applyCommand })!.report,
    )!;
    expect(Number(recorded)).toBeLessThan(Number(executed));
  });

  it('points to the Raft server if the bank passes on the reference servers', () => {
    const createRaftNode = (machine: BankMachine) =>
      raftServer(machine, {
        preVote: false,
        snapshotAfter: Infinity,
        rules: { grantVote: () => true },
      });
    const { property, report } = firstFailure({ createRaftNode })!;
    expect(property).toBe('raft');
    expect(report).toContain('The bug isn’t in your bank: this run passes on the reference Raft servers');
  });
});
