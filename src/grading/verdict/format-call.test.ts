import { describe, expect, it } from 'vitest';
import { printCall } from './format-call.ts';
import { truncatedCopy } from './serialize-value.ts';
import type { CallArgument } from './verdict.ts';

const voter = { currentTerm: 5, votedFor: 'n2', log: Array(9).fill({ term: 5, command: 'add' }) };
const printArguments = (given: readonly CallArgument[]) =>
  printCall({ name: 'f', given })
    .args.map(({ name, text }) => `${name}: ${text}`)
    .join(', ');

describe('a printed call', () => {
  it('folds a long value, and keeps all of it', () => {
    const [argument] = printCall({ name: 'f', given: [{ name: 'voter', value: voter }] }).args;
    expect(argument!.text).toBe("{ currentTerm: 5, votedFor: 'n2', log: [ terms 5 5 5 5 5 5 5 5 5 ] }");
    expect(argument!.unfolded!.match(/command: 'add'/g)).toHaveLength(9);
  });

  it('shows every field of an event', () => {
    const data = { customer: 'ana', version: 4, address: 'Berlin, beside the old post office' };
    const event = { name: 'event', value: { type: 'CustomerMoved', data } };
    expect(printArguments([event])).toContain(
      "event: { type: 'CustomerMoved', data: { customer: 'ana', version: 4, address: 'Berlin, beside the old post office' } }",
    );
  });

  it('shows the second of two similar states as a change to the first', () => {
    const terms = (...all: readonly number[]) => all.map((term) => ({ term }));
    const before = { ...voter, log: terms(1, 3) };
    const given = [
      { name: 'before', value: before },
      { name: 'after', value: { ...before, log: terms(4) } },
    ];
    expect(printArguments(given)).toContain(
      "before: { currentTerm: 5, votedFor: 'n2', log: [ { term: 1 }, { term: 3 } ] }, after: { ...before, log: [ { term: 4 } ] }",
    );
  });

  it('shows the first items of a long list, and the last one', () => {
    const names = truncatedCopy(Array.from({ length: 50 }, (_, index) => `member ${index + 1}`));
    expect(printArguments([{ name: 'members', value: names }])).toContain(
      "members: [ 'member 1', 'member 2', … 48 more, ending with 'member 50' ]",
    );
  });

  it('shows the row of a large table that another argument refers to', () => {
    const accounts = Object.fromEntries(
      Array.from({ length: 14 }, (_, index) => [`c${index}`, { status: 'open', balance: index }]),
    );
    const given = [
      { name: 'accounts', value: accounts },
      { name: 'command', value: { account: 'c12' } },
    ];
    expect(printArguments(given)).toContain("c12: { status: 'open', balance: 12 }, … 9 more }");
  });
});
