import { describe, expect, it } from 'vitest';
import type { ConsoleEntry } from '../../grading/sandbox/runner-types.ts';
import { reduceConsole, emptyConsoleState, consoleRowsFromOutFile } from './console-rows.ts';

const entry = (id: number, text: string): ConsoleEntry => ({ id, level: 'log', depth: 0, text });

describe('the console', () => {
  it('shows a repeated line as often as it was printed', () => {
    const state = reduceConsole(emptyConsoleState, {
      kind: 'console',
      entries: [entry(1, 'paid 5'), entry(2, 'paid 5'), entry(3, 'refused')],
      dropped: 0,
    });
    expect(state.rows.map(({ text }) => text)).toEqual(['paid 5', 'paid 5', 'refused']);
  });

  it('adds up the lines that were cut, and resets the number when cleared', () => {
    const flooded = [1, 2].reduce(
      (state) => reduceConsole(state, { kind: 'console', entries: [], dropped: 49_000 }),
      emptyConsoleState,
    );
    expect(flooded.dropped).toBe(98_000);
    expect(reduceConsole(flooded, { kind: 'cleared' })).toEqual(emptyConsoleState);
  });
});

it('reads the lines of a file with expected output, including levels and groups', () => {
  expect(
    consoleRowsFromOutFile(['plain', 'warn: careful', '  inner', '! RangeError: no']).map(
      ({ level, text }) => [level, text],
    ),
  ).toEqual([
    ['log', 'plain'],
    ['warn', 'careful'],
    ['log', '  inner'],
  ]);
});
