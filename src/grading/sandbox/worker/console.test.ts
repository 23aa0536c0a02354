import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { createWorld } from '../../../sim/index.ts';
import type { Trace } from '../../../sim/trace/trace.ts';
import { emitEffectsOnStart, inputLoggingProgram } from '../../../sim/world/test-helpers.ts';
import { send } from '../../../sim/effects.ts';
import { isTracePlaceholder } from '../../compiler/trace-placeholder.ts';
import type { ConsoleEntry } from '../runner-types.ts';
import { installConsole } from './console.ts';

describe('the console', () => {
  const before = { ...console };
  let entries: ConsoleEntry[];
  let dropped: number;
  let writes: number;
  let flush: () => void;
  let traces: Trace[];
  beforeEach(() => {
    // Printing a line takes a hundredth of a millisecond.
    let now = 0;
    vi.spyOn(performance, 'now').mockImplementation(() => (now += 0.01));
    entries = [];
    traces = [];
    dropped = writes = 0;
    ({ flush } = installConsole({
      write(batch, cut) {
        writes++;
        entries.push(...batch);
        dropped += cut;
      },
      draw: (trace) => void traces.push(structuredClone(trace)), // like a port
      clear: () => (entries = []),
    }));
  });
  afterEach(() => {
    vi.restoreAllMocks();
    Object.assign(console, before);
  });

  it('sends one message for a loop that only clears', () => {
    const clear = vi.fn<() => void>();
    const output = installConsole({ write() {}, draw() {}, clear });
    for (let turn = 0; turn < 1_000; turn++) console.clear();
    expect(clear).toHaveBeenCalledTimes(1);
    console.log('line');
    output.flush();
    console.clear();
    expect(clear).toHaveBeenCalledTimes(2);
  });

  it('writes the first line at once and later ones in batches', () => {
    console.log('first');
    expect(entries.map(({ text }) => text)).toEqual(['first']);
    console.log('second');
    console.warn('third');
    expect(entries).toHaveLength(1);
    flush();
    expect(entries.map(({ level, text }) => [level, text])).toEqual([
      ['log', 'first'],
      ['log', 'second'],
      ['warn', 'third'],
    ]);
  });

  it('indents the lines of a group', () => {
    console.group('outer');
    console.log('inner');
    console.groupEnd();
    console.log('after');
    flush();
    expect(entries.map(({ depth, group, text }) => [depth, group ?? false, text])).toEqual([
      [0, true, 'outer'],
      [1, false, 'inner'],
      [0, false, 'after'],
    ]);
  });

  it('keeps 2,000 of 100,000 lines, counts the rest, and sends few batches', () => {
    for (let i = 0; i < 100_000; i++) console.log(i);
    flush();
    expect(entries).toHaveLength(2_000);
    expect(dropped).toBe(98_000);
    expect(writes).toBeLessThan(100);
  });

  it('counts, asserts and tabulates', () => {
    console.count('votes');
    console.count('votes');
    console.assert(false, 'no leader');
    console.table([{ node: 1, term: 2 }]);
    flush();
    expect(entries.map(({ text }) => text)).toEqual([
      'votes: 1',
      'votes: 2',
      'Assertion failed: no leader',
      '   node  term\n0  1     2',
    ]);
  });

  describe('given a trace', () => {
    const traceOf = (seed: number): Trace => {
      const world = createWorld({
        seed,
        nodes: { a: inputLoggingProgram(emitEffectsOnStart(send('b', 'hello'))), b: inputLoggingProgram() },
      });
      world.run();
      return world.trace();
    };
    const printedLines = () => entries.map(({ level, text }) => `${level}: ${text}`);

    it('sends it to the page, and prints one line in its place', () => {
      console.log('r1', traceOf(1));
      flush();
      expect(traces).toEqual([traceOf(1)]);
      expect(printedLines()).toEqual([
        expect.stringMatching(/^log: r1 A run of 4 events in \d+ ms, drawn below\.$/),
      ]);
      console.info(traceOf(1));
      flush();
      expect(isTracePlaceholder(entries.at(-1)!.text)).toBe(true);
    });

    it('draws the last of several', () => {
      for (let seed = 1; seed <= 500; seed++) console.log(traceOf(seed));
      flush();
      expect(traces.at(-1)!.seed).toBe(500);
      expect(traces.length).toBeLessThan(100);
      expect(printedLines()).toHaveLength(500);
    });

    it('keeps as much of a long one as a page can draw, and says how much that is', () => {
      const trace = traceOf(1);
      const long = { ...trace, events: Array.from({ length: 30_000 }, () => trace.events[0]!) };
      console.log(long);
      flush();
      expect(traces[0]).toMatchObject({ omitted: 10_000, events: { length: 20_000 } });
      expect(printedLines()[0]).toMatch(
        /^log: A run of 30,000 events in \d+ ms; the first 20,000 are drawn below\.$/,
      );
    });

    it('reports one of another version, and draws nothing', () => {
      console.log('old', { ...traceOf(1), version: 2 });
      flush();
      expect(traces).toEqual([]);
      expect(printedLines()).toEqual([
        'error: old This trace has version 2, but only version 1 is supported. Regenerate it from its seed and script.',
      ]);
    });

    it('reports one that cannot be sent, and continues', () => {
      const trace = traceOf(1);
      console.log({ ...trace, events: [{ kind: 'note', at: 0, node: 'a', text: () => 'no data' }] });
      console.log('after');
      flush();
      expect(traces).toEqual([]);
      expect(printedLines().at(-1)).toBe('log: after');
      expect(printedLines().join()).toContain(
        'error: Event 0 of this trace is a “note” with a wrong or missing “text”.',
      );
    });

    it('forgets it when the program clears the console', () => {
      console.log('first');
      console.log(traceOf(1));
      console.clear();
      flush();
      expect(traces).toEqual([]);
    });
  });
});
