import { describe, expect, it } from 'vitest';
import { note, send, setTimer } from '../effects.ts';
import type { ScriptLine } from '../intervention.ts';
import type { Program } from '../program.ts';
import { hashTrace } from '../trace/hash.ts';
import { emitEffectsOnStart, inputLoggingProgram, tenMsLatency } from './test-helpers.ts';
import { createWorld } from './world.ts';

/** Passes a number to the next node and adds 1, until it is 100. */
const relay = (next: string) =>
  inputLoggingProgram<number>((input) => {
    if (input.kind === 'start') return next === 'b' ? [send('b', 1)] : [];
    return input.kind === 'message' && input.message < 100 ? [send(next, input.message + 1)] : [];
  });
const ring = { a: relay('b'), b: relay('c'), c: relay('a') };

describe('a world', () => {
  it('gives the same run, byte for byte, for the same seed, and a different one for another seed', () => {
    const run = (seed: number) => {
      const world = createWorld({
        seed,
        nodes: ring,
        faults: { network: { loss: 0.01, duplication: 0.01 } },
      });
      world.run();
      return { text: JSON.stringify(world.trace()), hash: hashTrace(world.trace()) };
    };
    expect(run(7)).toEqual(run(7));
    expect(new Set([1, 2, 3, 4, 5].map((seed) => run(seed).hash)).size).toBe(5);
  });

  it('advances time only from event to event, and keeps the order of events with the same time', () => {
    const world = createWorld({
      seed: 1,
      nodes: {
        a: inputLoggingProgram(
          emitEffectsOnStart(send('b', 'first'), send('b', 'second'), setTimer('late', 30)),
        ),
        b: inputLoggingProgram(),
      },
      faults: tenMsLatency,
    });
    const times = [];
    while (world.step()) times.push(world.now);
    expect(times).toEqual([0, 0, 10, 10, 30]);
    expect(world.state('b')).toEqual(['start', 'a: first', 'a: second']);
    expect(world.events).toBe(5);
    expect(world.delivered).toBe(2);
  });

  it('runs script lines before other events of their time, but crashes a node at time 0 after it starts', () => {
    const nodes = {
      a: inputLoggingProgram(emitEffectsOnStart(send('b', 'hello'))),
      b: inputLoggingProgram(),
    };
    const run = (script: readonly ScriptLine[]) => {
      const world = createWorld({ seed: 1, nodes, script, faults: tenMsLatency });
      world.run();
      return world;
    };
    const cut = { kind: 'cut', from: 'a', to: 'b', directions: 'one' } as const;
    expect(run([{ at: 10, intervention: cut }]).state('b')).toEqual(['start']);
    expect(run([{ at: 11, intervention: cut }]).state('b')).toEqual(['start', 'a: hello']);
    expect(run([{ at: 0, intervention: { kind: 'network', faults: { loss: 1 } } }]).state('b')).toEqual([
      'start',
    ]);
    expect(run([{ at: 0, intervention: { kind: 'crash', node: 'b' } }]).status('b')).toBe('down');
  });

  it('repeats a run with interventions by hand, byte for byte, from its seed and script', () => {
    const options = { seed: 3, nodes: ring, faults: { network: { reordering: 0.5 } } };
    const original = createWorld({
      ...options,
      script: [{ at: 90, intervention: { kind: 'pause', node: 'c' } }],
    });
    for (let events = 0; events < 9; events++) original.step();
    original.do({ kind: 'fire', node: 'b', timer: 'bell' });
    original.do({ kind: 'request', client: 'eve', to: 'a', command: 'look' });
    original.run({ until: 140 });
    original.do({ kind: 'crash', node: 'a' });
    original.do({ kind: 'resume', node: 'c' });
    original.run();

    const { script } = original.trace();
    const again = createWorld({ ...options, script });
    again.run();
    expect(JSON.stringify(again.trace().events)).toBe(JSON.stringify(original.trace().events));
    expect(again.now).toBe(original.now);
  });

  it('repeats an intervention by hand at its time, even if a postponed timer has an earlier place in the queue', () => {
    const nodes = {
      a: inputLoggingProgram((input) => (input.kind === 'timer' ? [] : [setTimer('rest', 50)])),
    };
    const ask = { kind: 'request', client: 'c', to: 'a', command: 'wait' } as const;
    const original = createWorld({
      seed: 1,
      nodes,
      script: [{ at: 20, intervention: ask }],
      faults: tenMsLatency,
    });
    original.run({ until: 60 });
    original.do({ kind: 'crash', node: 'a' });
    const again = createWorld({ seed: 1, nodes, script: original.trace().script, faults: tenMsLatency });
    again.run();
    expect(again.trace().events.at(-1)).toMatchObject({ kind: 'crash', at: 60 });
  });

  it('repeats an intervention by hand between the same two events, in one run or in many short ones', () => {
    const byHand = { at: 500, event: 6, intervention: { kind: 'crash', node: 'a' } } as const;
    const inOne = createWorld({ seed: 3, nodes: ring, script: [byHand] });
    inOne.run({ until: 1_000 });
    const inPieces = createWorld({ seed: 3, nodes: ring, script: [byHand] });
    for (let until = 1; until <= 1_000; until += 1) inPieces.run({ until });
    expect(inOne.trace().events.some(({ kind, at }) => kind === 'crash' && at < 500)).toBe(true);
    expect(inPieces.trace().events).toEqual(inOne.trace().events);
  });

  it('keeps no trace if it is off, and counts the events that exceed its maximum', () => {
    const trace = (keep: boolean | number) => {
      const world = createWorld({ seed: 1, nodes: ring, trace: keep });
      world.run();
      return world.trace();
    };
    const whole = trace(true);
    expect(whole.omitted).toBe(0);
    expect(trace(false)).toMatchObject({ events: [], omitted: 0 });
    expect(trace(20)).toEqual({
      ...whole,
      events: whole.events.slice(0, 20),
      omitted: whole.events.length - 20,
    });
  });

  it('returns a trace that does not change when the run continues', () => {
    const world = createWorld({ seed: 1, nodes: ring });
    world.step();
    const trace = world.trace();
    const before = JSON.stringify(trace);
    world.run();
    expect(JSON.stringify(trace)).toBe(before);
  });

  it('runs up to and including the given time', () => {
    const world = createWorld({
      seed: 1,
      nodes: { a: inputLoggingProgram(emitEffectsOnStart(setTimer('x', 50), setTimer('y', 51))) },
    });
    world.run({ until: 50 });
    expect(world.state('a')).toEqual(['start', 'timer x']);
    world.run({ until: 50 });
    expect(world.now).toBe(50);
    world.run({ until: 70 });
    expect(world.state('a')).toEqual(['start', 'timer x', 'timer y']);
    expect(world.now).toBe(70);
  });

  it('stops at the first sentence that stopIf returns', () => {
    const world = createWorld({ seed: 1, nodes: ring });
    const stopIf = () => ((world.state('b') as unknown[]).length > 3 ? 'b knows too much' : undefined);
    expect(world.run({ stopIf })).toBe('b knows too much');
    expect(world.state('b')).toHaveLength(4);
  });

  it('reports a run that never settles, or does not reach its end within the budget', () => {
    const echo = inputLoggingProgram((input) =>
      input.kind === 'timer' || input.kind === 'start' ? [setTimer('again', 1)] : [],
    );
    const world = () => createWorld({ seed: 1, nodes: { a: echo } });
    expect(() => world().run({ budget: 1000 })).toThrow(
      'The run is still going after 1000 events, at 1000 ms of simulated time, where a’s again timer fires next. It might never end, so give it an end time.',
    );
    expect(() => world().run({ budget: 1000, until: 5000 })).toThrow(
      'The run did not reach 5000 ms within 1000 events. It is at 1000 ms of simulated time, where a’s again timer fires next. Generate fewer events, or raise the event budget.',
    );
    expect(() => world().run({ budget: 1000, until: 900 })).not.toThrow();
  });

  it('reports an endless exchange of messages, and names its nodes, after 100,000 events', () => {
    const player = (other: string, serves: boolean): Program<null, string> => ({
      init: () => null,
      step: (state, { kind }) => ({
        state,
        effects: kind === 'message' || serves ? [send(other, 'ball')] : [],
      }),
    });
    const world = createWorld({ seed: 1, nodes: { a: player('b', true), b: player('a', false) } });
    expect(() => world.run()).toThrow(
      /^The run is still going after 100000 events, at \d+ ms of simulated time, where a message from (a to b|b to a) comes next\./,
    );
  });

  it('records the notes of programs, and the entries that they apply', () => {
    const world = createWorld({
      seed: 1,
      nodes: {
        a: inputLoggingProgram(
          emitEffectsOnStart(note('so far so good'), { kind: 'apply', position: 1, command: 'x' }),
        ),
      },
    });
    world.run();
    expect(world.trace().events.slice(1)).toEqual([
      { at: 0, kind: 'note', node: 'a', text: 'so far so good' },
      { at: 0, kind: 'apply', node: 'a', position: 1, command: 'x' },
    ]);
  });
});
