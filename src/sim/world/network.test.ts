import { describe, expect, it } from 'vitest';
import { send } from '../effects.ts';
import type { LinkFaults, PartialFaults } from '../faults.ts';
import type { Intervention, ScriptLine } from '../intervention.ts';
import { messagesOf } from '../trace/messages.ts';
import { emitEffectsOnStart, inputLoggingProgram, tenMsLatency, type InputLog } from './test-helpers.ts';
import { createWorld } from './world.ts';

const numbers = Array.from({ length: 1000 }, (_, index) => index + 1);

/** Node a sends the numbers 1 to 1000 to b, all at the same time. */
const flood = (network: Partial<LinkFaults>, seed = 1) => {
  const world = createWorld({
    seed,
    nodes: {
      a: inputLoggingProgram(emitEffectsOnStart(...numbers.map((number) => send('b', number)))),
      b: inputLoggingProgram<number>(),
    },
    faults: { network },
  });
  world.run();
  return {
    received: world
      .state('b')
      .slice(1)
      .map((line) => Number(line.slice(3))),
    trace: world.trace(),
  };
};

/** For 100 ms, node a sends hello to b and c every 10 ms, and b sends it to a. */
const talk = (script: readonly ScriptLine[], faults: PartialFaults = tenMsLatency) => {
  const chatter = (...to: string[]) =>
    inputLoggingProgram((input) =>
      input.kind === 'start' || input.kind === 'timer'
        ? [...to.map((node) => send(node, 'hello')), { kind: 'setTimer', timer: 'again', after: 10 }]
        : [],
    );
  const world = createWorld({
    seed: 1,
    nodes: { a: chatter('b', 'c'), b: chatter('a'), c: inputLoggingProgram() },
    faults,
    script,
  });
  world.run({ until: 100 });
  const countReceived = (node: 'a' | 'b' | 'c', from: string) =>
    (world.state(node) as InputLog).filter((line) => line.startsWith(`${from}:`)).length;
  return { world, ab: countReceived('b', 'a'), ac: countReceived('c', 'a'), ba: countReceived('a', 'b') };
};
const at = (time: number, what: Intervention): ScriptLine => ({ at: time, intervention: what });

describe('a link', () => {
  it('delivers every message once and in order if it has no faults', () => {
    expect(flood({}).received).toEqual(numbers);
    expect(flood({ latency: { kind: 'exponential', mean: 50 } }).received).toEqual(numbers);
  });

  it('loses about the given share of messages, and keeps the order of the others', () => {
    const { received } = flood({ loss: 0.2 });
    expect(received.length).toBeGreaterThan(740);
    expect(received.length).toBeLessThan(860);
    expect(received).toEqual([...received].sort((a, b) => a - b));
  });

  it('delivers about the given share of messages twice', () => {
    const { received } = flood({ duplication: 0.2 });
    expect(new Set(received).size).toBe(1000);
    expect(received.length).toBeGreaterThan(1140);
    expect(received.length).toBeLessThan(1260);
  });

  it('lets later messages overtake only those that are delayed', () => {
    const { received, trace } = flood({ reordering: 0.1, latency: { kind: 'uniform', from: 5, to: 15 } });
    expect([...received].sort((a, b) => a - b)).toEqual(numbers);
    const delayed = new Set(
      trace.events.flatMap((event) =>
        event.kind === 'delay' ? [messagesOf(trace).get(event.id)!.message] : [],
      ),
    );
    expect(delayed.size).toBeGreaterThan(60);
    const straight = received.filter((number) => !delayed.has(number));
    expect(straight).toEqual([...straight].sort((a, b) => a - b));
    expect(received).not.toEqual(numbers);
  });

  it('reorders messages with constant latency too', () => {
    const { received } = flood({ reordering: 0.5, latency: { kind: 'constant', ms: 10 } });
    expect(received).not.toEqual(numbers);
  });

  it('generates the same latency for a message whether or not others are lost', () => {
    const arrivals = (loss: number) => {
      const { trace } = flood({ loss, latency: { kind: 'uniform', from: 1, to: 1000 }, reordering: 0 });
      return new Map([...messagesOf(trace).values()].map(({ message, ends }) => [message, ends[0]!]));
    };
    const whole = arrivals(0);
    let latest = 0;
    for (const [message, { at: time, lost }] of arrivals(0.5)) {
      if (lost) continue;
      // Without loss, a message may wait for an earlier one, to keep the order. If the earlier one is lost, it arrives sooner.
      expect(time).toBeLessThanOrEqual(whole.get(message)!.at);
      latest = Math.max(latest, time);
      expect(time).toBe(latest);
    }
  });

  it('delivers a node’s messages to itself immediately, and never loses them', () => {
    const world = createWorld({
      seed: 1,
      nodes: { a: inputLoggingProgram(emitEffectsOnStart(send('a', 'note to self'))) },
      faults: { network: { loss: 1 } },
      script: [at(0, { kind: 'network', faults: { loss: 1 } })],
    });
    world.run();
    expect(world.state('a')).toEqual(['start', 'a: note to self']);
    expect(world.now).toBe(0);
  });
});

describe('a cut', () => {
  it('stops only one direction, until the link heals', () => {
    const { ab, ac, ba } = talk([
      at(25, { kind: 'cut', from: 'a', to: 'b', directions: 'one' }),
      at(65, { kind: 'heal', from: 'a', to: 'b', directions: 'one' }),
    ]);
    expect({ ab, ac, ba }).toEqual({ ab: 5, ac: 10, ba: 10 });
  });

  it('stops both directions if requested', () => {
    const { ab, ac, ba } = talk([at(25, { kind: 'cut', from: 'a', to: 'b', directions: 'both' })]);
    expect({ ab, ac, ba }).toEqual({ ab: 2, ac: 10, ba: 2 });
  });

  it('loses the messages in flight, and records the reason for each', () => {
    const { world } = talk([at(5, { kind: 'cut', from: 'a', to: 'b', directions: 'one' })]);
    const first = [...messagesOf(world.trace()).values()].filter(
      ({ from, to }) => from === 'a' && to === 'b',
    );
    expect(first.slice(0, 2).map(({ sentAt, ends }) => [sentAt, ends[0]])).toEqual([
      [0, { at: 10, index: expect.any(Number), lost: 'cut' }],
      [10, { at: 10, index: expect.any(Number), lost: 'cut' }],
    ]);
  });

  it('between groups leaves the links within each group intact, until everything heals', () => {
    const cut = at(15, { kind: 'partition', groups: [['a', 'b'], ['c']] });
    expect(talk([cut])).toMatchObject({ ab: 10, ba: 10, ac: 1 });
    expect(talk([cut, at(55, { kind: 'heal-all' })])).toMatchObject({ ab: 10, ac: 5 });
  });

  it('is recorded once for each direction, and not again if the link is already cut', () => {
    const { world } = talk([
      at(5, { kind: 'cut', from: 'a', to: 'b', directions: 'both' }),
      at(6, { kind: 'cut', from: 'a', to: 'b', directions: 'one' }),
      at(7, { kind: 'heal', from: 'b', to: 'a', directions: 'one' }),
    ]);
    const changes = world
      .trace()
      .events.flatMap((event) =>
        event.kind === 'cut' || event.kind === 'heal' ? [[event.at, event.kind, event.node, event.to]] : [],
      );
    expect(changes).toEqual([
      [5, 'cut', 'a', 'b'],
      [5, 'cut', 'b', 'a'],
      [7, 'heal', 'b', 'a'],
    ]);
  });
});

describe('a setting of the network', () => {
  it('changes all links or a single one from that time on', () => {
    const loss = (link?: { from: string; to: string; directions: 'one' | 'both' }) =>
      talk([at(45, { kind: 'network', faults: { loss: 1 }, ...(link && { link }) })]);
    expect(loss()).toMatchObject({ ab: 5, ac: 5, ba: 5 });
    expect(loss({ from: 'a', to: 'b', directions: 'one' })).toMatchObject({ ab: 5, ac: 10, ba: 10 });
    expect(loss({ from: 'a', to: 'b', directions: 'both' })).toMatchObject({ ab: 5, ac: 10, ba: 5 });
  });

  it('also applies to clients that appear later', () => {
    const world = createWorld({
      seed: 1,
      nodes: { a: inputLoggingProgram() },
      script: [
        at(0, { kind: 'network', faults: { loss: 1 } }),
        at(10, { kind: 'request', client: 'c1', to: 'a', command: 'x' }),
      ],
    });
    world.run();
    expect(world.state('a')).toEqual(['start']);
  });
});

describe('a scripted fault for one message', () => {
  const arrivals = (script: readonly ScriptLine[]) => {
    const world = createWorld({
      seed: 1,
      nodes: {
        a: inputLoggingProgram(emitEffectsOnStart(send('b', 'one'), send('b', 'two'), send('b', 'three'))),
        b: inputLoggingProgram(),
      },
      faults: tenMsLatency,
      script,
    });
    world.run();
    return [...messagesOf(world.trace()).values()].map(({ message, ends }) => [
      message,
      ...ends.map((end) => (end.lost ? end.lost : end.at)),
    ]);
  };

  it.each([
    [
      'lost',
      { kind: 'lose', from: 'a', to: 'b', nth: 2 },
      [
        ['one', 10],
        ['two', 'loss'],
        ['three', 10],
      ],
    ],
    [
      'delayed',
      { kind: 'delay', from: 'a', to: 'b', nth: 2, by: 7 },
      [
        ['one', 10],
        ['two', 17],
        ['three', 10],
      ],
    ],
    [
      'copied',
      { kind: 'duplicate', from: 'a', to: 'b', nth: 2, after: 7 },
      [
        ['one', 10],
        ['two', 10, 17],
        ['three', 10],
      ],
    ],
  ] as const)('works before the message is sent, and while it is in flight: %s', (_, order, expected) => {
    expect(arrivals([at(0, order)])).toEqual(expected);
    expect(arrivals([at(5, order)])).toEqual(expected);
  });

  it('does nothing once the message has arrived', () => {
    expect(arrivals([at(11, { kind: 'lose', from: 'a', to: 'b', nth: 2 })])).toEqual([
      ['one', 10],
      ['two', 10],
      ['three', 10],
    ]);
  });
});
