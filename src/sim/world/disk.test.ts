import { describe, expect, it } from 'vitest';
import { append, note, persist, send, setTimer, sync } from '../effects.ts';
import type { DiskFaults } from '../faults.ts';
import type { ScriptLine } from '../intervention.ts';
import type { Effect } from '../program.ts';
import { formatTrace } from '../trace/format.ts';
import { isTorn } from './disk.ts';
import { emitEffectsOnStart, inputLoggingProgram, tenMsLatency } from './test-helpers.ts';
import { createWorld } from './world.ts';

const unsynced = { sync: false };

/** What a node finds on its disk after these effects and a crash. */
function afterCrash(effects: readonly Effect<string>[], disk: Partial<DiskFaults> = {}, seed = 1): unknown {
  const world = createWorld({
    seed,
    nodes: {
      a: inputLoggingProgram((input) =>
        input.kind === 'start' && Object.keys(input.disk).length === 0 ? effects : [],
      ),
    },
    faults: { disk },
    script: [
      { at: 10, intervention: { kind: 'crash', node: 'a' } },
      { at: 20, intervention: { kind: 'restart', node: 'a' } },
    ],
  });
  world.run();
  const start = world.trace().events.findLast((event) => event.kind === 'start');
  return start?.disk;
}

describe('a disk', () => {
  it('keeps the last value of each key through a crash', () => {
    expect(afterCrash([persist('x', 1), persist('y', [2]), persist('x', 3)])).toEqual({ x: 3, y: [2] });
  });

  it('keeps the records of a key in the order in which they were appended', () => {
    expect(afterCrash([append('log', 'a'), append('log', 'b')])).toEqual({ log: ['a', 'b'] });
  });

  it('appends to a list that was persisted as a whole', () => {
    const effects = [append('log', 'a'), append('log', 'wrong'), persist('log', ['a']), append('log', 'b')];
    expect(afterCrash(effects)).toEqual({ log: ['a', 'b'] });
  });

  it('loses unsynced writes, unless a sync or a synced write follows them', () => {
    expect(afterCrash([persist('x', 1), persist('x', 2, unsynced)])).toEqual({ x: 1 });
    expect(afterCrash([persist('x', 1, unsynced), sync()])).toEqual({ x: 1 });
    expect(afterCrash([persist('x', 1, unsynced), persist('y', 2)])).toEqual({ x: 1, y: 2 });
  });

  it('keeps unsynced writes if only the process crashes', () => {
    expect(afterCrash([persist('x', 1, unsynced)], { unsynced: 'kept' })).toEqual({ x: 1 });
  });

  it('loses them after all if the power fails later', () => {
    const world = createWorld({
      seed: 1,
      nodes: {
        a: inputLoggingProgram((input) =>
          input.clock === 0 ? [append('log', 'a'), append('log', 'b', unsynced)] : [],
        ),
      },
      faults: { disk: { unsynced: 'kept' } },
      script: [
        { at: 10, intervention: { kind: 'crash', node: 'a' } },
        { at: 20, intervention: { kind: 'restart', node: 'a' } },
        { at: 25, intervention: { kind: 'disk', faults: { unsynced: 'lost' } } },
        { at: 30, intervention: { kind: 'crash', node: 'a' } },
        { at: 40, intervention: { kind: 'restart', node: 'a' } },
      ],
    });
    world.run();
    const starts = world.trace().events.flatMap((event) => (event.kind === 'start' ? [event.disk] : []));
    expect(starts).toEqual([{}, { log: ['a', 'b'] }, { log: ['a'] }]);
  });

  it('keeps the first few unsynced writes if some survive, and the seed determines how many', () => {
    const effects = ['a', 'b', 'c'].map((record) => append('log', record, unsynced));
    const found = Array.from({ length: 40 }, (_, seed) =>
      JSON.stringify(afterCrash(effects, { unsynced: 'some' }, seed)),
    );
    expect(new Set(found)).toEqual(
      new Set(['{}', '{"log":["a"]}', '{"log":["a","b"]}', '{"log":["a","b","c"]}']),
    );
  });

  it('tears the first lost write, but never a synced one', () => {
    const effects = [append('log', 'a'), append('log', 'b', unsynced), append('log', 'c', unsynced)];
    const { log } = afterCrash(effects, { torn: 1 }) as { log: unknown[] };
    expect(log.map((record) => (isTorn(record) ? 'torn' : record))).toEqual(['a', 'torn']);
    expect(afterCrash([append('log', 'a')], { torn: 1 })).toEqual({ log: ['a'] });
  });

  it('replaces the previous value with a torn one', () => {
    const { x } = afterCrash([persist('x', 1), persist('x', 2, unsynced)], { torn: 1 }) as { x: unknown };
    expect(isTorn(x)).toBe(true);
    expect(isTorn(1)).toBe(false);
  });

  it('keeps everything when the node is shut down cleanly', () => {
    const world = createWorld({
      seed: 1,
      nodes: { a: inputLoggingProgram(emitEffectsOnStart(append('log', 'a', unsynced))) },
      script: [
        { at: 10, intervention: { kind: 'stop', node: 'a' } },
        { at: 20, intervention: { kind: 'restart', node: 'a' } },
      ],
    });
    world.run();
    expect(world.state('a')).toEqual(['start {"log":["a"]}']);
  });

  it('records in the trace the keys whose writes a crash lost', () => {
    const world = createWorld({
      seed: 1,
      nodes: { a: inputLoggingProgram(emitEffectsOnStart(persist('x', 1), persist('y', 2, unsynced))) },
      script: [{ at: 10, intervention: { kind: 'crash', node: 'a' } }],
    });
    world.run();
    expect(world.trace().events.at(-1)).toEqual({
      at: 10,
      kind: 'crash',
      node: 'a',
      effects: null,
      lost: ['y'],
    });
  });

  it('can change its faults during a run, for a single node', () => {
    const writes = inputLoggingProgram(emitEffectsOnStart(persist('x', 1, unsynced)));
    const world = createWorld({
      seed: 1,
      nodes: { a: writes, b: writes },
      script: [
        { at: 5, intervention: { kind: 'disk', node: 'b', faults: { unsynced: 'kept' } } },
        { at: 10, intervention: { kind: 'crash', node: 'a' } },
        { at: 10, intervention: { kind: 'crash', node: 'b' } },
        { at: 20, intervention: { kind: 'restart', node: 'a' } },
        { at: 20, intervention: { kind: 'restart', node: 'b' } },
      ],
    });
    world.run();
    expect([world.state('a'), world.state('b')]).toEqual([['start'], ['start {"x":1}']]);
  });
});

describe('syncs that take time', () => {
  const slow = { disk: { syncLatency: 100 }, ...tenMsLatency };
  const writes = inputLoggingProgram((input) =>
    input.kind === 'message' && input.message === 'write' ? [persist('x', 1), send('b', 'written')] : [],
  );
  /** Asks a to write, and then sends it a message every 50 ms. */
  const sender = inputLoggingProgram((input) => {
    if (input.kind === 'message') return [];
    return [send('a', input.kind === 'start' ? 'write' : `of ${input.clock}`), setTimer('more', 50)];
  });
  const world = (...script: ScriptLine[]) =>
    createWorld({ seed: 1, nodes: { a: writes, b: sender }, faults: slow, script });
  const at = (time: number, kind: 'crash' | 'restart' | 'pause' | 'resume'): ScriptLine => ({
    at: time,
    intervention: { kind, node: 'a' },
  });

  it('keep the node from everything else, and hide its new state, until they end', () => {
    const run = world();
    run.run({ until: 109 });
    expect(run.state('a')).toEqual(['start']);
    run.run({ until: 110 });
    expect(run.state('a')).toEqual(['start', 'b: write', 'b: of 50', 'b: of 100']);
    const ofA = run.trace().events.filter((event) => 'node' in event && event.node === 'a');
    expect(formatTrace({ ...run.trace(), events: ofA })).toBe(
      `  0ms  a starts
 10ms  a receives #1 from b
 10ms  a writes x: 1 (not synced)
 10ms  a waits for its disk until 110ms
110ms  a has synced its disk
110ms  a sends #4 “written” to b
110ms  a receives #2 from b
110ms  a receives #3 from b
`,
    );
  });

  it('are cut short by a crash, which loses the write and what waited for the node', () => {
    const run = world(at(80, 'crash'), at(90, 'restart'));
    run.run({ until: 109 });
    expect(run.state('a')).toEqual(['start']);
    run.run({ until: 200 });
    expect(run.state('a')).toEqual(['start', 'b: of 100', 'b: of 150']);
  });

  it('go on while the node is paused, which notices it when it resumes', () => {
    const handledAt = (paused: number, resumed: number) => {
      const run = world(at(paused, 'pause'), at(resumed, 'resume'));
      while (run.state('a').length < 2) run.step();
      return run.now;
    };
    expect(handledAt(20, 80)).toBe(110);
    expect(handledAt(20, 300)).toBe(300);
  });

  it('batch the writes of one instant, and hold back the other effects', () => {
    const node = inputLoggingProgram((input) =>
      input.kind === 'start'
        ? [persist('x', 1), setTimer('soon', 0), persist('y', 2, unsynced), note('started')]
        : [persist('z', 3), note('fired')],
    );
    const run = createWorld({ seed: 1, nodes: { a: node }, faults: slow });
    run.run();
    const timeline = run.trace().events.map((event) => `${event.at} ${event.kind}`);
    expect(timeline).toEqual([
      ...['0 start', '0 write', '0 set-timer', '0 write', '0 syncing', '0 timer', '0 write'],
      ...['100 synced', '100 note', '100 note'],
    ]);
  });
});
