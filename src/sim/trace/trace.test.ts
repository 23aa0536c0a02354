import { describe, expect, it } from 'vitest';
import { note, persist, send, setTimer } from '../effects.ts';
import type { ScriptLine } from '../intervention.ts';
import { emitEffectsOnStart, inputLoggingProgram, tenMsLatency } from '../world/test-helpers.ts';
import { createWorld } from '../world/world.ts';
import { hashTrace } from './hash.ts';
import { messagesOf } from './messages.ts';
import { isTrace, readTrace } from './validate-trace.ts';
import { spansOf } from './fault-spans.ts';
import { stateOf, statesAround } from './node-states.ts';
import { formatTrace } from './format.ts';

const traceOf = (script: readonly ScriptLine[] = []) => {
  const world = createWorld({
    seed: 1,
    nodes: {
      a: inputLoggingProgram(emitEffectsOnStart(send('b', 'one'), send('b', 'two'))),
      b: inputLoggingProgram((input) =>
        input.kind === 'message' ? [persist('last', input.message), send('a', 'ack')] : [],
      ),
    },
    faults: tenMsLatency,
    script,
  });
  world.run();
  return world.trace();
};

describe('a trace', () => {
  it('is plain data, and survives a round trip through JSON', () => {
    const trace = traceOf([{ at: 5, intervention: { kind: 'crash', node: 'a' } }]);
    expect(JSON.parse(JSON.stringify(trace))).toEqual(trace);
    expect(readTrace(JSON.parse(JSON.stringify(trace)))).toEqual(trace);
    expect(isTrace(trace)).toBe(true);
  });

  it('has the same hash for the same run, and another if an event differs', () => {
    const trace = traceOf();
    expect(hashTrace(traceOf())).toBe(hashTrace(trace));
    expect(hashTrace(trace)).toMatch(/^[0-9a-f]{8}$/);
    const other = trace.events.map((event, index) => (index === 3 ? { ...event, at: 1 } : event));
    expect(hashTrace({ ...trace, events: other })).not.toBe(hashTrace(trace));
    expect(hashTrace({ ...trace, events: trace.events.slice(1) })).not.toBe(hashTrace(trace));
    expect(hashTrace({ ...trace, seed: 2 })).not.toBe(hashTrace(trace));
  });

  it.each([
    [null, 'This is not a trace'],
    [{ events: [] }, 'This is not a trace'],
    [
      { ...traceOf(), version: 2 },
      'This trace has version 2, but only version 1 is supported. Regenerate it from its seed and script.',
    ],
    [{ ...traceOf(), nodes: undefined }, 'This trace does not name its nodes and clients.'],
    [{ ...traceOf(), events: 'many' }, 'The events of this trace are not a list.'],
    [
      { ...traceOf(), events: [...traceOf().events.slice(0, 1), { kind: 'send' }] },
      'Event 1 of this trace has no kind or no time.',
    ],
  ])('is rejected with a reason if it is not valid: case %#', (data, sentence) => {
    expect(() => readTrace(data)).toThrow(sentence);
  });
});

describe('messagesOf', () => {
  it('returns each sent message with all its arrivals and losses', () => {
    const trace = traceOf([
      { at: 0, intervention: { kind: 'lose', from: 'a', to: 'b', nth: 1 } },
      { at: 0, intervention: { kind: 'duplicate', from: 'a', to: 'b', nth: 2, after: 5 } },
      { at: 21, intervention: { kind: 'crash', node: 'a' } },
    ]);
    const summaries = [...messagesOf(trace).values()].map(({ from, to, nth, message, sentAt, ends }) => [
      `${from} ${to} ${nth} ${String(message)} ${sentAt}`,
      ...ends.map(({ at, lost, index }) => `${at} ${lost} ${trace.events[index]!.kind}`),
    ]);
    expect(summaries).toEqual([
      ['a b 1 one 0', '0 loss lose'],
      ['a b 2 two 0', '10 null deliver', '15 null deliver'],
      ['b a 1 ack 10', '20 null deliver'],
      ['b a 2 ack 15', '25 down lose'],
    ]);
  });

  it('returns no end for a message in flight', () => {
    const world = createWorld({
      seed: 1,
      nodes: { a: inputLoggingProgram(emitEffectsOnStart(send('b', 'one'))), b: inputLoggingProgram() },
    });
    world.run({ until: 1 });
    expect([...messagesOf(world.trace()).values()].map(({ ends }) => ends)).toEqual([[]]);
  });
});

describe('statesAround', () => {
  const trace = traceOf([
    { at: 15, intervention: { kind: 'crash', node: 'b' } },
    { at: 30, intervention: { kind: 'restart', node: 'b' } },
  ]);
  const around = (kind: string, nth = 0) => {
    const found = trace.events.flatMap((event, index) =>
      event.kind === kind && 'node' in event && event.node === 'b' ? [index] : [],
    );
    return statesAround(trace, found[nth]!);
  };

  it('returns the node’s state before and after the step of an event', () => {
    expect(around('start')).toEqual({ before: null, after: ['start'] });
    expect(around('deliver')).toEqual({ before: ['start'], after: ['start', 'a: one'] });
    expect(around('deliver', 1)).toEqual({
      before: ['start', 'a: one'],
      after: ['start', 'a: one', 'a: two'],
    });
  });

  it('returns the same states for the effects of a step as for its input', () => {
    expect(around('write')).toEqual(around('deliver'));
    expect(around('send', 1)).toEqual(around('deliver', 1));
  });

  it('returns null while a node is down', () => {
    expect(around('crash')).toEqual({ before: ['start', 'a: one', 'a: two'], after: null });
    expect(around('start', 1)).toEqual({ before: null, after: ['start {"last":"two"}'] });
    expect(
      stateOf(
        trace,
        'b',
        trace.events.findIndex(({ kind }) => kind === 'crash'),
      ),
    ).toBeNull();
    expect(stateOf(trace, 'b', trace.events.length)).toEqual(['start {"last":"two"}']);
  });

  it('returns null for an event without a node, and for one that does not exist', () => {
    const settings = traceOf([{ at: 0, intervention: { kind: 'network', faults: { loss: 0 } } }]);
    expect(statesAround(settings, 0)).toEqual({ before: null, after: null });
    expect(statesAround(settings, 999)).toEqual({ before: null, after: null });
  });
});

describe('spansOf', () => {
  it('returns each period in which a node was down or paused, or a link was cut', () => {
    const at = (time: number, what: ScriptLine['intervention']): ScriptLine => ({
      at: time,
      intervention: what,
    });
    const spans = spansOf(
      traceOf([
        at(1, { kind: 'pause', node: 'a' }),
        at(4, { kind: 'resume', node: 'a' }),
        at(5, { kind: 'cut', from: 'a', to: 'b', directions: 'both' }),
        at(6, { kind: 'heal', from: 'b', to: 'a', directions: 'one' }),
        at(7, { kind: 'pause', node: 'b' }),
        at(8, { kind: 'crash', node: 'b' }),
        at(9, { kind: 'restart', node: 'b' }),
        at(10, { kind: 'stop', node: 'a' }),
      ]),
    );
    expect(spans).toEqual([
      { kind: 'paused', node: 'a', from: 1, until: 4 },
      { kind: 'cut', sender: 'a', receiver: 'b', from: 5, until: null },
      { kind: 'cut', sender: 'b', receiver: 'a', from: 5, until: 6 },
      { kind: 'paused', node: 'b', from: 7, until: 8 },
      { kind: 'down', node: 'b', from: 8, until: 9 },
      { kind: 'down', node: 'a', from: 10, until: null },
    ]);
  });
});

describe('formatTrace', () => {
  it('describes each event on its own line, with its time', () => {
    const trace = traceOf([
      { at: 0, intervention: { kind: 'lose', from: 'a', to: 'b', nth: 2 } },
      { at: 15, intervention: { kind: 'crash', node: 'a' } },
    ]);
    expect(formatTrace(trace)).toBe(`  0ms  a starts
  0ms  a sends #1 “one” to b
  0ms  a sends #2 “two” to b
  0ms  #2 “two” from a to b is lost
  0ms  b starts
 10ms  b receives #1 “one” from a
 10ms  b writes last: one
 10ms  b sends #3 “ack” to a
 15ms  a crashes
 20ms  #3 “ack” from b to a is lost: a is down
`);
  });

  it('reports omitted events, and the broken rule that ended a run', () => {
    const program = inputLoggingProgram((input) =>
      input.kind === 'start' ? [note('all is well'), setTimer('t', 5)] : [send('z', '')],
    );
    const world = createWorld({ seed: 1, nodes: { a: program } });
    expect(() => world.run()).toThrow();
    expect(formatTrace(world.trace())).toBe(`  0ms  a starts
  0ms  a: all is well
  0ms  a sets its t timer for 5ms
  5ms  a’s t timer fires
  5ms  the run ends: a sent a message to z, which doesn’t exist. The nodes are a.
`);
    expect(formatTrace({ ...world.trace(), omitted: 7 })).toContain(
      'and 7 more events, which were not recorded\n',
    );
  });
});
